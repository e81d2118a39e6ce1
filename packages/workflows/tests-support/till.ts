/** A bank for tests of undos, with a list of what it has charged and refunded. */
import type { Run, Step, StepOptions, UndoInput } from '../src/index.js'
import { fail } from './set-up.js'

export class Till {
  /** '+a' is the charge of the item 'a', and '-a' its refund. */
  readonly moves: string[] = []
  /** The items whose refunds fail. */
  readonly refused = new Set<string>()
  readonly #itemsByKey = new Map<string, string>()

  /** It finds the charge by its key. */
  readonly refund = (run: Run, { key }: UndoInput): Promise<unknown> => {
    const item = this.#itemsByKey.get(key) ?? 'nothing'
    const work = (): number =>
      this.refused.has(item) ? fail('Refused') : this.moves.push(`-${item}`)
    return run.step('refund', work, { maxAttempts: 1 })
  }

  /** The undo of an operation whose result is the key of a charge. */
  readonly refundResult = (run: Run, undone: UndoInput): Promise<unknown> =>
    this.refund(run, { ...undone, key: String(undone.result) })

  get undos(): Pick<Till, 'refund' | 'refundResult'> {
    return { refund: this.refund, refundResult: this.refundResult }
  }

  charge(item: string, { key }: Step): string {
    if (!this.#itemsByKey.has(key)) this.moves.push(`+${item}`)
    this.#itemsByKey.set(key, item)
    return key
  }

  pay(run: Run, item: string, options?: StepOptions): Promise<string> {
    return run.step(item, (step) => this.charge(item, step), { undo: this.refund, ...options })
  }

  payWithoutUndo(run: Run, item: string): Promise<string> {
    return run.step(item, (step) => this.charge(item, step))
  }

  /** The bank charges, but its answer gets lost. */
  payInVain(run: Run, item: string, maxAttempts = 1): Promise<unknown> {
    const work = (step: Step): unknown => this.charge(item, step) && fail('No answer')
    return run.step(item, work, { undo: this.refund, maxAttempts })
  }
}
