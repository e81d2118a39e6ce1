/**
 * Asks for the ids of the events of this process's transactions soon after their COMMIT. The process does not see that
 * statement, so it asks the database for as long as one of those transactions is open.
 */
import { reportFailure } from '../background-failures.js'
import { type LogContext, channelOf } from '../context.js'
import { isOutage } from '../database/outage.js'
import { commitLookMs, commitWatchedMs, roundMsMin } from '../limits.js'
import { Notifier } from '../live/notifier.js'

export class CommitWatch {
  readonly #context: LogContext
  readonly #notifier: Notifier | undefined
  /** The transactions that may be open, each with the time at which the watch gives it up. */
  readonly #untilMs = new Map<string, number>()
  #cancelTimer: (() => void) | undefined
  #looking: Promise<boolean> | undefined

  constructor(context: LogContext) {
    this.#context = context
    const { database, facts, lifecycle, options } = context
    if (options.listen !== undefined) this.#notifier = new Notifier(database, channelOf(facts))
    lifecycle.onClose(async () => {
      this.#cancelTimer?.()
      const hasFailed = (await this.#looking) === false
      if (this.#untilMs.size > 0 && !hasFailed) await this.#look()
    })
  }

  add(xid: string): void {
    this.#untilMs.set(xid, performance.now() + commitWatchedMs)
    this.#plan()
  }

  /** Call it when readers see the events of the transaction. */
  forget(xid: string): void {
    this.#untilMs.delete(xid)
    if (this.#untilMs.size > 0) return
    this.#cancelTimer?.()
    this.#cancelTimer = undefined
  }

  /** The timer keeps the process alive, so a script that ends by itself leaves no event behind. */
  #plan(kind?: 'background'): void {
    const { database, lifecycle } = this.#context
    if (this.#untilMs.size === 0 || this.#looking !== undefined || lifecycle.isClosed) return
    const look = async (): Promise<void> => {
      this.#cancelTimer = undefined
      const hasWorked = await (this.#looking = this.#look())
      this.#looking = undefined
      this.#plan(hasWorked ? undefined : 'background')
    }
    this.#cancelTimer ??= database.realClock.setTimer(() => void look(), commitLookMs, kind)
  }

  /** Resolves to false after a failure. */
  async #look(): Promise<boolean> {
    const startMs = performance.now()
    try {
      await this.#placeEnded([...this.#untilMs.keys()], startMs)
      return true
    } catch (error) {
      // The watched transactions may hold all connections of the pool. The upkeep reports a real outage.
      if (isOutage(error)) return false
      // After a refusal, the next append or the maintenance assigns the ids.
      this.#untilMs.clear()
      await reportFailure(this.#context, error)
      return false
    } finally {
      for (const [xid, untilMs] of this.#untilMs) if (untilMs < startMs) this.#untilMs.delete(xid)
    }
  }

  async #placeEnded(xids: readonly string[], startMs: number): Promise<void> {
    const { database, lifecycle, watcher } = this.#context
    const request = { xids, roundMsMin: lifecycle.isClosed ? undefined : roundMsMin }
    const { ended, arePlaced } = await database.change('watch_commits', request)
    for (const xid of ended) {
      const untilMs = this.#untilMs.get(xid)
      if (arePlaced || untilMs === undefined) this.#untilMs.delete(xid)
      // The next look is the last for it: that look ends the round, or finds that somebody else has.
      else this.#untilMs.set(xid, Math.min(untilMs, startMs))
    }
    if (ended.length === 0) return
    watcher.poke()
    this.#notifier?.notify()
  }
}
