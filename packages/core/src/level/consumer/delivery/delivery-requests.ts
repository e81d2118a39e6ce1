import { type GroupInstance, type Lease, mayTakeMore } from '../group-instance.js'

/** An instance that waits for its next event. */
interface DeliveryRequest {
  readonly instance: GroupInstance
  resolve(lease: Lease): void
  reject(error: unknown): void
}

/** The instances of a group that wait for an event, in the order in which they asked. */
export class DeliveryRequests {
  readonly #requests: DeliveryRequest[] = []
  /** An instance that takes turns has only one request in the line. Its others wait here, and join the line at its end. */
  readonly #later = new Map<GroupInstance, DeliveryRequest[]>()

  add(instance: GroupInstance): Promise<Lease> {
    return new Promise((resolve, reject) => {
      const later = this.#later.get(instance)
      if (later === undefined && instance.takesTurns) this.#later.set(instance, [])
      const line = later ?? this.#requests
      line.push({ instance, resolve, reject })
    })
  }

  /** The oldest request whose instance may hold one more event. */
  next(): DeliveryRequest | undefined {
    if (this.#requests.length === 0) return undefined
    return this.#requests.find(({ instance }) => mayTakeMore(instance))
  }

  /** The requests of other instances that may hold one more event, the oldest first. */
  others(refusing: GroupInstance): DeliveryRequest[] {
    return this.#requests.filter(({ instance }) => instance !== refusing && mayTakeMore(instance))
  }

  fulfill(request: DeliveryRequest, lease: Lease): void {
    this.#requests.splice(this.#requests.indexOf(request), 1)
    const next = this.#later.get(request.instance)?.shift()
    if (next === undefined) this.#later.delete(request.instance)
    else this.#requests.push(next)
    request.resolve(lease)
  }

  /** Rejects the requests of one instance. */
  drop(instance: GroupInstance, reason: unknown): void {
    for (const request of this.#requests.filter((waiting) => waiting.instance === instance)) {
      this.#requests.splice(this.#requests.indexOf(request), 1)
      request.reject(reason)
    }
    for (const request of this.#later.get(instance) ?? []) request.reject(reason)
    this.#later.delete(instance)
  }

  dropAll(reason: unknown): void {
    const all = this.#requests.splice(0).concat(...this.#later.values())
    this.#later.clear()
    for (const request of all) request.reject(reason)
  }
}
