/**
 * The election in a cluster whose configuration names the leader. A majority of the members must *grant* (vote for) an
 * epoch, which is a numbered term of leadership, before that leader can begin it.
 */
import { GoetheError } from '@goethe/core'
import type { ClusterRecord, MemberStore } from '../record.js'
import type { JournalPosition } from '../replica/position.js'
import type { GrantAnswer } from './record-exchange.js'

interface ElectorateOptions {
  /** This member. */
  readonly self: MemberStore
  /** All members, including this one. */
  readonly members: readonly string[]
  /**
   * Asks another member for its grant. Rejects with the reason if that one does not answer in time.
   */
  ask(member: string, epoch: number): Promise<GrantAnswer>
  /** The last entry in this member's journal. */
  last(): JournalPosition
  /** Called when a member knows of an epoch that is at least as high as the requested one. */
  onEpoch(epoch: number): void
}

/** The smallest number of members that is more than half. */
export function majorityOf(members: number): number {
  return Math.floor(members / 2) + 1
}

export class Electorate {
  readonly #options: ElectorateOptions

  constructor(options: ElectorateOptions) {
    this.#options = options
  }

  /**
   * Resolves once a majority, including this member, has granted the record's epoch. Rejects with
   * GOETHE_UNAVAILABLE, which names the members that did not grant it, and their reasons.
   *
   * If an operator made this member lead, a granting member that has more of the journal prevents
   * that. A majority holds every acknowledged entry, so that member may have entries that are
   * missing here.
   */
  async approve({ epoch, recovery }: ClusterRecord): Promise<void> {
    const { self, members } = this.#options
    const others = members.filter((member) => member !== self.member)
    const needed = majorityOf(members.length) - 1
    // In a recovery, an operator has made this member lead. It waits for all members, as any may have more entries.
    const isRecovery = recovery?.epoch === epoch
    const answers: Named[] = []
    const isEnough = (): boolean => !isRecovery && grantsOf(answers).length >= needed
    await new Promise<void>((resolve) => {
      const asked = others.map(async (member) => {
        answers.push({ member, ...(await this.#ask(member, epoch)) })
        if (isEnough()) resolve()
      })
      if (isEnough()) resolve()
      void Promise.all(asked).then(() => resolve())
    })
    this.#assertMajority(answers, needed, epoch)
    if (isRecovery) this.#assertComplete(answers)
  }

  async #ask(member: string, epoch: number): Promise<Answer> {
    try {
      const answer = await this.#options.ask(member, epoch)
      if (answer.outcome === 'granted') return answer
      if (answer.epoch >= epoch) this.#options.onEpoch(answer.epoch)
      return answer
    } catch (error) {
      return { outcome: 'no-answer', reason: (error as Error).message }
    }
  }

  #assertMajority(answers: readonly Named[], needed: number, epoch: number): void {
    if (grantsOf(answers).length >= needed) return
    const why = answers.flatMap((answer) =>
      answer.outcome === 'granted' ? [] : [`${answer.member}: ${answer.reason}`],
    )
    throw new GoetheError(
      'GOETHE_UNAVAILABLE',
      `Epoch ${epoch} begins once ${needed} of the other ${this.#options.members.length - 1} members ` +
        `have granted it, and ${grantsOf(answers).length} did; ${why.join('; ')}`,
    )
  }

  #assertComplete(answers: readonly Named[]): void {
    const own = this.#options.last()
    const [more] = grantsOf(answers).filter(({ last }) => isBehind(own, last))
    if (more === undefined) return
    const { member, last } = more
    throw new GoetheError(
      'GOETHE_UNAVAILABLE',
      `${member} has entry ${last.lsn} of epoch ${last.epoch}, and this member ends with entry ` +
        `${own.lsn} of epoch ${own.epoch}: name ${member} as leader instead`,
    )
  }
}

type Answer = GrantAnswer | { readonly outcome: 'no-answer'; readonly reason: string }
type Named = Answer & { readonly member: string }

function grantsOf(answers: readonly Named[]) {
  return answers.filter((answer) => answer.outcome === 'granted')
}

/**
 * Compares the last epochs first: the longer journal may only have more entries that were never
 * committed.
 */
function isBehind(own: JournalPosition, other: JournalPosition): boolean {
  if (own.epoch !== other.epoch) return own.epoch < other.epoch
  return own.lsn < other.lsn
}
