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

  add(instance: GroupInstance): Promise<Lease> {
    return new Promise((resolve, reject) => {
      this.#requests.push({ instance, resolve, reject })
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
    request.resolve(lease)
  }

  /** Rejects the requests of one instance. */
  drop(instance: GroupInstance, reason: unknown): void {
    for (const request of this.#requests.filter((waiting) => waiting.instance === instance)) {
      this.#requests.splice(this.#requests.indexOf(request), 1)
      request.reject(reason)
    }
  }

  dropAll(reason: unknown): void {
    for (const request of this.#requests.splice(0)) request.reject(reason)
  }
}
