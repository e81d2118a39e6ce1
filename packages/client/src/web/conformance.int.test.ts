import { setMaxListeners } from 'node:events'
import { EventLog, type EventLogApi, type EventLogOptions } from '@goethe/core'
import { type OpenOptions, type OpenedLog, eventLogConformance } from '@goethe/core/conformance'
import { MemoryLevel } from 'memory-level'
import { afterAll, describe, it } from 'vitest'
import { steadyClock } from '../../../core/tests-support/steady-clock.js'
import { startHttp } from '../../../server/src/http/http-server.js'
import { ReusedListeners } from '../../../server/tests-support/reused-listeners.js'
import { testContext } from '../../../server/tests-support/test-context.js'
import { connect } from './index.js'

const listeners = new ReusedListeners(startHttp)
afterAll(() => listeners.stop())

eventLogConformance({
  name: 'a log over HTTP',
  describe,
  it,
  traits: ['clock', 'reopen'],
  lacks: ['verify', 'transfer'],
  open: (options) => openOn(new MemoryLevel(), options),
})

/** `log.close()` closes only the client; `remove` stops the rest. */
async function openOn(level: MemoryLevel, options: OpenOptions): Promise<OpenedLog> {
  const log = await EventLog.open(level, options as EventLogOptions)
  const stopping = new AbortController()
  setMaxListeners(0, stopping.signal)
  const settings = { clock: options.clock, flags: { httpPort: 0 } }
  const port = await listeners.serve(testContext(log, stopping.signal, settings))
  const remove = async (): Promise<void> => {
    stopping.abort()
    await log.close()
  }
  return {
    log: connect(`http://127.0.0.1:${port}`, { clock: steadyClock() }) as unknown as EventLogApi,
    remove,
    reopen: async (again) => {
      await remove()
      return openOn(level, again)
    },
  }
}
