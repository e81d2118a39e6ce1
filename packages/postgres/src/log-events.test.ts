import type { EventLog, GoetheError, Receipt } from '@goethe/core'
import { expectTypeOf, it } from 'vitest'
import type { PostgresLog } from './postgres-log.js'

// The type check of the workspace checks this test.
it('a program can listen to a log of either engine', () => {
  function listen(log: EventLog | PostgresLog, onAppend: (receipt: Receipt) => void) {
    log.on('error', (error) => expectTypeOf(error).toEqualTypeOf<GoetheError>())
    // @ts-expect-error -- only an EventLog emits this
    log.once('commit', () => undefined)
    log.prependListener('append', onAppend).prependOnceListener('append', onAppend)
    expectTypeOf(log.listeners('append')).toEqualTypeOf<(typeof onAppend)[]>()
    expectTypeOf(log.rawListeners('append')).toEqualTypeOf<(typeof onAppend)[]>()
    if (log.listenerCount('error') > 1) log.removeAllListeners('error').removeAllListeners()
    return log.on('append', onAppend).off('append', onAppend)
  }
  expectTypeOf(listen).returns.toEqualTypeOf<EventLog | PostgresLog>()
})
