/** The wait of a worker between two calls. */
import type { GoetheError } from '@goethe/core/engine'
import { queryOf } from '../cursor/requests.js'
import { instanceCallMs } from '../limits.js'
import type { ConsumerContext } from './consumer-context.js'
import { type Known, Stop } from './cursor-news.js'
import type { Reply, WorkerCalls } from './worker-calls.js'

/**
 * What a worker waits for. Each includes those before it: the time to show that it lives, a pause or the loss of its
 * deliveries, any other change of its consumer, and events or places.
 */
export type Awaited = 'heartbeat' | 'losses' | 'changes' | 'events'

type Caller = Pick<WorkerCalls, 'instance' | 'elapsedMs'>

interface Sleeper {
  wake(): void
  fail(error: GoetheError): void
}

export class Rest {
  readonly #context: ConsumerContext
  readonly #calls: Caller
  readonly #sleeper: Sleeper
  readonly #cancels: (() => void)[] = []
  /** Since when its limit has given the worker no place. */
  #heldSinceMs: number | undefined

  constructor(context: ConsumerContext, calls: Caller, sleeper: Sleeper) {
    this.#context = context
    this.#calls = calls
    this.#sleeper = sleeper
  }

  /** Call this after each call, also if the next one follows at once. */
  note({ isHeldBack, leased }: Reply): void {
    if (!isHeldBack || leased.length > 0) this.#heldSinceMs = undefined
    if (isHeldBack) this.#heldSinceMs ??= performance.now()
  }

  /** Wakes the worker when it has a reason to call again, unless `end` comes first. */
  begin(team: number, reply: Reply, awaited: Awaited): void {
    const { clock, database, news } = this.#context
    const stop = new Stop()
    const wake = (): void => void (stop.isStopped || this.#sleeper.wake())
    this.#cancels.push(
      () => stop.stop(),
      database.realClock.setTimer(wake, instanceCallMs, 'background'),
    )
    if (awaited === 'heartbeat') return
    if (awaited === 'events' && reply.dueMs !== null) {
      const leftMs = reply.askedAtMs + reply.dueMs - this.#calls.elapsedMs()
      if (leftMs <= 0) return wake()
      this.#cancels.push(clock.setTimer(wake, leftMs, 'background'))
    }
    news
      .untilWoken(this.#known(team, reply, awaited), stop)
      .then(wake, (error: unknown) => this.#sleeper.fail(error as GoetheError))
  }

  end(): void {
    for (const cancel of this.#cancels.splice(0)) cancel()
  }

  #known(
    team: number,
    { moves, wakes, change, mark, dueMs, isPaused }: Reply,
    awaited: Awaited,
  ): Known {
    const { name, settings } = this.#context
    if (awaited === 'losses') return { name, team, moves, change, isPaused }
    if (awaited === 'changes') return { name, team, moves, change, wakes }
    const events = { topics: settings.topics.selector, match: settings.match, after: BigInt(mark) }
    const claim = settings.limit && {
      limit: settings.limit.name,
      instance: this.#calls.instance,
      heldSinceMs: this.#heldSinceMs,
      hasTimer: dueMs !== null,
    }
    return { name, team, moves, change, wakes, events, query: queryOf(settings.match), claim }
  }
}
