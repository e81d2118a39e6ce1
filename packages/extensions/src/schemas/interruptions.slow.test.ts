import { EventLog, type EventLogApi } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import { describe, it } from 'vitest'
import { z } from 'zod'
import { cursorReadTests } from '../../../core/conformance/cursor-reads.js'
import { interruptionTests } from '../../../core/conformance/interruptions.js'
import { Suite } from '../../../core/conformance/suite.js'
import { withTracing } from '../opentelemetry/with-tracing.js'
import { withSchemas } from './with-schemas.js'

const checked = (log: EventLogApi) =>
  withSchemas(log, { Placed: z.number() }) as unknown as EventLogApi

describe.each([
  ['schemas', checked],
  ['tracing', (log: EventLogApi) => withTracing(log)],
  ['both wrappers', (log: EventLogApi) => withTracing(checked(log))],
])('a log with %s', (name, wrap) => {
  const open = async () => ({ log: wrap(await EventLog.open(new MemoryLevel())) })
  const suite = new Suite({ name, describe, it, open })
  interruptionTests(suite)
  cursorReadTests(suite)
})
