/**
 * Answers the requests of HTTP workers from the database, so that each request may reach another server.
 *
 * A *take* is a request for events. A *step* is one call to the database, which stores a worker's acks and other
 * actions, and leases events for its `demand`: `wanted` events to start now, and `ahead` more to prefetch. A worker
 * without a name is shared by all programs that ask with the same options. A named worker belongs to one program, which
 * may number its takes. The step passes that number as `turn` in its `claim`, so that a delayed request gets no events
 * after a later one has come.
 */
import { createHash, randomUUID } from 'node:crypto'
import { type Clock, isGoetheError } from '@goethe/core'
import { onAbort } from '@goethe/core/internal/api'
import { abortedError } from '@goethe/core/internal/basics'
import type { RemoteDelivery, RemoteWorker, RemoteWorkers, Step } from '@goethe/postgres/served'
import { actOnTokens } from '../consume/delivery-tokens.js'
import type { Identity } from '../identity.js'
import type {
  DeliveryAction,
  PolledWorker,
  PolledWorkers,
  Take,
  TakenEvents,
} from '../served-workers.js'
import { isOwnedBy, isStreamed, remoteAction } from './stored-workers.js'
import { WaitingWorkers } from './waiting-workers.js'

const noDemand = { wanted: 0, ahead: 0 }

export class StoredPolledWorkers implements PolledWorkers {
  readonly #workers: RemoteWorkers
  readonly #clock: Clock
  readonly #waiting = new WaitingWorkers()

  constructor(workers: RemoteWorkers, clock: Clock) {
    this.#workers = workers
    this.#clock = clock
  }

  async take(polled: PolledWorker, take: Take): Promise<TakenEvents> {
    polled.check()
    const ended = take.beginWait()
    if (ended.aborted) throw abortedError(ended)
    const waiting = new AbortController()
    const stop = (): void => waiting.abort()
    const cancels = [
      this.#waiting.add(instanceOf(polled)),
      this.#clock.setTimer(stop, take.waitMs),
      onAbort(ended, stop),
    ]
    try {
      const taken = await this.#take(polled, take, waiting.signal)
      if (!ended.aborted) return taken
      taken.giveBack?.()
      throw abortedError(ended)
    } finally {
      for (const cancel of cancels) cancel()
    }
  }

  /** No restart loses a lease, so the leases alone keep an order and a limit. */
  attend(polled: PolledWorker): void {
    polled.check()
  }

  async cancel(polled: PolledWorker, turn: number, received: string): Promise<void> {
    polled.check()
    const worker = await this.#open(polled, turn, AbortSignal.abort())
    await worker?.step({ demand: noDemand, claim: { turn, received: numberIn(received, worker) } })
  }

  act(caller: Identity, tokens: readonly string[], action: DeliveryAction): Promise<string[]> {
    return actOnTokens(tokens, async (id, numbers) => {
      const worker = await this.#workers.find(id)
      if (worker === undefined || isStreamed(worker) || !isOwnedBy(worker, caller)) return numbers
      try {
        return (await worker.step(stepOf(numbers, action))).expired
      } catch (error) {
        if (isSharedAndFenced(worker, error)) return numbers
        throw error
      }
    })
  }

