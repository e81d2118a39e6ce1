/** Keeps the consumer instances whose programs are connected or may still come back. */
import { randomUUID } from 'node:crypto'
import type { Clock } from '@goethe/core'
import { type Opening, mayContinue } from '../consume/opening.js'
import { OutageWatch } from '../consume/outage-watch.js'
import type { RoleWatch } from '../consume/role-watch.js'
import type { Identity } from '../identity.js'
import type { ServedConsumer } from '../store/served-log.js'
import { StreamedConsumer } from './streamed-consumer.js'

export class StreamedConsumers {
  readonly #clock: Clock
  readonly #role: RoleWatch
  readonly #outages: OutageWatch
  readonly #consumers = new Map<
    string,
    { consumer: StreamedConsumer; owner: string; opening: Opening }
  >()

  constructor(clock: Clock, role: RoleWatch) {
    this.#role = role
    this.#outages = new OutageWatch(clock, () => role.refusal() !== undefined)
    this.#clock = clock
  }

  /**
   * Returns the instance of this name, if the caller can resume it: it still exists, belongs to the
   * caller, and was opened for the same topics. The caller must also still have the rights for
   * them.
   */
  find(instance: string, opening: Opening, caller: Identity): StreamedConsumer | undefined {
    const known = this.#consumers.get(instance)
    if (known?.owner !== caller.name || !isSame(known.opening, opening)) return undefined
    return mayContinue(opening, caller) ? known.consumer : undefined
  }

  add(
    consumer: ServedConsumer,
    { topic, consumer: name, deadLetter }: Opening,
    owner: Identity,
  ): StreamedConsumer {
    const streamed = new StreamedConsumer(randomUUID(), consumer, this.#clock, () =>
      this.#role.refusal(),
    )
    this.#outages.add(streamed)
    const opening = { topic, consumer: name, deadLetter }
    this.#consumers.set(streamed.instance, { consumer: streamed, owner: owner.name, opening })
    return streamed
  }

  /** Ends an instance. Other instances get its deliveries. */
  async remove(consumer: StreamedConsumer): Promise<void> {
    this.#consumers.delete(consumer.instance)
    this.#outages.delete(consumer)
    await consumer.close()
    if (this.#consumers.size === 0) this.#role.stop()
  }

  /** Ends instances, because the server stops. */
  async close(which: 'detached' | 'all' = 'all'): Promise<void> {
    const ending = [...this.#consumers.values()]
      .map(({ consumer }) => consumer)
      .filter(({ isDetached }) => isDetached || which === 'all')
    for (const consumer of ending) consumer.interrupt()
    await Promise.all(ending.map((consumer) => this.remove(consumer)))
  }
}

function isSame(one: Opening, other: Opening): boolean {
  return (
    one.topic === other.topic &&
    one.consumer === other.consumer &&
    one.deadLetter === other.deadLetter
  )
}
