/**
 * Knows when the members have last confirmed that this one leads. A leader that is cut off from them may have a
 * successor. So it can speak only for the writes that were acknowledged before that moment.
 */
import type { GoetheError } from '@goethe/core'
import type { LeaderJournal } from '@goethe/core/internal/level'
import type { Bucket, Moment } from '../objects/bucket.js'
import { bucketError } from '../objects/bucket-error.js'

/** How often the leader asks the members. That costs no request to the bucket. */
const askMs = 500
/** An older confirmation counts as lag. */
const freshMsMax = 2000

export class ConfirmedLead {
  /** Set from a refusal until the next confirmation. */
  error: GoetheError | undefined
  /** Called when the members begin to refuse. */
  onError: (error: GoetheError) => void = () => undefined
  readonly #journal: Pick<LeaderJournal, 'leads'>
  readonly #time: Pick<Bucket, 'clock' | 'moment' | 'ageMs'>
  readonly #begunAt: Moment
  #confirmedAt: Moment | undefined
  #cancelNext: (() => void) | undefined
  #isStopped = false

  /** Asks at intervals until `stop`. */
  constructor(
    journal: Pick<LeaderJournal, 'leads'>,
    time: Pick<Bucket, 'clock' | 'moment' | 'ageMs'>,
  ) {
    this.#journal = journal
    this.#time = time
    this.#begunAt = time.moment()
    void this.#askAndRepeat()
  }

  /** The time since the last confirmation. Infinity before the first. */
  get ageMs(): number {
    return this.#confirmedAt === undefined ? Infinity : this.#time.ageMs(this.#confirmedAt)
  }

  /** For how long a successor may have acknowledged writes. 0 while the confirmations arrive in time. */
  get doubtMs(): number {
    const ageMs = this.#time.ageMs(this.#confirmedAt ?? this.#begunAt)
    return ageMs > freshMsMax ? ageMs : 0
  }

  /** Resolves when the store has all writes that the cluster has acknowledged before the call. */
  async confirm(): Promise<void> {
    const askedAt = this.#time.moment()
    if (!(await this.#journal.leads())) throw unconfirmed()
    this.#confirmedAt = askedAt
    this.error = undefined
  }

  stop(): void {
    this.#isStopped = true
    this.#cancelNext?.()
  }

  async #askAndRepeat(): Promise<void> {
    await this.confirm().catch((error: GoetheError) => {
      // A leader that hands over gets a refusal at once, which is no fault.
      if (this.#isStopped || this.doubtMs === 0 || this.error !== undefined) return
      this.onError((this.error = error))
    })
    if (this.#isStopped) return
    const again = (): void => void this.#askAndRepeat()
    this.#cancelNext = this.#time.clock.setTimer(again, askMs, 'background')
  }
}

function unconfirmed(): GoetheError {
  return bucketError(
    'GOETHE_UNAVAILABLE',
    'The other members do not confirm that this one still leads. Another leader may have writes that the bucket ' +
      'lacks: ask another member',
  )
}
