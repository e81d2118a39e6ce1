/** All states that a log has had, or may have had. A copy must show one of them. */
import { isDeepStrictEqual } from 'node:util'
import type { EventLog, LogEvent } from '@goethe/core'
import { check, checkEqual } from '../check.js'

export const topics = ['a', 'b', 'c', 'd']

export interface Seen {
  readonly id: bigint
  readonly topic: string
  /** Empty after a redaction. */
  readonly text: string
}

export interface State {
  readonly events: readonly Seen[]
  readonly cursor: bigint | undefined
}

type Moment = (found: State) => boolean

export async function stateOf(log: EventLog): Promise<State> {
  const events = await log.read(topics).toArray()
  await judgeTimes(log, events)
  const [cursor] = await log.cursors({ topic: 'a' })
  return {
    events: events.map((event) => ({ id: event.id, topic: event.topic, text: event.text() })),
    cursor: cursor?.id,
  }
}

/** A late event has its time in its text. */
async function judgeTimes(log: EventLog, events: readonly LogEvent[]): Promise<void> {
  const promise = 'Events keep their time'
  for (const event of events) {
    const given = /\d{4}-\S+Z/.exec(event.text())?.[0]
    if (given !== undefined) checkEqual(promise, event, event.time.toJSON(), given)
  }
  const period = await log.read(topics, { since: new Date(0) }).toArray()
  const sorted = events.toSorted((one, other) => +one.time - +other.time)
  const [found, right] = [period, sorted].map((some) => some.map(({ id }) => id))
  checkEqual(promise, 'a period', found, right)
}

export class Moments {
  /** The last state that the log has shown. */
  state: State = { events: [], cursor: undefined }
  /** The first moment that the bucket may show. Undefined until it has a log. */
  shipped: number | undefined
  readonly #all: Moment[] = []

  constructor() {
    this.add(this.state)
  }

  get last(): number {
    return this.#all.length - 1
  }

  add(state: State): void {
    this.state = state
    this.#all.push((found) => isDeepStrictEqual(found, state))
  }

  /** An append begins, which stores all of its events or none. */
  mayAppend(texts: readonly string[]): void {
    const before = this.state
    const { length } = before.events
    this.#all.push(
      ({ events, cursor }) =>
        isDeepStrictEqual({ events: events.slice(0, length), cursor }, before) &&
        events
          .slice(length)
          .map(({ text }) => text)
          .join() === texts.join(),
    )
  }

  mayCommit(cursor: bigint): void {
    const after = { ...this.state, cursor }
    this.#all.push((found) => isDeepStrictEqual(found, after))
  }

  /** A removal begins, which may take several steps. */
  mayRemove(isDoomed: (event: Seen) => boolean): void {
    const before = this.state
    const doomed = new Map(before.events.filter(isDoomed).map(({ id, text }) => [id, text]))
    const others = ({ events }: State) =>
      events.filter(({ id, text }) => !doomed.has(id) || (text !== '' && text !== doomed.get(id)))
    this.#all.push(
      (found) =>
        isDeepStrictEqual(others(found), others(before)) &&
        [before.cursor, undefined].includes(found.cursor),
    )
  }

  /** True if the log has had the state at one of these moments. */
  has(found: State, first: number, last = this.last): boolean {
    return this.#all.slice(first, last + 1).some((isSame) => isSame(found))
  }

  judge(found: State, first = this.shipped ?? 0): void {
    const at = this.#all.findLastIndex((isSame) => isSame(found))
    check('A copy equals the log at some moment', at >= 0, found, 'but the log had', this.state)
    check(
      'A copy has all that was confirmed',
      at >= first,
      'it has moment',
      at,
      'instead of',
      first,
    )
  }
}
