/** The world outside the log. No crash or restore makes it forget what it has paid. */
import type { Findings } from './findings.js'

export class Bank {
  readonly #findings: Findings
  readonly #restartsChildren: boolean
  readonly #itemsByKey = new Map<string, string>()
  readonly #payments = new Map<string, { key: string; runId: string }>()
  readonly #refunded = new Set<string>()
  readonly #cleanedUp = new Set<string>()

  constructor(findings: Findings, restartsChildren: boolean) {
    this.#findings = findings
    this.#restartsChildren = restartsChildren
  }

  /** Pays unless it knows the key. Its receipt is the item that was paid with this key. */
  pay(key: string, item: string, runId: string): string {
    const known = this.#itemsByKey.get(key)
    if (known === undefined) {
      const earlier = this.#payments.get(item)
      if (earlier && !this.mayRepeat(earlier.runId, runId)) {
        const kind = earlier.runId === runId ? 'doubled' : 'doubled by a new child'
        this.#findings.add(kind, `${item} was paid with the keys ${earlier.key} and ${key}`)
      }
      this.#itemsByKey.set(key, item)
      this.#payments.set(item, { key, runId })
    } else if (known !== item) {
      this.#findings.add('misdirected', `${item} came with the key ${key} of ${known}`)
    }
    return known ?? item
  }

  hasPaid(item: string): boolean {
    return this.#payments.has(item)
  }

  /** A refund that comes before its charge finds nothing to take back. */
  refund(item: string): void {
    if (this.hasPaid(item)) this.#refunded.add(item)
  }

  /** The id of the run that has charged this item, unless the money is back. */
  debtorOf(item: string): string | undefined {
    return this.#refunded.has(item) ? undefined : this.#payments.get(item)?.runId
  }

  noteCleanUp(runId: string): void {
    if (this.#restartsChildren) this.#cleanedUp.add(runId)
  }

  /** Under an earlier release, a cancelled child that has cleaned up starts anew, and so do its own children. */
  mayRepeat(earlierRunId: string, runId: string): boolean {
    const isWithin = (id: string, ancestor: string): boolean =>
      ['/', '@'].some((joint) => (id + joint).startsWith(ancestor + joint))
    return [...this.#cleanedUp].some((id) => isWithin(earlierRunId, id) && !isWithin(runId, id))
  }
}
