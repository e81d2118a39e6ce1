/** Keeps the consumer instances whose programs are connected or may still come back. */
import { randomUUID } from 'node:crypto'
import { type Opening, isSameOpening } from '../consume/opening.js'
import type { WorkerRegistry } from '../consume/worker-registry.js'
import type { Identity } from '../identity.js'
import type { ServedConsumer } from '../store/served-log.js'
import { StreamedConsumer } from './streamed-consumer.js'

export class StreamedConsumers {
  readonly #registry: WorkerRegistry

  constructor(registry: WorkerRegistry) {
    this.#registry = registry
  }

  /**
   * Returns the instance of this name, if the caller can resume it: it still exists, belongs to the
   * caller, and was opened for the same topics. The caller must also still have the rights for
   * them.
   */
  find(instance: string, opening: Opening, caller: Identity): StreamedConsumer | undefined {
    const registered = this.#registry.find(instance, caller)
    if (registered === undefined || !isSameOpening(registered.opening, opening)) return undefined
    return registered.worker instanceof StreamedConsumer ? registered.worker : undefined
  }

  add(
    consumer: ServedConsumer,
    { topic, consumer: name, deadLetter, limit }: Opening,
    owner: Identity,
  ): StreamedConsumer {
    const registry = this.#registry
    const streamed = new StreamedConsumer(randomUUID(), consumer, registry.clock, registry)
    registry.add(streamed.instance, streamed, { topic, consumer: name, deadLetter, limit }, owner)
    return streamed
  }

  /** Ends an instance. Other instances get its deliveries. */
  async remove(consumer: StreamedConsumer): Promise<void> {
    await this.#registry.remove(consumer.instance, consumer)
  }

  /** Ends instances, because the server stops. */
  async close(which: 'detached' | 'all' = 'all'): Promise<void> {
    const ending = this.#registry.all
      .filter((worker) => worker instanceof StreamedConsumer)
      .filter(({ isDetached }) => isDetached || which === 'all')
    for (const consumer of ending) consumer.interrupt()
    await Promise.all(ending.map((consumer) => this.remove(consumer)))
  }
}
