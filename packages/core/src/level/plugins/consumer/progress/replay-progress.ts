/**
 * Tracks the dead letters that were replayed to a consumer, for each dead-letter topic. The state is kept in *spans*:
 * ranges of sequences whose letters have the same attempts and delay, or are all *settled*, which means that they need
 * no further delivery. A letter gets a *task*, with a made-up sequence that no event has, when the group queues it.
 *
 * A letter's `after` is the sequence after which its part of a span begins. A `dueMs` of 0 means no delay, and
 * `overdueMs` means a delay that a restart or `retryNow` has ended.
 */
import type { GivenBack, GivenLetter } from '../../../cursor/cursor-news.js'
import {
  type EventPlace,
  EventSpans,
  type SpanState,
  settled,
} from '../../../format/event-spans.js'
import { overdueMs } from '../../../../contract/format/postponed-events.js'
import type { StoredReplays } from '../../../../contract/format/replay-record.js'
import { noWorkAhead } from '../../../../contract/format/work-ahead.js'
import type { Task, TaskProgress } from './progress.js'

interface ReplayTask extends Task {
  readonly letter: GivenLetter
}

interface ReplayTopic {
  firstId: bigint
  readonly spans: EventSpans
  /** The sequences of the dead letters that have a task. */
  readonly begun: Set<number>
  /** Number of the others. */
  waiting: number
}

/** Sequences from here on are those of dead letters; no topic has so many events. */
const firstSequence = 2 ** 52

/** Progress with the dead letters that went back to a consumer. */
export class ReplayProgress implements TaskProgress {
  readonly #topics = new Map<string, ReplayTopic>()
  #last = firstSequence

  /** Starts from the stored record, at `now` on the wall clock and `nowMs` in monotonic time. */
  constructor(replays: readonly StoredReplays[] = [], now = 0n, nowMs = 0) {
    for (const { topic, firstId, ahead } of replays) {
      const spans = new EventSpans(0n, ahead, now, nowMs)
      this.#topics.set(topic, { firstId, spans, begun: new Set(), waiting: ahead.open ?? 0 })
    }
  }

  /** Whether a task is a dead letter. */
  static isReplay({ sequence }: Task): boolean {
    return sequence > firstSequence
  }

  /** The topics with dead letters to handle, and the first id to look at. */
  get topics(): { topic: string; firstId: bigint }[] {
    return Array.from(this.#topics, ([topic, { firstId }]) => ({ topic, firstId }))
  }

  /** Whether dead letters of this topic may be waiting. */
  hasTopic(topic: string): boolean {
    return this.#topics.has(topic)
  }

  /** Adds dead letters that went back to the consumer. */
  give({ topic, letters }: Omit<GivenBack, 'isStored'>): void {
    const state = this.#topics.getOrInsertComputed(topic, () => ({
      firstId: letters[0]!.id,
      spans: new EventSpans(0n, noWorkAhead, 0n, 0),
      begun: new Set(),
      waiting: 0,
    }))
    if (letters[0]!.id < state.firstId) state.firstId = letters[0]!.id
    const { spans } = state
    for (const { sequence, after } of letters) {
      // It may wait already, if somebody has rewound the cursor that records the replays.
      if (isOpen(state, sequence)) continue
      if (spans.last < after) spans.set(spans.last, BigInt(after), settled)
      spans.set(BigInt(after), BigInt(sequence), undelivered)
      state.waiting++
    }
  }

  /** Returns the task of a dead letter, if it waits and nobody handles it yet. */
  begin(topic: string, letter: GivenLetter): Task | undefined {
    const { sequence } = letter
    const state = this.#topics.get(topic)
    if (state === undefined || !isOpen(state, sequence) || state.begun.has(sequence))
      return undefined
    state.begun.add(sequence)
    state.waiting = Math.max(state.waiting - 1, 0)
    const task: ReplayTask = { topic, id: letter.id, sequence: ++this.#last, letter }
    return task
  }

  /** Whether a dead letter went back and is not handled. */
  waits(topic: string, sequence: number): boolean {
    const state = this.#topics.get(topic)
    return state !== undefined && isOpen(state, sequence)
  }

  /** The last sequence of the topic that is known to have gone back. */
  lastOf(topic: string): number {
    return Number(this.#topics.get(topic)?.spans.last ?? 0n)
  }

  /**
   * Records that nothing is left of the dead letters behind `after`, up to `to`: they were trimmed.
   * `firstId` is the topic's `firstId` at the start of the caller's search.
   */
  gone(topic: string, firstId: bigint, after: number, to: number): void {
    const state = this.#topics.get(topic)
    // Others may have gone back since then.
    if (state?.firstId !== firstId || to <= after) return
    state.spans.set(BigInt(after), BigInt(to), settled)
  }

  /** Records that all dead letters of the topic have a task. */
  foundAll(topic: string): void {
    const state = this.#topics.get(topic)
    if (state !== undefined) state.waiting = 0
  }

  attempts(task: Task): number {
    return this.#stateOf(task)?.attempts ?? 0
  }

  dueMs(task: Task): number | undefined {
    const dueMs = this.#stateOf(task)?.dueMs ?? 0
    return dueMs === 0 || dueMs === overdueMs ? undefined : dueMs
  }

  delivered(task: Task, attempt: number): void {
    this.#set(task, { attempts: attempt, acknowledged: 0, dueMs: 0 })
  }

  postpone(task: Task, dueMs: number): void {
    const attempts = this.attempts(task)
    this.#set(task, { attempts, acknowledged: 0, dueMs: Math.ceil(dueMs) })
  }

  isPostponed(task: Task): boolean {
    return (this.#stateOf(task)?.dueMs ?? 0) !== 0
  }

  /** Like `Progress.endDelays`, for the dead letters of a topic. */
  endDelays(topic: string, letters: readonly EventPlace[], nowMs: number): number {
    return this.#topics.get(topic)?.spans.endDelays(letters, nowMs) ?? 0
  }

  takeBack(task: Task, attempt: number): void {
    this.delivered(task, attempt - 1)
  }

  settle(task: Task): void {
    this.#set(task, settled)
    this.#topics.get(task.topic)?.begun.delete((task as ReplayTask).letter.sequence)
  }

  /** What to store; undefined if no dead letter is left. */
  record(now: bigint, nowMs: number): readonly StoredReplays[] | undefined {
    const replays: StoredReplays[] = []
    for (const [topic, { firstId, spans, begun, waiting }] of this.#topics) {
      const { storedAt, spans: stored } = spans.toRecord(now, nowMs)
      if (stored.some(({ attempts }) => attempts !== undefined)) {
        const open = begun.size + waiting
        replays.push({ topic, firstId, ahead: { storedAt, open, spans: stored } })
      } else this.#topics.delete(topic)
    }
    return replays.length === 0 ? undefined : replays
  }

  #stateOf(task: Task): SpanState | undefined {
    const { sequence } = (task as ReplayTask).letter
    return this.#topics.get(task.topic)?.spans.at(BigInt(sequence))
  }

  #set(task: Task, state: SpanState): void {
    const { after, sequence } = (task as ReplayTask).letter
    this.#topics.get(task.topic)?.spans.set(BigInt(after), BigInt(sequence), state)
  }
}

function isOpen({ spans }: ReplayTopic, sequence: number): boolean {
  return spans.at(BigInt(sequence))?.attempts !== undefined
}

const undelivered: SpanState = { attempts: 0, acknowledged: 0, dueMs: 0 }
