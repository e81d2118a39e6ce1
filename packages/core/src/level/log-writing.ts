/** Puts together what an open log writes with. */
import { warnOfClockBehind } from '../contract/append/moved-time.js'
import { AppendValidator } from './append/append-validator.js'
import { Committer, type CommitterOptions } from './append/committer.js'
import { CursorStore } from './cursor/cursor-store.js'
import { SpanWriter } from './history/span-writer.js'
import type { Hooks } from './hooks.js'
import { LogAccess } from './log-access.js'
import type { LogEmitter } from './log-events.js'
import type { LogState } from './log-state.js'
import type { CheckedOptions } from './options.js'
import type { ImportMeta } from './store/meta.js'
import type { StoreOperation } from './store/store.js'

export interface LogWriting {
  readonly access: LogAccess
  readonly validator: AppendValidator
  readonly committer: Committer
  readonly spans: SpanWriter
  readonly cursors: CursorStore
  /** Counters since the log was opened. */
  readonly counts: { commits: number; events: number; bytes: number; clockBehindMs: number }
}

/** The committer reads events to check conditions, and reports the failure of a write. */
interface WritingContext extends Pick<
  CommitterOptions,
  'findConflict' | 'completenessOf' | 'onFailure'
> {
  readonly options: CheckedOptions
  readonly imported: ImportMeta | undefined
  readonly hooks: Hooks
  readonly emitter: LogEmitter
}

export function createWriting(state: LogState, context: WritingContext): LogWriting {
  const { store, format, states, history, clock, time, feed } = state
  const { options, imported, hooks, emitter, findConflict, completenessOf, onFailure } = context
  const counts = { commits: 0, events: 0, bytes: 0, clockBehindMs: 0 }
  const access = new LogAccess(options.readOnly, imported, () => committer.failure)
  const firstOperations = (): StoreOperation[] => {
    const operations: StoreOperation[] = []
    hooks.firstChange.run(operations)
    return operations
  }
  const isHalfImported = (): boolean => access.imported?.complete === false
  const spans = new SpanWriter(store, history, isHalfImported, firstOperations)
  const committer: Committer = new Committer({
    ...state,
    spans,
    memory: feed.memory,
    queueBytesMax: options.queueBytesMax,
    clockBehindNs: options.clockBehindNs,
    findConflict,
    completenessOf,
    onFailure,
    onCommit(commit, stored) {
      counts.commits++
      counts.events += commit.events
      counts.bytes += commit.bytes
      time.arrived(commit.lastId)
      hooks.commit.run(stored)
      if (emitter.listenerCount('append') > 0)
        for (const receipt of stored()) emitter.emit('append', receipt)
      if (emitter.listenerCount('commit') > 0) emitter.emit('commit', commit)
    },
    onClock(behindNs) {
      counts.clockBehindMs = Number(behindNs / 1_000_000n)
      if (emitter.listenerCount('clock') === 0) warnOfClockBehind(state, counts.clockBehindMs)
      else if (behindNs > 0n) emitter.emit('clock', { behindMs: counts.clockBehindMs })
    },
  })
  return {
    access,
    validator: new AppendValidator(options.eventBytesMax, clock, states, format),
    committer,
    spans,
    cursors: new CursorStore(store, format, committer, access),
    counts,
  }
}
