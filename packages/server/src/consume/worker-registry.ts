import type { Clock, GoetheError } from '@goethe/core'
import type { Identity } from '../identity.js'
import type { ServerContext } from '../server-context.js'
import { type Opening, mayContinue } from './opening.js'
import { OutageWatch, type Watched } from './outage-watch.js'
import { RoleWatch, roleOf } from './role-watch.js'

/** The server's side of a worker. */
interface Worker extends Watched {
  close(): Promise<void>
}

interface Registered {
  readonly worker: Worker
  /** The name of the identity that has opened it. */
  readonly owner: string
  readonly opening: Opening
}

const registries = new WeakMap<ServerContext, WorkerRegistry>()

/** The registry that all listeners of a server share. */
export function workersOf(context: ServerContext): WorkerRegistry {
  return registries.getOrInsertComputed(context, () => {
    const role = new RoleWatch(context.clock, roleOf(context))
    return new WorkerRegistry(context.clock, role, () => context.refusal() !== undefined)
  })
}

/**
 * The workers of one server, over gRPC and HTTP. It decides who may continue with a worker, and while there are
 * workers, it watches for outages and for the loss of the server's *role* as the one writer of the log. Core's
 * `handover.ts` describes a whole failover.
 */
export class WorkerRegistry {
  readonly clock: Clock
  readonly role: RoleWatch
  readonly #outages: OutageWatch
  readonly #byId = new Map<string, Registered>()

  constructor(clock: Clock, role = new RoleWatch(clock), refusesWrites = (): boolean => false) {
    this.clock = clock
    this.role = role
    this.#outages = new OutageWatch(clock, () => role.refusal() !== undefined, refusesWrites)
  }

  get all(): Worker[] {
    return Array.from(this.#byId.values(), ({ worker }) => worker)
  }

  add(id: string, worker: Worker, opening: Opening, owner: Identity): void {
    this.#byId.set(id, { worker, opening, owner: owner.name })
    this.#outages.add(worker)
  }

  /** Returns undefined unless the worker exists, belongs to the caller, and the caller still has the rights for it. */
  find(id: string, caller: Identity): Registered | undefined {
    const registered = this.#byId.get(id)
    if (registered?.owner !== caller.name) return undefined
    return mayContinue(registered.opening, caller) ? registered : undefined
  }

  /** Ends a worker. Others get its deliveries. */
  async remove(id: string, worker: Worker): Promise<void> {
    this.#byId.delete(id)
    this.#outages.delete(worker)
    await worker.close()
    this.stopWatchIfEmpty()
  }

  /** The error that sends workers to look for a successor of this server, while there may be one. */
  refusal(): GoetheError | undefined {
    return this.role.refusal()
  }

  /** Rejects if the server may have a successor. Call it before telling a worker whether its deliveries stand. */
  async confirmRole(): Promise<void> {
    try {
      await this.role.tryToConfirm()
      const refusal = this.refusal()
      if (refusal !== undefined) throw refusal
      // After a stall, such as a late timer or a slow confirmation, the role is in doubt until the next confirmation.
      if (this.role.hasStalled()) await this.role.confirm()
    } finally {
      this.stopWatchIfEmpty()
    }
  }

  /** Stops watching the role if there is no worker. */
  stopWatchIfEmpty(): void {
    if (this.#byId.size === 0) this.role.stop()
  }
}
