/** Judges when the jobs of all consumers have started: limits, pauses, postponements and attempts. */
import type {
  ConsumerLimit,
  ConsumerLimitEach,
  ConsumerOptions,
  Delivery,
  LogEvent,
} from '@goethe/core'
import { check, checkEqual } from '../check.js'
import type { History } from './history.js'
import { type Span, isBefore, mayBeBefore, overlap } from './span.js'
import type { Work } from './work.js'

/** A moment of the counter, with the monotonic time of the log's clock. */
export interface Instant {
  readonly moment: number
  readonly ms: number
}

export interface Attempt {
  readonly work: Work
  readonly delivery: Delivery
  /** Those of its worker. */
  readonly options: ConsumerOptions
  /** The log has handed the event over between these two. */
  readonly earliest: Instant
  readonly came: Instant
  /** The program's ack, nack or postponement. It has ended only if it has succeeded. */
  answer: Span
  /** For a postponement: when the event may come again. */
  dueMs?: number
}

export class Attempts {
  readonly all: Attempt[] = []
  readonly switches: { work: Work; isPause: boolean; span: Span }[] = []
  /** The calls of `retryNow`. */
  readonly retries: { work: Work; maySelect: (event: LogEvent) => boolean; span: Span }[] = []

  constructor(
    private readonly history: History,
    readonly limit: ConsumerLimit,
  ) {}

  /** The attempts whose programs have neither answered nor been told to stop. */
  get open(): Attempt[] {
    return this.all.filter(
      ({ answer, delivery }) => answer.begun === Infinity && !delivery.signal.aborted,
    )
  }

  /** `isNext` is true if no attempt can have been lost before its program got it. */
  judge(attempt: Attempt, isNext: (before: Attempt) => boolean): void {
    const { work, earliest, came, delivery } = attempt
    const before = this.all.filter((one) => one.came.moment < came.moment)
    const span = { begun: earliest.moment, ended: came.moment }
    check('A pause lasts', !this.isPaused(work, span), work.consumer.name, 'gets an event', span)
    const { limit, limitEach, maxAttempts = Infinity } = attempt.options
    if (limit)
      judgeLimit(
        limit,
        attempt,
        before.filter(({ options }) => options.limit),
      )
    if (limitEach) this.#judgeLimitEach(limitEach, attempt, before)
    check(
      'Attempts are bounded',
      delivery.attempt <= maxAttempts,
      came,
      'has attempt',
      delivery.attempt,
    )
    const ofEvent = before.filter(
      (one) => one.work === work && one.delivery.event.id === delivery.event.id,
    )
    const repeated = ofEvent.find(
      (one) => one.delivery.attempt === delivery.attempt && isLast(one) && one.dueMs === undefined,
    )
    if (repeated !== undefined && attempt.dueMs === undefined) {
      const isReplay = work.mayBeReplayed(this.history.find(delivery.event))
      check('A last attempt starts once', isReplay, came, 'repeats', repeated.came)
    }
    const last = ofEvent.at(-1)
    // A delivery that the log has taken back may reach its program at any time.
    if (last === undefined || !isAnswered(last) || !isAnswered(attempt)) return
    if (last.dueMs === undefined) {
      const isCounted =
        delivery.attempt > last.delivery.attempt ||
        work.mayBeReplayed(this.history.find(delivery.event))
      return check('Attempts are bounded', isCounted, came, 'repeats the failed attempt', last.came)
    }
    const promise = 'A postponed event waits, and keeps its attempt'
    const waiting = { begun: last.answer.begun, ended: came.moment }
    const mayBeEarly = this.retries.some(
      (one) =>
        one.work === work && overlap(one.span, waiting) && one.maySelect(last.delivery.event),
    )
    check(promise, mayBeEarly || came.ms >= last.dueMs, came, 'is before', last.dueMs)
    if (isNext(last)) checkEqual(promise, came, delivery.attempt, last.delivery.attempt)
  }

  /** True if the consumer was certainly paused during the whole span. */
  isPaused(work: Work, span: Span): boolean {
    const own = this.switches.filter((one) => one.work === work)
    const pause = own.findLast((one) => one.isPause && isBefore(one.span, span))?.span
    if (pause === undefined) return false
    const since = { begun: pause.begun, ended: span.ended }
    const mayResume = own.some((one) => !one.isPause && overlap(one.span, since))
    return !mayResume && !this.history.mayBeDeleted(work.consumer.topics, since)
  }

  #judgeLimitEach(
    limitEach: ConsumerLimitEach,
    attempt: Attempt,
    before: readonly Attempt[],
  ): void {
    const { work, came } = attempt
    const key = keyOf(attempt, limitEach)
    if (key === undefined) return
    const ofValue = before.filter((one) => {
      if (one.work !== work || !one.options.limitEach || keyOf(one, limitEach) !== key) return false
      const since = { begun: one.earliest.moment, ended: came.moment }
      return !this.history.mayBeDeleted(work.consumer.topics, since)
    })
    const counted = ofValue.filter((one) => !this.#mayForgetStart(one, limitEach, came))
    judgeLimit({ ...limitEach, count: undefined }, attempt, ofValue)
    judgeLimit(limitEach, attempt, counted)
  }

  /** An erasure may delete the stored starts of the values that it erases, and those of trimmed events. It frees no place. */
  #mayForgetStart(attempt: Attempt, limitEach: ConsumerLimitEach, until: Instant): boolean {
    const { history } = this
    const since = { begun: attempt.earliest.moment, ended: until.moment }
    const erasures = history.redactions.filter(({ span }) => overlap(span, since))
    if (erasures.length === 0) return false
    if (mayBeBefore(history.find(attempt.delivery.event).removed, since)) return true
    const key = keyOf(attempt, limitEach)
    return history.events.some(
      (event) =>
        valueOf(event.topic, event.content.tags ?? [], limitEach) === key &&
        erasures.some((erasure) => erasure.mayReach(event.originals.at(-1) ?? event)),
    )
  }
}

/** Undefined for a redacted event, which may have counted for the value that it had before. */
function keyOf({ delivery: { event } }: Attempt, limitEach: ConsumerLimitEach): string | undefined {
  if (event.redacted && limitEach.by !== 'topic') return undefined
  return valueOf(event.topic, event.tags, limitEach)
}

function valueOf(topic: string, tags: readonly string[], { by }: ConsumerLimitEach): string {
  return by === 'topic' ? topic : (tags.find((tag) => tag.startsWith(`${by}:`)) ?? '')
}

/** `before` are the earlier attempts under this limit. */
function judgeLimit(
  limit: ConsumerLimit | ConsumerLimitEach,
  attempt: Attempt,
  before: readonly Attempt[],
): void {
  const { concurrency = Infinity, count = Infinity, perMs = 0 } = limit
  const { came } = attempt
  const all = [...before, attempt]
  // An answer that has succeeded proves that the attempt had its place until then.
  const running = all.filter((one) => isAnswered(one) && one.answer.begun > came.moment)
  check('Limits apply', running.length <= concurrency, running.length, 'run at', came, limit)
  const recent = all.filter(({ earliest }) => earliest.ms > came.ms - perMs)
  check('Limits apply', recent.length <= count, recent.length, 'start until', came, limit)
}

function isLast({ delivery, options }: Attempt): boolean {
  return delivery.attempt === options.maxAttempts
}

function isAnswered({ answer }: Attempt): boolean {
  return answer.ended < Infinity
}
