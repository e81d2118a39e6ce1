/** Executes operators' commands to a cluster through one of its members. */
import { type Clock, GoetheError } from '@goethe/core'
import { pause } from '@goethe/core/internal/api'
import type { ClusterMember as Member } from '../cluster-member.js'
import { MajorityClock } from '../log/majority-clock.js'
import { type ClusterStatus, clusterStatus } from './cluster-report.js'

export interface ClusterOperationsOptions {
  /** Undefined while the member is being reopened. */
  member(): Member | undefined
  /** Returns the error that refers callers to the leader. */
  elsewhere(): GoetheError
  /** The smallest number of in-sync members that operators can require. Default: 1. */
  readonly fewestInSync?: number | undefined
  readonly clock: Clock
}

interface HandOverOptions {
  /** The next leader. Default: the in-sync member with the most entries. */
  readonly to?: string | undefined
  readonly waitMs?: number
}

/** How long an operation waits for the other members or the coordinator. */
const timeoutMs = 10_000
const pollMs = 50

export class ClusterOperations {
  readonly #options: ClusterOperationsOptions

  constructor(options: ClusterOperationsOptions) {
    this.#options = options
  }

  get state(): Member['status'] | undefined {
    return this.#options.member()?.status
  }

  get counters(): Member['counters'] | undefined {
    return this.#options.member()?.counters
  }

