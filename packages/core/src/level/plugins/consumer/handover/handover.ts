/**
 * Keeps the order of `orderBy` across a failover. A worker in another process outlives a restart of the log
 * or a change of the leader, and its handlers go on. The next log knows none of its deliveries. It must not give the
 * same event, or a later one with the same key, to anybody while such a handler runs.
 *
 * `Handover` belongs to a consumer group, which has all workers of one consumer in this log. An *instance* is one
 * worker as the group sees it, and its *program* is the user's process with the handlers. A *key* is a value of
 * `orderBy` or `limitEach`, such as the tag `customer:4`. It is *busy* while a handler runs for it.
 *
 * 1. In normal operation, the cursor stores how many remote workers the consumer has (`returning-workers.ts`). Each
 *    client tracks the keys that its program is handling (the client's `consume/busy-deliveries.ts`).
 * 2. The old server gives up its workers. If it shuts down, it calls `Consumer.interrupt`, so the cursor keeps counting
 *    them. If it is cut off from its cluster, it cannot confirm that it leads, delivers nothing more, and sends its
 *    workers away (the server's `consume/role-watch.ts`). It keeps extending their deliveries, in case there is no
 *    successor (`consume/outage-watch.ts`). If it is frozen, the clients miss its heartbeats or responses, and leave
 *    it.
 * 3. The new log waits. It delivers nothing until as many workers have returned as the cursor says, or until
 *    `workerReturnMs` has passed.
 * 4. Each worker reconnects and reports its busy keys: in the first message of its gRPC stream, or with each `take` and
 *    `busy` over HTTP. The server passes them to `attend`, and `busy-keys.ts` delays the events with these keys.
 * 5. The worker learns that its deliveries are lost, so their signals abort and their acks fail. It repeats its keys every
 *    few seconds, and leaves one out when its handler has ended. The log then delivers that event again. The keys of a
 *    worker that falls silent expire.
 *
 * A worker that cannot return in time loses this protection, so it aborts its signals just before (the client's
 * `consume/contact-watch.ts`). Within one process, `running-handlers.ts` of the contract keeps the order without the log.
 * A worker with a `concurrency` in `limitEach` takes the same steps, and each key that it names uses a slot of its
 * value. With both options, a handler names each of its keys once. A key that is a value of both counts for both.
 * The slots of a limit survive in a similar way (`../shared-limits/kept-slots.ts`).
 */
import type { Clock } from '../../../../contract/clock.js'
import { BusyKeys } from './busy-keys.js'
import { type GroupInstance, type InstanceProgram, namesKeys } from '../group-instance.js'
import { ReturningWorkers } from './returning-workers.js'
import type { NextDelivery } from '../job.js'

/**
 * A worker's report, which its server passes on when the worker connects and then repeatedly. Without an order or a
 * limit, only `endsWithLog` counts.
 */
export interface Attendance {
  /**
   * The values of `orderBy` for which the worker still runs handlers: topics or tags. With `limitEach`, the list covers
   * only the handlers that began before the worker reconnected, and has one entry for each such handler's value of that
   * option.
   */
  readonly busyKeys: readonly string[]
  /** The name of the worker's instance before it reconnected, so that its return counts only once. */
  readonly formerName?: string | undefined
  /** For a worker with a limit: a random id that it keeps across restarts of the log. */
  readonly workerId?: string | undefined
  /** With `workerId`: the number of handlers that it still runs for its earlier instances. Default: 0. */
  readonly busyCount?: number | undefined
  /** True if the worker runs in the process of the log, and so cannot outlive it. */
  readonly endsWithLog?: boolean
  /** Called when the consumer ends. A busy program asks for no event, and would not hear of that. */
  readonly onEnd?: (reason: unknown) => void
}

/** What this class calls in its consumer group. */
interface GroupParts {
  /** Takes over the cursor, unless the group has it. */
  start(): void
  /** Stores in the cursor how many workers the next log must wait for. */
  storeWorkers(count: number): Promise<void>
  /** A handler from before the failover has ended, and these events need not wait any more. */
  freed(free: readonly NextDelivery[]): void
  /** Delivers events to the workers that wait for some. */
  serve(): void
}

export class Handover {
  readonly workers: ReturningWorkers
  readonly keys: BusyKeys
  readonly #group: GroupParts
  /** The instances that have sent their first report. */
  readonly #attending = new Map<GroupInstance, Attendance['onEnd']>()

  constructor(clock: Clock, group: GroupParts) {
    this.#group = group
    this.workers = new ReturningWorkers(clock, { store: group.storeWorkers, ready: group.serve })
    this.keys = new BusyKeys(clock, group.freed)
  }

  join(instance: GroupInstance, { busyKeys = [], formerName }: InstanceProgram): void {
    if (namesKeys(instance)) this.keys.claim(instance, busyKeys)
    this.workers.join(instance, formerName)
  }

  /**
   * Takes a report. The first one starts the group, because `join` has claimed the keys already. Each later one renews
   * the keys that it lists, and frees the others.
   */
  attend(instance: GroupInstance, { busyKeys, onEnd }: Attendance): void {
    if (this.#attending.has(instance)) return this.keys.renew(instance, busyKeys)
    this.#attending.set(instance, onEnd)
    // A busy program asks for no event, but must learn whether this log can serve it.
    this.#group.start()
    // The group may have held back its deliveries until this worker returned.
    this.#group.serve()
  }

  leave(instance: GroupInstance): void {
    this.#attending.delete(instance)
    this.workers.leave(instance)
    this.keys.renew(instance, [])
  }

  stop(reason: unknown): void {
    this.workers.stop()
    this.keys.stop()
    for (const onEnd of this.#attending.values()) onEnd?.(reason)
  }
}
