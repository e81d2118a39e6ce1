/**
 * Sends the actions on deliveries in batches, with one request for each kind. A batch has the actions
 * of one turn, or those that came while a request was in flight.
 */
import { GoetheError } from '@goethe/core'
import { settlementError } from '../../consume/delivery-shell.js'
import type { Requests } from '../requests.js'
import type { DeliveryAction, WebDelivery } from './web-delivery.js'

/** The server reads at most 64 KiB, and a token has some 50 bytes. */
export const tokensMax = 1000

interface QueuedAction {
  readonly delivery: WebDelivery
  readonly action: DeliveryAction
  resolve(): void
  reject(error: unknown): void
}

export class ActionSender {
  readonly #requests: Requests
  #waiting: QueuedAction[] = []
  #sending: Promise<void> | undefined

  constructor(requests: Requests) {
    this.#requests = requests
  }

  /** Resolves once the server has stored it. */
  add(delivery: WebDelivery, action: DeliveryAction): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#waiting.push({ delivery, action, resolve, reject })
      this.#sending ??= this.#sendAll()
    })
  }

  /** Resolves when the server has answered all actions. */
  async idle(): Promise<void> {
    await this.#sending
  }

  async #sendAll(): Promise<void> {
    // The program may add more in this turn.
    await Promise.resolve()
    while (this.#waiting.length > 0) {
      const groups = groupsOf(this.#waiting)
      this.#waiting = []
      await Promise.all(groups.map((group) => this.#send(group)))
    }
    this.#sending = undefined
  }

  async #send(group: readonly QueuedAction[]): Promise<void> {
    const { action, ...more } = group[0]!.action
    const body = JSON.stringify({ tokens: group.map(({ delivery }) => delivery.token), ...more })
    try {
      const request = { method: 'POST', path: `/deliveries/${action}`, body } as const
      const { expired } = await this.#requests.call<{ expired: string[] }>(request)
      const ended = new Set(expired)
      for (const { delivery, resolve, reject } of group) {
        if (!ended.has(delivery.token)) resolve()
        else reject(endOf(delivery, expiredError()))
      }
    } catch (failure) {
      const error = failure instanceof GoetheError ? settlementError(failure) : failure
      for (const { delivery, reject } of group) {
        reject(error instanceof GoetheError ? endOf(delivery, error) : error)
      }
    }
  }
}

/** What may go in one request. */
function groupsOf(all: readonly QueuedAction[]): QueuedAction[][] {
  const groups = new Map<string, QueuedAction[]>()
  const full: QueuedAction[][] = []
  for (const queued of all) {
    const kind = JSON.stringify(queued.action)
    const group = groups.get(kind) ?? []
    group.push(queued)
    groups.set(kind, group)
    if (group.length < tokensMax) continue
    full.push(group)
    groups.delete(kind)
  }
  return [...full, ...groups.values()]
}

function endOf(delivery: WebDelivery, error: GoetheError): GoetheError {
  delivery.fail(error)
  return error
}

function expiredError(): GoetheError {
  return new GoetheError(
    'GOETHE_DELIVERY_EXPIRED',
    'The delivery has ended: it was returned, it timed out, or its consumer was closed',
  )
}