  status(): ClusterStatus {
    return clusterStatus(this.#member().status)
  }

  majorityClock(own: Clock): Pick<Clock, 'now'> {
    // The member's log already warns of a wrong clock.
    return new MajorityClock(
      own,
      () => this.state?.members.members ?? [],
      () => undefined,
    )
  }

  /** `epoch` is the leadership that the caller wants to end. It resolves once another member leads. */
  async handOver(epoch: number, { to, waitMs = timeoutMs }: HandOverOptions = {}): Promise<void> {
    const member = this.#member()
    const { replica } = member.status
    // The client repeats its request, or another member has taken over already.
    if (replica.epoch > epoch) return
    this.#assertLeads(member)
    if (to === replica.member) return
    if (replica.namedLeader !== undefined) {
      throw invalidArgument(
        `${replica.namedLeader} leads because cluster.leader names it: set cluster.leader to another ` +
          'member on all members, then run goethe cluster recover at that one',
      )
    }
    const problem = successionProblem(member.status, to)
    if (problem !== undefined) throw invalidArgument(problem)
    member.handOver(to)
    const after = (): Member['status']['replica'] => this.#member().status.replica
    // Either a later epoch has a leader, or this member has stopped the handover and leads on.
    const isOver = (): boolean => {
      const { epoch: next, leader, handsOver, role } = after()
      return next > epoch ? leader !== undefined : role === 'leader' && !handsOver
    }
    if (!(await this.#waitUntil(isOver, waitMs))) {
      throw notYet(
        `${replica.member} has given up the leadership, but no member has taken it over yet: see goethe cluster status`,
      )
    }
    const { epoch: next, leader } = after()
    if (next === epoch) {
      throw notYet(
        `${to ?? 'Another member'} could not take over in time, so ${replica.member} is still the leader: ` +
          'see goethe cluster status',
      )
    }
    if (to !== undefined && leader !== to) {
      throw notYet(`${leader} took over before ${to} and is the leader now: hand over again`)
    }
  }

  async removeMember(name: string): Promise<void> {
    const member = this.#member()
    this.#assertLeads(member)
    const { replica, members } = member.status
    if (name === replica.member) {
      throw invalidArgument(
        `${name} is the leader: run goethe cluster handover first, then remove it`,
      )
    }
    const known = new Set([...replica.inSync, ...members.members].map((one) => one.member))
    if (!known.has(name)) {
      throw invalidArgument(
        `There is no member ${name}; the members are ${[...known].sort().join(', ')}`,
      )
    }
    member.remove(name)
    const isIn = (stores: readonly { readonly member: string }[] = []): boolean =>
      stores.some((store) => store.member === name)
    const isOut = (): boolean => {
      const { inSync, removed } = this.#member().status.replica
      return isIn(removed) && !isIn(inSync)
    }
    if (await this.#waitUntil(isOut)) return
    const { inSync, minInSync } = this.#member().status.replica
    if (!isIn(inSync))
      throw notYet(`The cluster record does not show yet that ${name} was removed; retry later`)
    throw notYet(
      `${name} remains in sync until another member can replace it: ` +
        `${inSync.length} are in sync, and ${minInSync} are needed (goethe cluster min-in-sync)`,
    )
  }

  async addMember(name: string): Promise<void> {
    const member = this.#member()
    this.#assertLeads(member)
    member.admit(name)
    const isIn = (): boolean => {
      const { removed = [] } = this.#member().status.replica
      return removed.every((store) => store.member !== name)
    }
    if (await this.#waitUntil(isIn)) return
    throw notYet(`The cluster record still lists ${name} as removed; retry later`)
  }

  async setMinInSync(minInSync: number): Promise<void> {
    const member = this.#member()
    this.#assertLeads(member)
    const { fewestInSync = 1 } = this.#options
    if (!Number.isInteger(minInSync) || minInSync < 1) {
      throw invalidArgument(`At least 1 member must be in sync; got ${minInSync}`)
    }
    if (minInSync < fewestInSync) {
      throw invalidArgument(
        `With cluster.mode static, a majority of the members in cluster.peers must store each ` +
          `write: at least ${fewestInSync}; got ${minInSync}`,
      )
    }
    const inSync = (): number => this.#member().status.replica.inSync.length
    const tooFew = (): GoetheError =>
      invalidArgument(
        `The cluster could not accept writes: in sync ${inSync()} of ${minInSync} needed. Choose a lower number, or add members first`,
      )
    if (minInSync > inSync()) throw tooFew()
    member.setMinInSync(minInSync)
    const isSet = (): boolean => this.#member().status.replica.minInSync === minInSync
    if (await this.#waitUntil(isSet)) return
    if (minInSync > inSync()) throw tooFew()
    throw notYet(`The cluster record does not have the new number ${minInSync} yet; retry later`)
  }

  /** Makes this member the leader at the operator's request. It refuses while the member hears another leader. */
  async recover(): Promise<void> {
    const member = this.#member()
    const { role, epoch, leader, hearsLeader, problem, namedLeader, mayRecover } =
      member.status.replica
    if (namedLeader !== undefined && namedLeader !== member.status.replica.member) {
      throw invalidArgument(
        `cluster.leader is ${namedLeader} here: to make this member the leader, first set cluster.leader ` +
          'to it on all members',
      )
    }
    // A leader whose record was deleted may need this to continue.
    if (role === 'leader' && !mayRecover) {
      const why = problem === undefined ? '' : `. It has another problem: ${problem}`
      throw invalidArgument(`This member is the leader: there is nothing to recover${why}`)
    }
    if (role === 'halted')
      throw invalidArgument(`This member has stopped and cannot lead: ${problem}`)
    if (hearsLeader) throw invalidArgument(`${leader} is the leader: there is nothing to recover`)
    member.recover(timeoutMs)
    const leads = (): boolean => {
      const { replica } = this.#member().status
      return replica.role === 'leader' && replica.epoch > epoch
    }
    if (await this.#waitUntil(leads)) return
    const why = this.#member().status.replica.problem ?? 'the coordinator has not answered'
    throw notYet(`This member is not the leader yet: ${why}`)
  }

  #member(): Member {
    const member = this.#options.member()
    if (member !== undefined) return member
    throw new GoetheError('GOETHE_UNAVAILABLE', 'This member is reopening its log; retry later')
  }

  #assertLeads({ status }: Member): void {
    if (status.replica.role !== 'leader') throw this.#options.elsewhere()
  }

  /**
   * Checks the condition repeatedly. Resolves with true once it holds, or with false after
   * `waitMs`.
   */
  async #waitUntil(condition: () => boolean, waitMs = timeoutMs): Promise<boolean> {
    for (let waitedMs = 0; waitedMs < waitMs; waitedMs += pollMs) {
      if (condition()) return true
      await pause(this.#options.clock, pollMs)
    }
    return condition()
  }
}

/** Returns why this leader cannot hand over to a member, or to any; undefined if it can. */
function successionProblem(
  { replica, members }: Pick<Member['status'], 'members' | 'replica'>,
  to: string | undefined,
): string | undefined {
  const others = replica.inSync
    .map(({ member }) => member)
    .filter((name) => name !== replica.member)
  const shortOf = (name: string): string | undefined => members.get(name)?.report.shortOfRoom
  if (to === undefined) {
    if (others.length === 0) return 'No other member is in sync, so none can become the leader'
    if (others.some((name) => shortOf(name) === undefined)) return undefined
    return 'No other in-sync member has enough free disk space for writes: free disk space there first'
  }
  if (!others.includes(to)) {
    const who =
      others.length === 0 ? 'no other member is' : `these members can: ${others.join(', ')}`
    return `${to} is not in sync, so it cannot become the leader; ${who}`
  }
  if (members.get(to)?.report.isDamaged === true)
    return `${to} is damaged: wait until it has healed`
  const full = shortOf(to)
  return full === undefined ? undefined : `${to} would reject writes: ${full}`
}

/** The operation has begun and may still complete. The caller decides whether to ask again. */
function notYet(message: string): GoetheError {
  return new GoetheError('GOETHE_DEADLINE', message)
}

function invalidArgument(message: string): GoetheError {
  return new GoetheError('GOETHE_INVALID_ARGUMENT', message)
}
