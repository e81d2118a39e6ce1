/** The workflows that the kills interrupt. An order uses each kind of operation, and a trip fails and is refunded. */
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import type { BasicLogApi } from '@goethe/core'
import { type Run, type RunStatus, type Step, type UndoInput, workflows } from '@goethe/workflows'

/** Orders draw their numbers from a few counters, so their decisions compete. */
export const counters = 4

/** The steps of an order, its trip and their children that report to `onStep`. */
export const drawsOfOrder = 8

export type Orders = ReturnType<typeof orders>

export const tagOf = (order: number): string => `order:${order}`
export const tripTagOf = (order: number): string => `trip:${order}`

export function orders(log: BasicLogApi, onStep: () => void = () => undefined) {
  /** Each call has another result. So a step that is stored twice, or is repeated after its record, shows. */
  async function draw(): Promise<string> {
    onStep()
    await sleep(Math.random() * 100)
    return randomUUID()
  }

  function drawAtSecondAttempt({ attempt }: Step): Promise<string> {
    if (attempt === 1) throw new Error('The first attempt always fails')
    return draw()
  }

  async function pack(run: Run, order: number): Promise<string> {
    const parcel = await run.step('parcel', draw)
    await run.append('packed', 'ledger', { type: 'Packed', tags: [tagOf(order)], data: parcel })
    return parcel
  }

  async function fulfil(run: Run, order: number) {
    const tags = [tagOf(order)]
    const token = await run.step('token', draw)
    await run.append('opened', 'ledger', { type: 'Opened', tags, data: token })
    const [parcel, label] = await Promise.all([
      run.child('pack', pack, order),
      run.step('label', drawAtSecondAttempt, { retryDelayMs: 50 }),
      run.sleep('rest', 200),
    ])
    const counter = `counter:${order % counters}`
    const count = {
      match: { tags: [counter] },
      initial: () => 0,
      evolve: (last: number) => last + 1,
    }
    await run.decide('number', 'ledger', count, (last) => ({
      type: 'Numbered',
      tags: [...tags, counter],
      data: last + 1,
    }))
    const { data: payment } = await run.waitFor('paid', { types: ['Paid'], tags })
    const result = { token, parcel, label, payment }
    await run.append('closed', 'ledger', { type: 'Closed', tags, data: result })
    return result
  }

  async function refund(run: Run, { input: order, result }: UndoInput<number>): Promise<void> {
    await run.step('refund', draw)
    await run.append('refunded', 'ledger', {
      type: 'Refunded',
      tags: [tripTagOf(order)],
      data: result ?? 'nothing',
    })
  }

  /** It fails at its third charge, and so must refund all three. */
  async function trip(run: Run, order: number): Promise<void> {
    const undo = [refund, order] as const
    const flight = await run.step('flight', draw, { undo })
    const hotel = await run.step('hotel', draw, { undo })
    await run.append('booked', 'ledger', {
      type: 'Booked',
      tags: [tripTagOf(order)],
      data: [flight, hotel],
    })
    await run.step('car', () => Promise.reject(new Error('No car')), { maxAttempts: 1, undo })
  }

  // A failover ends deliveries, so errors are no failure. But they may explain a stuck run.
  const reported = new Set<string>()
  function onError(error: unknown): void {
    if (!reported.has(String(error))) console.error(`A worker reports: ${String(error)}`)
    reported.add(String(error))
  }

  function onFailure({ error, isUndone }: RunStatus): void {
    if (!isUndone) onError(error?.message)
  }

  return workflows(log, { fulfil, pack, trip, refund }, { watch: ['payments'], onError, onFailure })
}
