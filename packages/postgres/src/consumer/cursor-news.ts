/**
 * Lets workers wait without writing. The log's poll tells only that some cursor has changed. The waiting workers of a
 * process then ask, in one statement that locks nothing, whether the change concerns them.
 */
import { nextTurn } from '@goethe/core/engine'
import type { LogContext } from '../context.js'
import type { CursorName } from '../cursor/requests.js'
import { cursorCheckMs } from '../limits.js'
import type { Interest, News } from '../live/watcher.js'
import { isOutage } from './outage.js'

/** What a worker knew when it began to wait. */
export interface Known {
  readonly name: CursorName
  readonly team: number
  readonly wakes: number
  readonly change: number
  /** Undefined if the worker has no room for events. */
  readonly events: Interest['events']
}

/** The answer of `wakes_of`. */
interface Answer {
  readonly change: number
  readonly wakes: readonly ([team: number | null, wakes: number] | null)[]
}

/** Ends a wait. */
export class Stop {
  isStopped = false
  /** Set by the step that waits at the moment. */
  onStop: (() => void) | undefined

  stop(): void {
    this.isStopped = true
    this.onStop?.()
  }
}

export class CursorNews {
  readonly #context: LogContext
  #next: { names: string[]; answer: Promise<Answer> } | undefined

  constructor(context: LogContext) {
    this.#context = context
  }

  /** Resolves when the worker has a reason to call, or after `stop`. It waits through an outage. */
  async untilWoken(known: Known, stop: Stop): Promise<void> {
    let { change, events } = known
    for (;;) {
      const news = await this.untilChange({ events, change }, stop)
      if (stop.isStopped || (news !== undefined && news.after < news.mark)) return
      if (events !== undefined && news !== undefined) events = { ...events, after: news.after }
      const batch = (this.#next ??= this.#plan())
      const index = batch.names.push(`${known.name.topics}:${known.name.consumer}`) - 1
      try {
        const answer = await batch.answer
        const [team, wakes] = answer.wakes[index] ?? []
        if (team !== known.team || wakes !== known.wakes) return
        change = answer.change
      } catch (error) {
        if (!isOutage(error)) throw error
      }
    }
  }

  /**
   * Resolves with the watcher's news, or without any after a short time. The numbers of changes do not always commit
   * in their order, so the watcher can miss one.
   */
  async untilChange(interest: Interest, stop: Stop): Promise<News | undefined> {
    if (stop.isStopped) return undefined
    const { watcher, database } = this.#context
    const wait = watcher.wait(interest)
    // All waits end at the same time, so that they share their statement.
    const delayMs = cursorCheckMs - (performance.now() % cursorCheckMs)
    const cancelTimer = database.realClock.setTimer(wait.cancel, delayMs)
    stop.onStop = wait.cancel
    return wait.news.finally(cancelTimer)
  }

  #plan(): { names: string[]; answer: Promise<Answer> } {
    const names: string[] = []
    const answer = nextTurn().then(() => {
      this.#next = undefined
      this.#context.lifecycle.assertOpen()
      return this.#context.database.ask<Answer>('wakes_of', { names })
    })
    return { names, answer }
  }
}
