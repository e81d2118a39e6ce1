/** What controls the jobs of consumers: one limit that they share, a limit for each value, pauses, `retryNow`, signals, and the list of running events. */
import type {
  ConsumerDescription,
  ConsumerLimitEach,
  ConsumerOptions,
  Delivery,
  EventLogApi,
  LogEvent,
  RetryNowOptions,
} from '@goethe/core'
import { check } from '../check.js'
import { type Attempt, Attempts, type Instant } from '../history/attempts.js'
import { type Span, isBefore, never } from '../history/span.js'
import type { Work } from '../history/work.js'
import type { World } from '../world.js'

export class Jobs {
  readonly #attempts: Attempts
  readonly #limitsEach = new Map<Work, ConsumerLimitEach | undefined>()

  constructor(private readonly world: World) {
    this.#attempts = new Attempts(world.history, { name: 'api', ...this.#rules() })
  }

  /** True if a program hears at once what the log decides. */
  get #isDirect(): boolean {
    return this.world.way.log === this.world.way.embedded
  }

  /** Further options of a worker. */
  options(work: Work): ConsumerOptions {
    const { random } = this.world
    const limit = random.chance(0.5) && { limit: this.#attempts.limit, priority: random.int(0, 1) }
    // Workers without the option run beside those with it, as in a rolling update.
    const limitEach = random.chance(0.8) ? this.#limitEachOf(work) : undefined
    return { ...limit, limitEach, delayFirstRetry: random.chance(0.2), onWarning: () => undefined }
  }

  /** Notes a delivery to a worker that has started at `since`. */
  note(
    work: Work,
    delivery: Delivery,
    options: ConsumerOptions,
    since: Instant,
    runs: boolean,
  ): Attempt {
    const { world } = this
    const attempts = this.#attempts
    // In `run`, a delivery may wait for an earlier handler.
    const isPrompt = this.#isDirect && !runs && world.lastTurn.moment > since.moment
    const earliest = isPrompt ? world.lastTurn : since
    const attempt = { work, delivery, options, earliest, came: world.instant(), answer: never }
    attempts.all.push(attempt)
    const { round } = world
    // Only within one worker's life, because a crash or a close may cost an attempt that no program has seen.
    const isNext = ({ came }: Attempt): boolean =>
      this.#isDirect && round.stops.length === 1 && came.moment > since.moment
    round.judges.push(() => attempts.judge(attempt, isNext))
    round.judges.push(() => {
      const isOpen = attempts.open.includes(attempt)
      check('A lost job is told to stop', !isOpen, attempt.came, 'outlives its worker')
    })
    if (this.#isDirect) void world.turn().then(() => this.#countOpen())
    return attempt
  }

  /** An export has no state of limits. */
  forgetStarts(): void {
    this.#attempts.all.length = 0
  }

  async switch(log: EventLogApi, work: Work, isPause: boolean): Promise<void> {
    const { world } = this
    const { topics, name } = work.consumer
    const span = world.begin(isPause ? 'pause' : 'resume', name)
    if (!isPause) this.#attempts.switches.push({ work, isPause, span })
    const call = isPause ? log.pauseConsumer(topics, name) : log.resumeConsumer(topics, name)
    if (
      await world.end(
        span,
        call.then(() => false, isUnknown),
      )
    )
      this.#judgeUnknown(work, span)
    else if (isPause) this.#attempts.switches.push({ work, isPause, span })
  }

  /** Ends some delays. Afterwards, no job that was delayed before and is selected may wait any longer. */
  async retryNow(log: EventLogApi, work: Work, options = this.#someJobs(work)): Promise<void> {
    const { world } = this
    const { topics, name } = work.consumer
    const isSelected = (event: LogEvent, isRedacted: boolean): boolean =>
      (options.id ?? event.id) === event.id &&
      world.history
        .find(event)
        .isOf({ topics: '*', match: options.match, withoutCopies: false }, isRedacted)
    const span = world.begin('retryNow', name, options)
    this.#attempts.retries.push({ work, span, maySelect: (event) => isSelected(event, false) })
    const answer = await world.end(span, log.retryNow(topics, name, options).catch(isUnknown))
    if (answer === true) return this.#judgeUnknown(work, span)
    const now = Number(world.clock.now() / 1_000_000n)
    const asking = world.begin('describeConsumer', name)
    const { delayed } = await world.end(asking, log.describeConsumer(topics, name))
    const later = Number(world.clock.now() / 1_000_000n)
    const promise = 'A retry can start now'
    check(promise, options.id === undefined || answer.count <= 1, answer, 'for', options)
    world.round.judges.push(() => {
      for (const { id, nextAttemptAt } of delayed) {
        const last = this.#attempts.all.findLast(
          (one) =>
            one.work === work && one.delivery.event.id === id && one.came.moment < asking.ended,
        )
        if (last?.dueMs === undefined || !isBefore(last.answer, span)) continue
        // A delivery that no program has got may have timed out meanwhile, if the clock has moved.
        if (later !== now || !isSelected(last.delivery.event, true)) continue
        check(promise, nextAttemptAt.getTime() <= now + 1, id, 'waits after', span)
      }
    })
  }

  judgeDescription(work: Work, { running, paused }: ConsumerDescription, span: Span): void {
    const attempts = this.#attempts
    check('A pause lasts', paused === true || !attempts.isPaused(work, span), span, 'lacks it')
    for (const { id } of running) {
      const done = work.deliveries.find(({ event, ack }) => event.id === id && isBefore(ack, span))
      check('Handled work does not come again', !done, span, 'lists', id, 'as running')
    }
    this.world.round.judges.push(() => {
      const throughout = attempts.all.filter(
        ({ work: of, came, answer }) =>
          of === work &&
          came.moment < span.begun &&
          isBefore(span, answer) &&
          answer.ended < Infinity,
      )
      for (const { delivery } of this.#isDirect ? throughout : []) {
        const listed = running.find(({ id }) => id === delivery.event.id)
        check('Counts equal the events', listed?.attempt === delivery.attempt, span, running)
      }
    })
  }

  #someJobs({ deliveries }: Work): RetryNowOptions {
    const { random, choose } = this.world
    if (deliveries.length > 0 && random.chance(0.3)) return { id: random.pick(deliveries).event.id }
    return { match: choose.maybe(0.5, () => choose.query()) }
  }

  #judgeUnknown({ consumer: { topics, name }, deliveries: [first] }: Work, span: Span): void {
    const mayLack =
      first === undefined ||
      !isBefore(first.span, span) ||
      this.world.history.mayBeDeleted(topics, { ...span, begun: first.span.begun })
    check('A refusal has a reason', mayLack, name, 'does not exist', span)
  }

  #rules(): Omit<ConsumerLimitEach, 'by'> {
    const { random } = this.world
    const concurrency = { concurrency: random.int(1, 2) }
    const rate = { count: random.int(1, 4), perMs: random.pick([5, 50, 1000]) }
    return random.pick([concurrency, rate, { ...concurrency, ...rate }])
  }

  #limitEachOf(work: Work): ConsumerLimitEach | undefined {
    const { random, without } = this.world
    if (without.includes('limitEach')) return undefined
    if (!this.#limitsEach.has(work)) {
      const by = random.pick([undefined, 'topic', 'course', 'course'])
      this.#limitsEach.set(work, by === undefined ? undefined : { by, ...this.#rules() })
    }
    return this.#limitsEach.get(work)
  }

  #countOpen(): void {
    const { open, limit } = this.#attempts
    const places = open.filter(({ options }) => options.limit).map(({ came }) => came.moment)
    check('Limits apply', places.length <= (limit.concurrency ?? Infinity), places, 'run', limit)
  }
}

/** Throws any other error. */
function isUnknown(error: Error): true {
  if (error.name === 'ArgumentError' && error.message.includes('There is no consumer')) return true
  throw error
}
