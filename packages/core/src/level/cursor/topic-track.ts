import type { EventReference } from '../../contract/api/cursor-api.js'
import { LogEvent } from '../../contract/api/log-event.js'
import type { GoetheError } from '../../contract/errors.js'
import { SequenceRanges } from '../../contract/format/sequence-ranges.js'
import type { CursorRecord } from '../../contract/format/cursor-record.js'
import type { TopicState } from '../state/topic-state.js'
import { eventNotFoundError } from '../../contract/cursor/cursor-errors.js'
import type { Delivered, Track, TrackContext } from './track.js'

/**
 * The positions and counts of a cursor of one topic, which stands at a sequence. Beyond that, its record may have
 * ranges of acknowledged sequences, and the attempts of delivered events.
 */
export class TopicTrack implements Track {
  readonly #context: TrackContext
  readonly #topic: string

  constructor(context: TrackContext, topic: string) {
    this.#context = context
    this.#topic = topic
  }

  /** Loads what a commit of the event needs. Returns a function that throws unless the topic has had that event. */
  find(event: EventReference): (() => void) | Promise<() => void> {
    const state = event instanceof LogEvent ? this.#context.states.peek(this.#topic) : undefined
    if (state === undefined) return this.#lookUp(event)
    return () => checkExists(state, event.id, event.sequence)
  }

  async #lookUp(event: EventReference): Promise<() => void> {
    const { id, sequence } = event
    const state = await this.#context.states.load(this.#topic)
    if (!(event instanceof LogEvent)) await this.#checkPair(state, id, sequence)
    return () => {
      checkExists(state, id, sequence)
    }
  }

  isPassed(record: CursorRecord, { sequence }: EventReference): boolean {
    return sequence <= record.sequence
  }

  moved(record: CursorRecord, { id, sequence }: EventReference): CursorRecord {
    const position = { id, sequence }
    const acknowledged = record.acknowledged.filter(({ from, to, toId }) => {
      if (from > position.sequence + 1) return true
      if (to > position.sequence) Object.assign(position, { id: toId, sequence: to })
      return false
    })
    const attempts = [...record.attempts].filter(([delivered]) => delivered > position.sequence)
    return { ...record, ...position, acknowledged, attempts: new Map(attempts) }
  }

  isAcknowledged({ acknowledged }: CursorRecord, { sequence }: EventReference): boolean {
    return acknowledged.some(({ from, to }) => from <= sequence && sequence <= to)
  }

  acknowledgedAhead({ acknowledged }: CursorRecord): number {
    return acknowledged.reduce((sum, { from, to }) => sum + to - from + 1, 0)
  }

  async delivered(record: CursorRecord): Promise<Delivered> {
    const { deliveredTo, attempts, acknowledged, postponed } = record
    const { trimmed } = await this.#context.states.load(this.#topic)
    const passed = Math.max(record.sequence, trimmed.sequence)
    const settled = countBetween(acknowledged, passed, deliveredTo)
    // Events up to `deliveredTo` were delivered, except for those with 0 attempts.
    const waiting = [...attempts].filter(([sequence, count]) => sequence > passed && count === 0)
    const inFlight = Math.max(deliveredTo - passed - settled - waiting.length, 0)
    const delayed = postponed?.ranges ?? []
    // An event that was postponed in its first attempt has 0 attempts too.
    const ranges = new SequenceRanges(delayed.map(({ from, to }) => ({ from, to, toId: 0n })))
    // `early` and `late` count the delayed events without an attempt, up to `deliveredTo` and beyond it.
    const early = waiting.filter(([sequence]) => ranges.has(sequence)).length
    const late = countBetween(delayed, Math.max(passed, deliveredTo))
    const retrying = countBetween(delayed, passed)
    return { inFlight: inFlight + early + late, retrying, postponed: early + late }
  }

  async lag(record: CursorRecord | undefined): Promise<number> {
    const { trimmed, lastSequence } = await this.#context.states.load(this.#topic)
    const committed = Math.max(record?.sequence ?? 0, trimmed.sequence)
    const ahead = countBetween(record?.acknowledged ?? [], committed)
    return Math.max(lastSequence - committed - ahead, 0)
  }

  /**
   * Checks that id and sequence belong to one event, because a caller may have put them together.
   */
  async #checkPair(state: TopicState, id: bigint, sequence: number): Promise<void> {
    const isTrimmed = ({ trimmed }: TopicState): boolean =>
      id <= trimmed.id && sequence <= trimmed.sequence
    if (isTrimmed(state) || this.#context.cachedId(state, sequence) === id) return
    const event = await this.#context.readOne(this.#topic, id)
    if (event?.sequence === sequence) return
    // A trim may have removed it meanwhile.
    await this.#context.store.written()
    if (!isTrimmed(await this.#context.states.load(this.#topic)))
      throw notFound(state, id, sequence)
  }
}

/** Counts the sequences in the ranges that are greater than `after`, and at most `last`. */
export function countBetween(
  ranges: readonly { from: number; to: number }[],
  after: number,
  last = Infinity,
): number {
  return ranges.reduce(
    (sum, { from, to }) => sum + Math.max(Math.min(to, last) - Math.max(from - 1, after), 0),
    0,
  )
}

function checkExists(state: TopicState, id: bigint, sequence: number): void {
  if (id <= state.lastId && sequence <= state.lastSequence && sequence > 0) return
  throw notFound(state, id, sequence)
}

function notFound(state: TopicState, id: bigint, sequence: number): GoetheError {
  const last = { id: state.lastId, sequence: state.lastSequence }
  return eventNotFoundError(state.topic, { id, sequence }, last)
}
