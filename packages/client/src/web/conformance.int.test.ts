import { EventLog, type EventLogApi, type EventLogOptions } from '@goethe/core'
import { type OpenOptions, type OpenedLog, eventLogConformance } from '@goethe/core/conformance'
import { MemoryLevel } from 'memory-level'
import { describe, it } from 'vitest'
import { steadyClock } from '../../../core/tests-support/steady-clock.js'
import { WebServer } from '../../tests-support/web-server.js'
import { connect } from './index.js'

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
  const server = await WebServer.start(log, { clock: options.clock })
  const remove = async (): Promise<void> => {
    await server.stop()
    await log.close()
  }
  return {
    log: connect(server.url, { clock: steadyClock() }) as unknown as EventLogApi,
    remove,
    reopen: async (again) => {
      await remove()
      return openOn(level, again)
    },
  }
}
