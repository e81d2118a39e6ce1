/**
 * Confirms that this member is still the leader, for linearizable reads here and at followers. This is Raft's
 * ReadIndex: each read raises a number that heartbeats carry, the *question*, and followers repeat the latest one.
 *
 * A later leader would be a member of the in-sync set that has promised not to answer this one any more. So when the
 * whole set has answered a question, there was no later leader when it was asked, and no entry was committed beyond the
 * leader's commit lsn (entry number) of that moment.
 */
import type { Context } from './context.js'
import type { Refusal } from './effect.js'
import type { FromLeader, Sender } from './messages.js'
import type { ReplicaTimes } from './options.js'

/**
 * Who asks: a reader here, by the number of its confirmation, or a follower, by that of its
 * request.
 */
export type Asker =
  | { readonly confirmation: number }
  | { readonly to: Sender; readonly request: number }

interface Waiting {
  readonly number: number
  readonly asker: Asker
  readonly lsn: number
  readonly askedMs: number
}

export class Confirmations {
  #latest = 0
  #waiting: Waiting[] = []
  /** Reads here whose lsn is confirmed, and that wait until this member has applied it. */
  #applying: { readonly confirmation: number; readonly lsn: number }[] = []

  constructor(
    private readonly context: Context,
    private readonly send: (to: Sender, body: FromLeader) => void,
  ) {}

  /** The number of the latest question. Heartbeats carry it. */
  get latest(): number {
    return this.#latest
  }

  ask(asker: Asker): void {
    this.#latest += 1
    const { applier, nowMs } = this.context
    const lsn = applier.commitLsn
    this.#waiting.push({ number: this.#latest, asker, lsn, askedMs: nowMs })
  }

  /** Every needed member has answered the questions up to `number`. */
  answered(number: number): void {
    while (this.#waiting.length > 0 && this.#waiting[0]!.number <= number) {
      const { asker, lsn } = this.#waiting.shift()!
      if ('to' in asker) this.send(asker.to, { type: 'confirmed', request: asker.request, lsn })
      else this.#applying.push({ confirmation: asker.confirmation, lsn })
    }
    this.applied()
  }

  /** The store has applied more entries. */
  applied(): void {
    const { applier, options, emit } = this.context
    while (this.#applying.length > 0) {
      const { confirmation, lsn } = this.#applying[0]!
      // The rule is `appliedLsn >= lsn`.
      if (!options.rules.isReadable(applier.appliedLsn, lsn)) return
      this.#applying.shift()
      emit({ type: 'confirmed', confirmation })
    }
  }

  /**
   * Refuses questions that have waited longer than the leader takes to remove a silent member from
   * the in-sync set. Their readers may find another leader. Without this limit, a leader that is
   * cut off would let them wait forever.
   */
  expire(reason: string): void {
    const { nowMs, options } = this.context
    const sinceMs = nowMs - confirmationMsMax(options.times)
    const fresh = this.#waiting.findIndex(({ askedMs }) => askedMs > sinceMs)
    const late = this.#waiting.splice(0, fresh === -1 ? this.#waiting.length : fresh)
    this.#refuse(
      late.map(({ asker }) => asker),
      { code: 'UNAVAILABLE', reason },
    )
  }

  end(): void {
    const all = [...this.#applying, ...this.#waiting.map(({ asker }) => asker)]
    this.#waiting = []
    this.#applying = []
    this.#refuse(all, { code: 'NOT_LEADER' })
  }

  /**
   * Refuses readers here only: followers repeat their questions and limit the wait of their
   * readers.
   */
  #refuse(askers: readonly Asker[], refusal: Refusal): void {
    for (const asker of askers) {
      if ('to' in asker) continue
      const { confirmation } = asker
      this.context.emit({ type: 'unconfirmed', confirmation, refusal })
    }
  }
}

/**
 * How long a linearizable read may wait. The leader removes a silent member in less time than this.
 */
export function confirmationMsMax({
  replicaTimeoutMs,
}: Pick<ReplicaTimes, 'replicaTimeoutMs'>): number {
  return 2 * replicaTimeoutMs
}
