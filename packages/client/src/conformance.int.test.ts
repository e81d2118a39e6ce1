import { EventLog, type EventLogOptions } from '@goethe/core'
import { type OpenOptions, type OpenedLog, eventLogConformance } from '@goethe/core/conformance'
import { MemoryLevel } from 'memory-level'
import { describe, it } from 'vitest'
import { sampleOf } from '../../core/tests-support/samples.js'
import { steadyClock } from '../../core/tests-support/steady-clock.js'
import { TestServer } from '../tests-support/test-server.js'
import { type ConnectOptions, connect } from './index.js'

eventLogConformance({
  name: 'a log on a server',
  describe,
  it,
  traits: ['clock', 'reopen'],
  open: (options) => openOn(new MemoryLevel(), options),
})

eventLogConformance({
  name: 'a log on a server, with streamCalls',
  ...sampleOf('streamCalls', { describe, it }),
  traits: ['clock', 'reopen'],
  open: (options) => openOn(new MemoryLevel(), options, { streamCalls: true }),
})

/**
 * Opens the log through a real socket. `log.close()` closes only the client; `remove` stops the
 * rest.
 */
async function openOn(
  level: MemoryLevel,
  options: OpenOptions,
  client: ConnectOptions = {},
): Promise<OpenedLog> {
  const log = await EventLog.open(level, options as EventLogOptions)
  const server = await TestServer.start(log, {}, options.clock)
  const remove = async (): Promise<void> => {
    await server.stop()
    await log.close()
  }
  return {
    // After a pause of the process, a consumer would give back what it has fetched ahead.
    log: connect(server.address, { clock: steadyClock(), ...client }),
    remove,
    reopen: async (again) => {
      await remove()
      return openOn(level, again, client)
    },
  }
}
