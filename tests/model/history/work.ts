/** Judges what the instances of one consumer got. */
import type { EventQuery, LogEvent, ReplayOptions, ReadTopics } from '@goethe/core'
import { check } from '../check.js'
import { judgeContent, promiseFor } from './answers.js'
import type { History } from './history.js'
import { type Span, isBefore, mayBeBefore, never } from './span.js'
import type { Selection, StoredEvent } from './stored-event.js'

interface ConsumerSettings {
  readonly name: string
  readonly topics: ReadTopics
  /** What all instances want, and what some want. */
  readonly narrow: EventQuery | undefined
  readonly wide: EventQuery | undefined
  readonly orderBy: string | undefined
  /** Undefined for short random delays. */
  readonly postponeMs?: number
  /** False for a log that puts a replayed dead letter at the end of its lanes, as earlier releases do. */
  readonly placesReplays: boolean
  /** Undefined for no hold. A bounded one yields only to a limit of bytes, because no run lasts 14 days. */
  readonly hold?: true | 'bounded' | undefined
}

interface NotedDelivery {
  readonly event: LogEvent
  readonly match: EventQuery | undefined
  /** From when the instance asked for it until it came. */
  readonly span: Span
  ack: Span
}

export class Work {
  readonly deliveries: NotedDelivery[] = []
  readonly replays: (ReplayOptions & { readonly span: Span })[] = []
  /** The ids of dead letters that a call may have discarded. */
  readonly discarded = new Set<bigint>()
  /** True once an instance has used `run`, which finishes erased events without its handler. */
  hasRun = false

  constructor(
    private readonly history: History,
    readonly consumer: ConsumerSettings,
  ) {}

  note(event: LogEvent, match: EventQuery | undefined, span: Span): NotedDelivery {
    this.deliveries.push({ event, match, span, ack: never })
    return this.deliveries.at(-1)!
  }

  judge({ event: got, match, span }: NotedDelivery): void {
    const { name } = this.consumer
    const event = this.history.find(got)
    judgeContent(got, event, this.history.erasureOf(event), span)
    check('A query equals a filter', event.isOf(this.#wanted(match)), name, match, 'gets', event)
    const done = this.#deliveriesOf(event).find(({ ack }) => isBefore(ack, span))
    check('Handled work does not come again', !done, name, span, 'gets', event, 'after', done?.ack)
    this.#judgeOrder(event, span)
  }

  /** Call this when all dead letters went back, and the consumer has no lag. */
  judgeDone(): void {
    const { name, narrow, wide } = this.consumer
    for (const event of this.history.present) {
      const deliveries = this.#deliveriesOf(event)
      // The consumer passes over an event if none of its present instances wants it.
      const isBegun = deliveries.length > 0 && event.redacted === never
      if (!event.staysIn(this.#wanted(isBegun ? wide : narrow), never)) continue
      const letter = this.#lettersOf(event).at(-1)
      const isDropped = letter !== undefined && !this.#wentBack(letter)
      const isDone =
        isDropped || this.#mayBeSkipped(event, never) || deliveries.some(({ ack }) => ack !== never)
      const promise = promiseFor(event, 'Unhandled work never counts as done')
      check(promise, isDone, name, 'has not handled', event, { letter })
    }
  }

  /** Whether the consumer's hold keeps a call from removing the event. */
  mustHold(event: StoredEvent, call: Span, isByBytes = false): boolean {
    const { hold, topics, narrow } = this.consumer
    if (hold === 'bounded' && isByBytes) return false
    const first = this.deliveries[0]?.span ?? never
    if (!hold || !isBefore(first, call)) return false
    if (this.history.mayLoseHolds(topics, { ...call, begun: 0 })) return false
    if (!event.isOf(this.#wanted(narrow), this.history.erasureOf(event).begun < Infinity))
      return false
    const mayBeDone = this.#deliveriesOf(event).some(({ ack }) => mayBeBefore(ack, call))
    return !mayBeDone && !this.#mayBeSkipped(event, call) && this.#lettersOf(event).length === 0
  }

  /** True if the event may have come back as a dead letter, which begins with its first attempt again. */
  mayBeReplayed(event: StoredEvent): boolean {
    return this.replays.length > 0 && this.#lettersOf(event).length > 0
  }

  #judgeOrder(event: StoredEvent, span: Span): void {
    const lane = this.#laneOf(event, span)
    if (lane === undefined || (!this.consumer.placesReplays && this.mayBeReplayed(event))) return
    const wanted = this.#wanted(this.consumer.narrow)
    const open = this.history.events.find(
      (earlier) =>
        earlier.id < event.id &&
        this.#laneOf(earlier, span) === lane &&
        earlier.staysIn(wanted, span) &&
        !this.#mayBeSkipped(earlier, span) &&
        !this.#deliveriesOf(earlier).some(({ ack }) => mayBeBefore(ack, span)) &&
        this.#lettersOf(earlier).every((letter) => this.#isBackBefore(letter, span)),
    )
    check('Ordered consumers keep the order', !open, this.consumer, span, event, 'overtakes', open)
  }

  #laneOf({ topic, content, redacted }: StoredEvent, span: Span): string | undefined {
    const { orderBy } = this.consumer
    if (orderBy === 'topic') return topic
    if (orderBy === undefined || mayBeBefore(redacted, span)) return undefined
    return content.tags?.find((tag) => tag.startsWith(orderBy))
  }

  /** A dead letter that went back has its original place again. The log may refuse it if some workers do not want it. */
  #isBackBefore(letter: StoredEvent, span: Span): boolean {
    const { narrow, wide, topics, placesReplays } = this.consumer
    if (!placesReplays || narrow !== wide || letter.redacted !== never) return false
    return !this.history.mayBeDeleted(topics, { ...span, begun: 0 }) && this.#wentBack(letter, span)
  }

  #wentBack(letter: StoredEvent, before = never): boolean {
    if (this.discarded.has(letter.id)) return false
    return this.replays.some(({ span, limit, match, consumer = this.consumer.name }) => {
      if (!isBefore(span, before) || limit !== undefined) return false
      return (
        consumer === this.consumer.name && letter.mustBeIn({ topics: letter.topic, match }, span)
      )
    })
  }

  #mayBeSkipped(event: StoredEvent, before: Span): boolean {
    const copies = [event, ...this.#lettersOf(event)]
    const mayBeErased = (copy: StoredEvent): boolean =>
      this.history.erasureOf(copy).begun < before.ended
    return this.hasRun && copies.some(mayBeErased)
  }

  #wanted(match: EventQuery | undefined): Selection {
    return { topics: this.consumer.topics, match, withoutCopies: true }
  }

  #deliveriesOf({ id }: StoredEvent): NotedDelivery[] {
    return this.deliveries.filter(({ event }) => event.id === id)
  }

  #lettersOf(event: StoredEvent): StoredEvent[] {
    return this.history.events.filter(({ origin }) => {
      return origin?.event === event && origin.consumer === this.consumer.name
    })
  }
}
