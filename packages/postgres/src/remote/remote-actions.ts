/** Turns what a remote program does with its deliveries into the actions of `remote_settlements` in remote-steps.sql. */
import { LogEvent } from '@goethe/core/internal/api'
import type { SettlingAction } from '@goethe/core/internal/consumer'
import { isRedacted } from '@goethe/core/internal/format'
import type { ConsumerContext } from '../consumer/consumer-context.js'
import { type Settlement, rowOfSettlement, settlementOf, withRedacted } from '../consumer/leases.js'
import type { ActionRow, Held } from '../operations/remote.js'

/** A check says that the program has begun an event. A release gives back one that it has not begun. */
export type RemoteAction = SettlingAction | { readonly action: 'check' | 'extend' | 'release' }

type Nack = Extract<SettlingAction, { action: 'nack' }>

/** The actions of one step. */
export class RemoteActions {
  readonly rows: Record<number, ActionRow> = {}
  readonly burials: Map<number, Settlement> = new Map()
  readonly #context: ConsumerContext

  constructor(context: ConsumerContext) {
    this.#context = context
  }

  /** A nack counts as a release until `fail` replaces it, so that the step tells how a delivery without a lease has ended. */
  add(number: number, given: RemoteAction): void {
    const { action } = given
    if (action === 'ack' || action === 'check') this.rows[number] = { action }
    else if (action === 'extend')
      this.rows[number] = { action, delay_ms: this.#context.settings.ackTimeoutMs }
    else if (action === 'postpone')
      this.rows[number] = { action: 'return', delay_ms: given.delayMs }
    else this.rows[number] = { action: 'return', isLost: true }
  }

  /** Gives back a prefetched event that a lost program may have begun. The error makes a suspect of it; see `settle_all`. */
  doubt({ number }: Held, error: string): void {
    this.rows[number] = {
      action: 'return',
      isLost: true,
      delay_ms: 0,
      error: JSON.stringify(error),
    }
  }

  /** Adds a retry or a dead letter. With `isLost`, the program has not asked for it. */
  async fail(held: Held, nack: Partial<Nack>, isLost?: true): Promise<void> {
    const settlement = await this.#settlementOf(held, { ...nack, action: 'nack' } as Nack)
    this.rows[held.number] = { isLost, ...rowOfSettlement(this.#context, settlement) }
    if (settlement.action === 'bury') this.burials.set(held.number, settlement)
  }

  async #settlementOf(held: Held, nack: Nack): Promise<Settlement> {
    const { id, sequence, topic, overdueMs = 0 } = held
    // A retry needs only the position of the event.
    const stored = new LogEvent(BigInt(id), sequence, topic, new Uint8Array(), undefined)
    const lease = { stored, lastError: undefined, askedAtMs: 0, ...held }
    const settlement = settlementOf(this.#context, lease, nack)
    if (settlement.action !== 'bury')
      return { ...settlement, delayMs: Math.max(settlement.delayMs! - overdueMs, 0) }
    const event = await this.#context.readers.find(topic, stored.id)
    // A trim has left nothing to copy.
    if (event === undefined) return { lease, action: 'ack', attempts: held.attempt }
    // The default topic of a replayed dead letter depends on its origin.
    const burial = settlementOf(this.#context, { ...lease, stored: event }, nack)
    return isRedacted(event.attributes) ? withRedacted(burial, event) : burial
  }
}
