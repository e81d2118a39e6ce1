/** Each client appends to a topic of its own, follows all topics, and is a worker of one ordered consumer. */
import assert from 'node:assert/strict'
import { EventEmitter, once } from 'node:events'
import type { EventLogApi, LogEvent } from '@goethe/core'

/** The appends that a client has in flight. They have no key and no condition, so only its producer keeps them single. */
const burst = 4

/** The writers wait for the workers beyond this backlog. */
const backlogMax = 60

const stallMs = 120_000

export class Load implements AsyncDisposable {
  readonly #clients: readonly EventLogApi[]
  /** These have each event as 'topic sequence payload'. */
  readonly #written: string[][]
  readonly #read: string[][]
  readonly #handled: string[] = []
  readonly #changes = new EventEmitter()
  readonly #writers: Promise<void>[]
  #acks = 0
  #isWriting = true
  #failure: unknown

  constructor(clients: readonly EventLogApi[]) {
    this.#clients = clients
    this.#written = clients.map(() => [])
    this.#read = clients.map(() => [])
    const fail = (error: unknown): void => {
      this.#failure ??= error
      this.#changes.emit('change')
    }
    this.#writers = clients.map((client, index) => this.#write(client, index).catch(fail))
    for (const [index, client] of clients.entries()) {
      this.#follow(client, index).catch(fail)
      this.#work(client).catch(fail)
    }
  }

  /** Resolves when each client has appended and read more, and the workers have handled more. */
  async progress(): Promise<void> {
    const lists = [...this.#written, ...this.#read, this.#handled]
    const goals = lists.map(({ length }) => length + 3 * burst)
    await this.#until(() => lists.every(({ length }, index) => length >= goals[index]!))
  }

  /** Resolves with the number of events. */
  async finishAndCheck(): Promise<number> {
    this.#isWriting = false
    await Promise.all(this.#writers)
    const written = this.#written.flat()
    const count = written.length
    await this.#until(
      () => this.#acks >= count && this.#read.every(({ length }) => length >= count),
    )
    const stored = (await this.#clients[0]!.read('*').toArray()).map(lineOf)
    assert.deepEqual(byTopic(stored), written)
    for (const read of this.#read) assert.deepEqual(read, stored)
    assert.deepEqual(byTopic(this.#handled), written)
    assert.equal((await this.#clients[0]!.cursors())[0]!.lag, 0)
    return count
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isWriting = false
    await Promise.all(this.#clients.map((client) => client.close()))
  }

  async #write(client: EventLogApi, index: number): Promise<void> {
    const written = this.#written[index]!
    const append = async (number: number): Promise<string> => {
      const { lastSequence } = await client.append(String(index), `event-${number}`)
      return `${index} ${lastSequence} event-${number}`
    }
    const backlog = (): number =>
      this.#written.reduce((sum, { length }) => sum + length, -this.#acks)
    while (this.#isWriting) {
      written.push(
        ...(await Promise.all(
          Array.from({ length: burst }, (_, at) => append(written.length + at)),
        )),
      )
      this.#changes.emit('change')
      await this.#until(() => backlog() < backlogMax)
    }
  }

  async #follow(client: EventLogApi, index: number): Promise<void> {
    for await (const event of client.read('*', { follow: true })) {
      this.#read[index]!.push(lineOf(event))
      this.#changes.emit('change')
    }
  }

  /** No delivery times out, so a worker must keep each one through every fault. */
  async #work(client: EventLogApi): Promise<void> {
    for await (const delivery of client.consumer('*', 'worker', {
      orderBy: 'topic',
      ackTimeoutMs: 3_600_000,
    })) {
      this.#handled.push(lineOf(delivery.event))
      await delivery.ack()
      this.#acks++
      this.#changes.emit('change')
    }
  }

  async #until(holds: () => boolean): Promise<void> {
    const signal = AbortSignal.timeout(stallMs)
    while (this.#failure === undefined && !holds()) await once(this.#changes, 'change', { signal })
    if (this.#failure !== undefined) throw this.#failure
  }
}

function lineOf(event: LogEvent): string {
  return `${event.topic} ${event.sequence} ${event.text()}`
}

/** Keeps the order within each topic. */
function byTopic(lines: readonly string[]): string[] {
  return lines.toSorted((one, other) => Number.parseInt(one) - Number.parseInt(other))
}