  async leave(
    caller: Identity,
    name: string,
    begun: readonly string[],
    received: string | undefined,
  ): Promise<void> {
    await this.act(caller, begun, { action: 'check' }).catch((error: unknown) => {
      if (!isGoetheError(error, 'GOETHE_FENCED')) throw error
    })
    for (const worker of await this.#workers.dismiss(hashOf(caller.name, name)))
      await worker.leave(numberIn(received, worker) ?? Infinity)
  }

  async #take(polled: PolledWorker, take: Take, signal: AbortSignal): Promise<TakenEvents> {
    const warnings: string[] = []
    const worker = await this.#open(polled, take.number, signal, warnings, take.prefetches)
    if (worker === undefined) return { deliveries: [], warnings }
    const { max, number: turn } = take
    // A client that numbers its takes abandons the open one when it closes, and only this take has the warnings from
    // the opening of the worker. So it must not wait for events.
    const mustAnswerNow = turn !== undefined && warnings.length > 0
    const isShared = polled.name === undefined
    // By default, the program of a named worker waits for the first event, and prefetches the others.
    const wanted = isShared || take.startsAll ? max : 1
    // A plain worker numbers no takes, and asks for as many events as it can start.
    const mayPrefetch = take.prefetches === true && worker.stored.definition.tellsBegun === true
    const demand = {
      wanted,
      ahead: max - wanted,
      asksOnce: turn === undefined,
      beginsOne: mayPrefetch && !take.startsAll,
    }
    const received = numberIn(take.received, worker)
    const claim = isShared || (turn ?? received) === undefined ? undefined : { turn, received }
    let outcome = await worker.step({ demand, claim }).catch((error: unknown) => {
      if (!isSharedAndFenced(worker, error)) throw error
    })
    // The shared worker is fenced: a reader has taken the cursor since the last request, which may be long ago. This
    // request begins a new worker.
    if (outcome === undefined) return this.#take(polled, take, signal)
    // `isHolder` turns false when the worker leaves or a later take claims it. `rest` waits until a step may find
    // events.
    while (outcome.isHolder && outcome.deliveries.length === 0) {
      if (!mustAnswerNow) await worker.rest(demand, signal)
      if (mustAnswerNow || signal.aborted) {
        // Nobody waits any more, so the limit must keep no slot for this worker.
        if (polled.options.limit) await worker.step({ demand: noDemand })
        break
      }
      outcome = await worker.step({ demand })
    }
    return { warnings, mayPrefetch, ...answerOf(worker, outcome.deliveries) }
  }

  #open(
    polled: PolledWorker,
    turn: number | undefined,
    signal: AbortSignal,
    warnings: string[] = [],
    prefetches = false,
  ): Promise<RemoteWorker | undefined> {
    const { caller, topic, consumer, name, options } = polled
    const names = {
      id: randomUUID(),
      instance: instanceOf(polled),
      program: name === undefined ? undefined : hashOf(caller.name, name),
      reusesName: turn === undefined || undefined,
    }
    const onWarning = (message: string): void => {
      options.onWarning?.(message)
      warnings.push(message)
    }
    const definition = {
      owner: caller.name,
      topic,
      consumer,
      name,
      tellsBegun: (prefetches && name !== undefined) || undefined,
      options: { ...options, onWarning },
    }
    return this.#workers.open(names, definition, signal)
  }
}

function instanceOf({ caller, topic, consumer, key, name }: PolledWorker): string {
  return hashOf(caller.name, topic, consumer, key, name)
}

function answerOf(
  worker: RemoteWorker,
  deliveries: readonly RemoteDelivery[],
): Omit<TakenEvents, 'warnings'> {
  const numbers = deliveries.map(({ number }) => number)
  return {
    deliveries: deliveries.map(({ number, attempt, event, isBegun, mayBeginEarly }) => ({
      token: `${worker.stored.id}.${number}`,
      attempt,
      event,
      mustExtend: !isBegun && !mayBeginEarly,
    })),
    giveBack() {
      // If this fails, the deliveries time out.
      if (numbers.length > 0)
        worker.step(stepOf(numbers, { action: 'release' })).catch(() => undefined)
    },
  }
}

function stepOf(numbers: readonly number[], given: DeliveryAction): Step {
  const action = remoteAction(given)
  return { actions: new Map(numbers.map((number) => [number, action])) }
}

/** The token of an earlier worker says that nothing of this one has arrived. */
function numberIn(token: string | undefined, { stored }: RemoteWorker): number | undefined {
  if (token === undefined) return undefined
  const [, id, number] = /^(.*)\.(\d{1,15})$/.exec(token) ?? []
  return id === stored.id ? Number(number) : 0
}

function isSharedAndFenced({ stored }: RemoteWorker, error: unknown): boolean {
  return stored.definition.name === undefined && isGoetheError(error, 'GOETHE_FENCED')
}

/** PostgreSQL refuses some characters, and long keys. */
function hashOf(...texts: (string | undefined)[]): string {
  return createHash('sha256').update(JSON.stringify(texts)).digest('base64url')
}
