/** The interface between an execution and the kinds of operations: steps, appends, decisions, waits and children. */
import type { Catalog } from '../catalog.js'
import type { Change } from '../journal/changes.js'
import type { FailingUndos } from '../undo/failing-undos.js'
import type { DecisionQueues } from './decision-queues.js'
import type { Traits } from './replay/path.js'
import type { Replay } from './replay/replay.js'
import type { RunWriter } from './run-writer.js'

/** A call of `run.step`, `run.sleep` or their like. */
export interface Operation extends Traits {
  /**
   * Does what the operation can do now, and returns its next record. It returns nothing if it must wait for a wake-up,
   * or has written its record itself. An error of this call is one of the log, and repeats the execution later.
   */
  advance(scope: Scope): Promise<Change | undefined> | Change | undefined
}

export interface Scope {
  /** The operation's name in the journal. A repeated name has a counter, as in `poll~2`. */
  readonly name: string
  readonly writer: RunWriter
  readonly replay: Replay
  /** Stops the run, without an error that its function could catch. */
  readonly stop: Replay['stop']
  /** Holds the run with this reason once it can do nothing else. A worker then tries the operation again and again. */
  readonly hold: (reason: string) => void
  readonly signal: AbortSignal
  /** Tells the consumer that the run does not hang. */
  readonly keepAlive: () => void
  /** Does so during work with this timeout. Call the result when that work is over. */
  readonly keepAliveFor: (timeoutMs: number) => () => void
}

/** What all runs of a process share. */
export interface Settings {
  readonly catalog: Catalog
  readonly decisions: DecisionQueues
  readonly failingUndos: FailingUndos
  readonly watch: readonly string[]
  /** The option of `work`. */
  readonly skipTrimmed?: boolean
  readonly onError: (error: unknown) => void
}
