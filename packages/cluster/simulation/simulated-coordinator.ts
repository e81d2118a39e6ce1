/**
 * The coordinator: one record with compare-and-set. Requests and answers may get lost, and a
 * request may arrive long after its sender has stopped waiting.
 */
import type { ChangeOutcome, VersionedRecord } from '../src/coordinator/coordinator.js'
import type { Input } from '../src/replica/input.js'
import type { ClusterRecord } from '../src/record.js'
import type { Random } from './random.js'
import type { Timeline } from './timeline.js'

type ReadResult = Extract<Input, { type: 'record-read' }>['result']

export interface CoordinatorFaults {
  lostRequests: number
  lostAnswers: number
  lateRequests: number
  /** Requests that the network delivers twice. The sender gets the second answer. */
  repeatedRequests: number
}

/** How an older record replaces the current one, until somebody changes it. */
interface OlderRecord {
  /** Whether this member can read and change the record meanwhile. */
  reaches(member: string): boolean
  /**
   * Whether the leader has taken the older record for its own, because it was about to write the
   * same.
   */
  isTaken(): boolean
}

export const calmCoordinator: CoordinatorFaults = {
  lostRequests: 0,
  lostAnswers: 0,
  lateRequests: 0,
  repeatedRequests: 0,
}

const timeoutMs = 1_000

export class SimulatedCoordinator {
  /** Names of members that cannot reach the coordinator. */
  readonly unreachable = new Set<string>()
  faults = calmCoordinator
  #found: VersionedRecord | undefined
  #deleted: ClusterRecord | undefined
  /** The record that somebody replaced with an older one. */
  #displaced: (OlderRecord & { readonly record: ClusterRecord }) | undefined
  #version = 0
  /** Every record that was ever stored. */
  readonly #stored: ClusterRecord[] = []
  #late = new Set<{ token: string | undefined; record: ClusterRecord }>()

  constructor(
    private readonly timeline: Timeline,
    private readonly random: Random,
    private readonly onChange: (record: ClusterRecord, before: ClusterRecord | undefined) => void,
  ) {}

  get record(): ClusterRecord | undefined {
    return this.#found?.record
  }

  /** The last record that members made, even if somebody has deleted or replaced it. */
  get lastRecord(): ClusterRecord | undefined {
    this.#settle()
    return this.#displaced?.record ?? this.record ?? this.#deleted
  }

  /** Whether somebody has replaced the last record with an older one. */
  get displaced(): boolean {
    return this.#displaced !== undefined
  }

  /** The records that the current leader has stored in this epoch. */
  get earlierRecords(): readonly ClusterRecord[] {
    const { record } = this
    return this.#stored.filter(
      ({ epoch, leader }) =>
        epoch === record?.epoch && leader?.incarnation === record.leader?.incarnation,
    )
  }

  /** Somebody replaces the record with an older one. */
  putBack(older: ClusterRecord, how: OlderRecord): void {
    this.#displaced = { record: this.record!, ...how }
    this.#put(older)
  }

  /** Somebody restores the newer record. */
  putRight(): void {
    const { record } = this.#displaced!
    this.#displaced = undefined
    this.#put(record)
  }

  /**
   * Somebody deletes the record, unless a new one is about to be created. This happens once per
   * simulation, because members may still have an operator's order from the last time.
   */
  delete(): void {
    if (this.#deleted !== undefined) return
    if ([...this.#late].some(({ token }) => token === undefined)) return
    this.#deleted = this.record
    this.#found = undefined
  }

  /** The current record, and those that requests under way may still store. */
  get possibleRecords(): readonly ClusterRecord[] {
    const late = [...this.#late].filter(({ token }) => token === this.#found?.token)
    const found = this.#found === undefined ? [] : [this.#found.record]
    const displaced = this.#displaced === undefined ? [] : [this.#displaced.record]
    return [...found, ...displaced, ...late.map(({ record }) => record)]
  }

  read(member: string, answer: (result: ReadResult) => void): void {
    const lost = this.#lost(member)
    let result: ReadResult = { type: 'failed', reason: 'no answer' }
    this.timeline.after(this.#lineMs(), () => {
      if (!lost && this.#reaches(member)) result = { type: 'read', found: this.#found }
    })
    const answered = !lost && !this.random.chance(this.faults.lostAnswers)
    if (answered) {
      this.timeline.after(this.#lineMs() + 20, () => {
        answer(result)
        this.#settle()
      })
    } else this.timeline.after(timeoutMs, () => answer({ type: 'failed', reason: 'no answer' }))
  }

  change(
    member: string,
    token: string | undefined,
    record: ClusterRecord,
    answer: (outcome: ChangeOutcome) => void,
  ): void {
    const request = { token, record }
    const lost = this.#lost(member)
    const late = !lost && this.random.chance(this.faults.lateRequests)
    const answered = !lost && !late && !this.random.chance(this.faults.lostAnswers)
    const repeated = !lost && this.random.chance(this.faults.repeatedRequests)
    const reachesMs = late ? this.random.between(timeoutMs / 2, timeoutMs * 6) : this.#lineMs()
    if (!lost) {
      this.#late.add(request)
      this.timeline.after(reachesMs, () => {
        const first = this.#change(request)
        const outcome = repeated ? this.#change(request) : first
        if (answered) this.timeline.after(this.#lineMs(), () => answer(outcome))
      })
    }
    if (!answered) {
      this.timeline.after(timeoutMs, () => answer({ outcome: 'unknown', cause: 'no answer' }))
    }
  }

  #change(request: { token: string | undefined; record: ClusterRecord }): ChangeOutcome {
    this.#late.delete(request)
    if (request.token !== this.#found?.token) return { outcome: 'refused' }
    const before = this.#displaced?.record ?? this.record
    this.#displaced = undefined
    const token = this.#put(request.record)
    this.onChange(request.record, before)
    return { outcome: 'changed', token }
  }

  #put(record: ClusterRecord): string {
    this.#version += 1
    const token = String(this.#version)
    this.#found = { record, token }
    this.#stored.push(record)
    return token
  }

  /** Once the leader has taken the older record for its own, that record counts. */
  #settle(): void {
    if (this.#displaced?.isTaken() === true) this.#displaced = undefined
  }

  #lost(member: string): boolean {
    const away = this.unreachable.has(member) || !this.#reaches(member)
    return away || this.random.chance(this.faults.lostRequests)
  }

  #reaches(member: string): boolean {
    return this.#displaced?.reaches(member) ?? true
  }

  #lineMs(): number {
    return this.random.between(1, 20)
  }
}
