/**
 * The handlers of one consumer that work in this process. A log that has restarted or lost a connection does not know
 * of them, and delivers their events again. Such an event waits here, and so does one that must follow it.
 */
import type { LogEvent } from '../api/log-event.js'
import { inTime } from '../api/wait.js'
import type { Clock } from '../clock.js'
import { workerReturnMs } from '../limits.js'
import { OpenWorkers } from './open-workers.js'
import { orderKeysOf } from './order-keys.js'

/**
 * A handler's lock on its event, or on the event's values of `orderBy`. Handlers get it in the order of their requests.
 */
export interface HandlerLock {
  /** Resolves when the handlers before it have ended; undefined if there are none. */
  readonly ready: Promise<unknown> | undefined
  /** Lets the next ones begin. Idempotent. */
  end(): void
}

interface QueueEntry {
  isOver: boolean
  readonly next: (() => void)[]
}

export class RunningHandlers {
  readonly workers: OpenWorkers = new OpenWorkers()
  /**
   * For each consumer, the last handler in each queue. A queue's key is a value of `orderBy`, or else an event's id.
   */
  readonly consumers = new Map<string, Map<string | bigint, QueueEntry>>()

  /** `consumer` names the consumer with its topics. */
  enter(consumer: string, event: LogEvent, orderBy: string | undefined): HandlerLock {
    let last = this.consumers.get(consumer)
    if (last === undefined) this.consumers.set(consumer, (last = new Map()))
    const ordered = orderBy === undefined ? undefined : orderKeysOf(event, orderBy)
    const keys = ordered?.length ? new Set(ordered) : [event.id]
    const entry: QueueEntry = { isOver: false, next: [] }
    let waits: Promise<void>[] | undefined
    for (const key of keys) {
      const before = last.get(key)
      if (before !== undefined) (waits ??= []).push(new Promise((go) => before.next.push(go)))
      last.set(key, entry)
    }
    const ready = waits && Promise.all(waits)
    const leave = (): void => {
      if (entry.isOver) return
      entry.isOver = true
      for (const key of keys) if (last.get(key) === entry) last.delete(key)
      if (last.size === 0) this.consumers.delete(consumer)
      for (const go of entry.next) go()
    }
    // A handler that gives up its wait must not let the next one pass those before it.
    return { ready, end: ready === undefined ? leave : () => void ready.then(leave) }
  }
}

/** Under this key, a shared log gives each log that it opens the handlers of its client and its earlier logs. */
const sharedHandlers = '@goethe/core/handlers'

export function sharedHandlersOf(log: object): RunningHandlers | undefined {
  return Reflect.get(log, Symbol.for(sharedHandlers)) as RunningHandlers | undefined
}

export function shareHandlers(log: object, handlers: RunningHandlers): void {
  Object.defineProperty(log, Symbol.for(sharedHandlers), { value: handlers })
}

/**
 * Waits a while for the present handlers, because the next log cannot hear of them. It is no method, so that the web
 * client can leave it out.
 */
export async function waitForHandlers(handlers: RunningHandlers, clock: Clock): Promise<void> {
  await inTime(clock, workerReturnMs, handlersEnded(handlers), 'background')
}

function handlersEnded({ consumers }: RunningHandlers): Promise<unknown> {
  const entries = [...consumers.values()].flatMap((last) => [...last.values()])
  return Promise.all(entries.map(({ next }) => new Promise<void>((go) => next.push(go))))
}
