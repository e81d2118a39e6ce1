import { BoundedMap } from '@goethe/core/internal/support'
import type { Identity } from '../identity.js'
import type { ServedConsumer } from '../store/served-log.js'
import type { Opening } from './opening.js'
import { PolledConsumer } from './polled-consumer.js'
import { polledWorkersMax, tooManyPolledWorkers } from './polled-workers-limit.js'
import type { WorkerRegistry } from './worker-registry.js'

interface Entry {
  readonly instance: PolledConsumer
  readonly owner: string
  /** The name under which `open` finds it. */
  readonly key: string
  /** The name that its program has given it. */
  readonly name: string | undefined
}

/** Keeps the instances of consumers whose programs use single requests. */
export class PolledConsumers {
  readonly #registry: WorkerRegistry
  readonly #byKey = new Map<string, Entry>()
  /** The owners and names of the last `polledWorkersMax` programs that have left. */
  readonly #left = new BoundedMap<string, true>(polledWorkersMax)

  constructor(registry: WorkerRegistry) {
    this.#registry = registry
  }

  /**
   * Returns the instance that this caller has opened with the same `options`, which are any text that
   * tells them apart, or a new one of `consumer`. Throws GOETHE_LIMIT if there are too many instances
   * in use. With a `name`, the instance belongs to one program, which ends it with `leave`.
   */
  open(
    consumer: ServedConsumer,
    options: string,
    opening: Opening,
    owner: Identity,
    name?: string,
    { isOrdered = false, isLimited = false } = {},
  ): PolledConsumer {
    const key = JSON.stringify([owner.name, opening.topic, opening.consumer, options, name])
    const open = this.#byKey.get(key)
    if (open !== undefined) return open.instance
    this.#makeRoom()
    const expire = (): void => {
      void this.#remove(entry)
    }
    const isExclusive = name !== undefined
    // The role is this server's as the one writer of the log, which a successor may have taken. Only a named instance
    // with an order or a limit watches it. With a limit, it gets its name, by which a restarted log finds its slots.
    const role = isExclusive && (isOrdered || isLimited) ? this.#registry.role : undefined
    const instance = new PolledConsumer(
      consumer,
      this.#registry.clock,
      expire,
      isExclusive,
      role,
      isLimited ? name : undefined,
    )
    const entry: Entry = { instance, owner: owner.name, key, name }
    this.#byKey.set(key, entry)
    this.#registry.add(instance.id, instance, opening, owner)
    return instance
  }

  /**
   * Returns the instance with this id, if it still exists, belongs to the caller, and the caller
   * still has the rights for it.
   */
  find(id: string, caller: Identity): PolledConsumer | undefined {
    const worker = this.#registry.find(id, caller)?.worker
    return worker instanceof PolledConsumer ? worker : undefined
  }

  /**
   * Tries to confirm that no successor has replaced this server. Call it before a request for events, so that
   * `assertRole` judges by a recent result.
   */
  probeRole(): Promise<void> {
    return this.#registry.role.tryToConfirm()
  }

  /** Throws while workers should look for a successor of this server. */
  assertRole(): void {
    const refusal = this.#registry.refusal()
    if (refusal !== undefined) throw refusal
  }

  /** Call it before tokens are reported as expired, because they may be those of a successor. */
  confirmRole(): Promise<void> {
    return this.#registry.confirmRole()
  }

  /** True if the caller has lately ended the instance with this name. */
  hasLeft(name: string, caller: Identity): boolean {
    return this.#left.has(JSON.stringify([caller.name, name]))
  }

  /** A program uses the name of an ended instance again. */
  reuse(name: string, caller: Identity): void {
    this.#left.delete(JSON.stringify([caller.name, name]))
  }

  /**
   * Ends the instances that this caller has named so; others get their events. The deliveries after the token
   * `received` never arrived, so they count no attempt.
   */
  async leave(name: string, caller: Identity, received?: string): Promise<void> {
    this.#left.set(JSON.stringify([caller.name, name]), true)
    const named = [...this.#byKey.values()].filter((entry) => {
      return entry.name === name && entry.owner === caller.name
    })
    if (received !== undefined) for (const { instance } of named) instance.resume(received)
    await Promise.all(named.map((entry) => this.#remove(entry)))
  }

  async close(): Promise<void> {
    for (const { instance } of this.#byKey.values()) instance.interrupt()
    await Promise.all([...this.#byKey.values()].map((entry) => this.#remove(entry)))
    this.#registry.stopWatchIfEmpty()
  }

  #makeRoom(): void {
    if (this.#byKey.size < polledWorkersMax) return
    for (const entry of this.#byKey.values()) {
      if (entry.instance.isIdle) {
        void this.#remove(entry)
        return
      }
    }
    throw tooManyPolledWorkers()
  }

  async #remove({ instance, key }: Entry): Promise<void> {
    if (this.#byKey.get(key)?.instance !== instance) return
    this.#byKey.delete(key)
    await this.#registry.remove(instance.id, instance)
  }
}
