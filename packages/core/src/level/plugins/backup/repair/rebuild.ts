/** What the steps of a repair share. */
import type { LogFeature } from '../../../../contract/format/features.js'
import type { Keyspaces } from '../../../store/keyspace.js'
import type { BatchWriter } from '../../../store/batch-writer.js'
import type { BlockOrder } from './block-order.js'
import type { Remains } from './remains.js'
import type { RepairReport } from './repair-report.js'

export interface Rebuild {
  /** What is left of the damaged store. */
  readonly remains: Remains
  /** The same in the remains and in the new log. */
  readonly keyspaces: Keyspaces
  /** Writes the new log. */
  readonly target: BatchWriter
  /** The blocks of the new log so far, sorted by their ids. */
  readonly order: BlockOrder
  readonly report: RepairReport
  /** The features of the format that the new log needs for all that was written so far. */
  readonly features: Set<LogFeature>
}
