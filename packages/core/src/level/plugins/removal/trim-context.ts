/** What trims, deletions and redactions need of the log and of the other plugins. */
import type { LogEvent } from '../../../contract/api/log-event.js'
import type { EventReader, ReadOptions, TopicSelector } from '../../../contract/api/read-api.js'
import type { CheckedConflict } from '../../../contract/append/append-part.js'
import type { ConditionIndex } from '../schedule/condition-index.js'
import type { TimeLists, TimeSource } from '../../../contract/time/time-source.js'
import type { TimeMerges } from '../merges/time-merges.js'
import type { Rewrites } from '../merges/rewrites.js'
import type { Committer } from '../../append/committer.js'
import type { IdSpan } from '../../format/pack.js'
import type { StoreFormat } from '../../store/store-format.js'
import type { HoldContext } from './trim-holds.js'
import type { Packs } from '../merges/packs.js'
import type { TrimThrottle } from './trim-throttle.js'
import type { Erasures } from './space/erasures.js'
import type { TrimWatches } from '../../state/trim-watches.js'
import type { UnerasedTrims } from './unerased-trims.js'
import type { EarlyRetentions } from '../../store/early-retentions.js'
import type { CursorStore } from '../../cursor/cursor-store.js'

export interface TrimContext extends HoldContext {
  trimWatches: TrimWatches
  lists: TimeLists
  byTime: TimeSource
  /** Unlike the log's `read`, this also serves the work that closing waits for. */
  readonly readPeriod: (topics: TopicSelector, options: ReadOptions) => EventReader
  readOne(topic: string, id: bigint): Promise<LogEvent | undefined>
  timeMerges: Pick<TimeMerges, 'countRemoved'>
  committer: Committer
  format: StoreFormat
  rewrites: Rewrites
  cursors: CursorStore
  earlyRetentions: EarlyRetentions
  erasures: Erasures
  unerased: UnerasedTrims
  packs: Packs
  throttle: TrimThrottle
  conditions: ConditionIndex
  /** Finds the first stored event that breaks a condition. */
  findConflict(conflict: CheckedConflict): Promise<LogEvent | undefined>
  /** The last id of the log. */
  lastId(): bigint
  /** UNIX nanoseconds. */
  now(): bigint
  /** In a call of a program, bounded holds keep only the events after this id. Retention has its own time. */
  holdBoundId(): bigint
  /** Called before a trim or a deletion removes the events of these blocks up to an id. */
  onRemove(blocks: readonly IdSpan[], throughId: bigint): void
}
