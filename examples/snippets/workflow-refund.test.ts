// Runs the order that the guide prints against a bank that loses answers and forgets idempotency keys.
import { readFileSync } from 'node:fs'
import { compileFunction } from 'node:vm'
import { EventLog } from 'goethe/core'
import { manualClock } from 'goethe/testing'
import { type Workflow, workflows } from 'goethe/workflows'
import { MemoryLevel } from 'memory-level'
import { expect, test, vi } from 'vitest'

const guide = readFileSync(new URL('../../docs/2-build/workflows.md', import.meta.url), 'utf8')
const [, code] = /^const bank = .*?^}$(.*?)^const onFailure/ms.exec(guide)!
const define = compileFunction(`${code}; return { fulfil, release, refund }`, ['bank']) as (
  bank: Bank,
) => Record<'fulfil' | 'release' | 'refund', Workflow>

interface Payment {
  readonly isPaid: boolean
  readonly cents: number
}

interface Request {
  readonly key: string
  readonly reference?: string
}

/** The bank goes down at its first charge or refund. A late charge arrives only after the order has ended. */
type Trouble = 'lost answer to a charge' | 'lost answer to a refund' | 'late charge'

class Bank {
  readonly moves: number[] = []
  readonly byKey = new Map<string, Payment>()
  readonly #byReference = new Map<string | undefined, Payment>()
  #trouble: Trouble | undefined
  isDown = false
  inFlight: (() => Payment) | undefined

  constructor(trouble: Trouble) {
    this.#trouble = trouble
  }

  async find(reference: string): Promise<Payment | undefined> {
    this.#checkUp()
    return this.#byReference.get(reference)
  }

  async charge(cents: number, request: Request): Promise<Payment> {
    if (this.#trouble === 'late charge') this.inFlight = () => this.#book(cents, request)
    this.#checkUp('late charge')
    const payment = this.#book(cents, request)
    this.#checkUp('lost answer to a charge')
    return payment
  }

  async refund({ cents }: Payment, request: Request): Promise<Payment> {
    this.#checkUp()
    const payment = this.#book(-cents, request)
    this.#checkUp('lost answer to a refund')
    return payment
  }

  #book(cents: number, { key, reference }: Request): Payment {
    if (!this.byKey.has(key)) this.moves.push(cents)
    const payment = { isPaid: true, cents }
    this.byKey.set(key, payment)
    this.#byReference.set(reference, payment)
    return payment
  }

  #checkUp(possible?: Trouble): void {
    if (possible !== undefined && possible === this.#trouble) {
      this.isDown = true
      this.#trouble = undefined
    }
    if (this.isDown) throw new Error('Gateway timeout')
  }
}

// Each step has one attempt in an hour, so the charge gives up during an outage of 14 hours.
test.each<[Trouble, number]>([
  ['lost answer to a charge', 2],
  ['lost answer to a charge', 14],
  ['lost answer to a refund', 2],
  ['late charge', 14],
])(
  'a customer is charged and refunded once after a %s and an outage of %i hours',
  async (trouble, hours) => {
    using _warn = vi.spyOn(console, 'warn').mockReturnValue()
    const [bank, clock] = [new Bank(trouble), manualClock()]
    await using log = await EventLog.open(new MemoryLevel(), { clock })
    const flows = workflows(log, define(bank), { watch: ['theatre'], onFailure() {} })
    await using worker = await flows.work()
    await log.append('theatre', { type: 'Refused', tags: ['order:17'] })
    await flows.start('fulfil', 'fulfil-17', { order: 17, seat: '12A', cents: 4000 })
    await worker.idle()
    for (let hour = 1; hour <= hours; hour++) {
      expect(bank.isDown).toBe(true)
      bank.isDown = hour < hours
      bank.byKey.clear()
      clock.advance(3_600_000)
      await worker.idle()
    }
    bank.inFlight?.()
    expect(bank.moves).toEqual([4000, -4000])
    expect(await flows.describe('fulfil-17')).toMatchObject({ isUndone: true })
  },
)

test('each step of the refund has a timeout', async () => {
  const step = vi.fn<(...all: unknown[]) => Promise<object>>(async () => ({ isPaid: true }))
  await define(new Bank('late charge')).refund({ step } as never, { input: 4000, key: 'key' })
  expect(step.mock.calls.map((call) => call[2])).toEqual([
    { timeoutMs: 30_000 },
    { timeoutMs: 30_000 },
  ])
})
