import { type Clock, GoetheError } from '@goethe/core'
import type { Identity } from '../identity.js'
import type { ServedConsumer } from '../store/served-log.js'
import { type Opening, mayContinue } from './opening.js'
import { OutageWatch } from './outage-watch.js'
import { PolledConsumer } from './polled-consumer.js'
import { RoleWatch } from './role-watch.js'

/** How many instances the server keeps, for all callers together. */
const instancesMax = 1000

interface Known {
  readonly instance: PolledConsumer
  readonly owner: string
  readonly opening: Opening
  /** The name under which `open` finds it. */
  readonly key: string
  /** The name that its program has given it. */
  readonly name: string | undefined
}

/** Keeps the instances of consumers whose programs use single requests. */
export class PolledConsumers {
  readonly #clock: Clock
  readonly #outages: OutageWatch
  readonly #role: RoleWatch
  readonly #byKey = new Map<string, Known>()
  readonly #byId = new Map<string, Known>()
  /** The owners and names of the last `instancesMax` programs that have left. */
  readonly #left = new Set<string>()

  constructor(clock: Clock, refusesWrites = (): boolean => false, role = new RoleWatch(clock)) {
    this.#role = role
    this.#outages = new OutageWatch(clock, () => role.refusal() !== undefined || refusesWrites())
    this.#clock = clock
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
    isOrdered = false,
  ): PolledConsumer {
    const key = JSON.stringify([owner.name, opening.topic, opening.consumer, options, name])
    const open = this.#byKey.get(key)
    if (open !== undefined) return open.instance
    this.#makeRoom()
    const expire = (): void => {
      void this.#remove(known)
    }
    const isOwn = name !== undefined
    const role = isOwn && isOrdered ? this.#role : undefined
    const instance = new PolledConsumer(consumer, this.#clock, expire, isOwn, role)
    const known: Known = { instance, owner: owner.name, opening, key, name }
    this.#byKey.set(key, known)
    this.#byId.set(instance.id, known)
    this.#outages.add(instance)
    return instance
  }

  /**
   * Returns the instance with this id, if it still exists, belongs to the caller, and the caller
   * still has the rights for it.
   */
  find(id: string, caller: Identity): PolledConsumer | undefined {
    const known = this.#byId.get(id)
    if (known === undefined || known.owner !== caller.name) return undefined
    return mayContinue(known.opening, caller) ? known.instance : undefined
  }

  /** Call it before a take, so that `assertRole` judges by a recent probe. */
  probeRole(): Promise<void> {
    return this.#role.tryToConfirm()
  }

  /** Throws while workers should look for a successor of this server. */
  assertRole(): void {
    const refusal = this.#role.refusal()
    if (refusal !== undefined) throw refusal
  }

  /** Call it before tokens are reported as expired, because they may be those of a successor. */
  async confirmRole(): Promise<void> {
    try {
      await this.#role.tryToConfirm()
      this.assertRole()
      if (this.#role.hasStalled()) await this.#role.confirm()
    } finally {
      if (this.#byId.size === 0) this.#role.stop()
    }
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
   * Ends the instances that this caller has named so; others get their events. Those after the token `received` count
   * no attempt.
   */
  async leave(name: string, caller: Identity, received?: string): Promise<void> {
    this.#left.add(JSON.stringify([caller.name, name]))
    if (this.#left.size > instancesMax) this.#left.delete(this.#left.values().next().value!)
    const named = [...this.#byId.values()].filter((known) => {
      return known.name === name && known.owner === caller.name
    })
    if (received !== undefined) for (const { instance } of named) instance.resume(received)
    await Promise.all(named.map((known) => this.#remove(known)))
  }

  async close(): Promise<void> {
    for (const { instance } of this.#byId.values()) instance.interrupt()
    await Promise.all([...this.#byId.values()].map((known) => this.#remove(known)))
    this.#role.stop()
  }

  #makeRoom(): void {
    if (this.#byId.size < instancesMax) return
    for (const known of this.#byId.values()) {
      if (known.instance.isIdle) {
        void this.#remove(known)
        return
      }
    }
    throw new GoetheError(
      'GOETHE_LIMIT',
      `${instancesMax} consumers are in use over HTTP, which is the limit; close some, or use gRPC`,
      { details: { retryDelayMs: 1000 } },
    )
  }

  async #remove({ instance, key }: Known): Promise<void> {
    if (!this.#byId.delete(instance.id)) return
    this.#byKey.delete(key)
    this.#outages.delete(instance)
    await instance.close()
    if (this.#byId.size === 0) this.#role.stop()
  }
}
