import type { CheckedConsumer } from '@goethe/core/internal/consumer'
import type { LogContext } from '../context.js'
import type { CursorName } from '../operations/fields.js'
import type { Readers } from '../read/readers.js'
import type { WakeUps } from './wake-ups.js'
import type { Heartbeat } from './heartbeat.js'

/** What the parts of one instance of a consumer share. */
export interface ConsumerContext extends LogContext {
  readonly name: CursorName
  readonly settings: CheckedConsumer
  readonly readers: Readers
  readonly wakeUps: WakeUps
  readonly heartbeat: Heartbeat
  /** Appends the scheduled events that are due. Never rejects. */
  appendDue(): Promise<void>
}
