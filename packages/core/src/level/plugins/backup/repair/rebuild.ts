/** What the steps of a rebuild share. */
import type { LogFeature } from '../../../../contract/format/features.js'
import type { Keyspaces } from '../../../store/keyspace.js'
import type { BatchWriter } from '../../../store/batch-writer.js'
import type { BlockOrder } from './block-order.js'
import type { Remains } from './remains.js'
import type { RepairReport } from './repair-report.js'

export interface Rebuild {
  readonly remains: Remains
  /** The same in the remains and in the new log. */
  readonly keyspaces: Keyspaces
  readonly target: BatchWriter
  readonly order: BlockOrder
  readonly report: RepairReport
  /** What the new log needs for all that was written so far. */
  readonly features: Set<LogFeature>
}
