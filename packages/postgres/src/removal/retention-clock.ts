/**
 * The time by which retention measures age, and the claim of a run, which is one pass of retention over the due topics. All
 * processes share both in one row; see retention.sql.
 *
 * A clock that jumps ahead must not remove young events. So at each tick of its timer, a process compares the database's
 * clock with the time that it has seen pass. Core's `RetentionTime` judges the difference, and this file loads and stores
 * its state.
 */
import { clockStepMsMax, elapsedMsOf } from '@goethe/core/internal/basics'
import type { StoredRetentionTime } from '@goethe/core/internal/format'
import { RetentionTime, isSameDay } from '@goethe/core/internal/removal'
import type { LogContext } from '../context.js'
import type { ClockReading, ClockState } from '../operations/removals.js'

/**
 * What starts a run. 'enforce' confirms the database's clock, and runs even if no run is due. A process that calls
 * 'appendDue' may be new, and then cannot tell how much time has passed. It confirms a clock that shows about the same time as its own.
 */
export type RunCause = 'timer' | 'appendDue' | 'enforce'

export interface RetentionRun {
  /** It stands still during the run. */
  readonly time: RetentionTime
  /** The last event when the run began. */
  readonly lastId: string
  /** No event is due, or kept only by a doubted clock, whose id plus the retention's age is above this. */
  readonly dueBy: bigint
  /** True if the run before, in any process, was on another day. */
  readonly beginsDay: boolean
  /** True if the run before was in another hour, or before an upgrade. */
  readonly isCheckDue: boolean
  /** True until a run has done this day's redaction of expired events. */
  readonly isExpiryDue: boolean
  /** False if the log has no dead letters, or version 7 of the schema, which gives them a retention. */
  readonly hasLetters: boolean
}

/** Timers are not exact. A run that is due a moment after a tick must not wait for the next one. */
const dueShare = 0.9

export const hourNs: bigint = 3600n * 1_000_000_000n

export class RetentionClock {
  readonly #context: LogContext
  readonly #elapsedMs: () => number
  /** The clock of this process, without its jumps. */
  readonly #ownTime: RetentionTime
  #tickedAtMs: number

  constructor(context: LogContext) {
    this.#context = context
    this.#elapsedMs = elapsedMsOf(context.clock)
    this.#tickedAtMs = this.#elapsedMs()
    const { clock } = context
    const retentionNow = (): bigint => clock.now()
    this.#ownTime = new RetentionTime({ clock, retentionNow, trustClock: false }, undefined)
  }

  /** The time from which trims and expiries count an age. Either clock may be ahead, so the earlier one counts. */
  async removalNow(): Promise<bigint> {
    const now = BigInt((await this.#context.database.ask('read_retention_clock')).now)
    const ownNow = this.#ownTime.now()
    return now < ownNow ? now : ownNow
  }

  /** The time of a run that would begin now. */
  async time(): Promise<RetentionTime> {
    const reading = await this.#context.database.ask('read_retention_clock')
    const time = this.#timeOf(reading)
    time.arrived(this.#arrivedId(reading))
    return time
  }

  /** Resolves to undefined if no run is due. */
  async claimRun(cause: RunCause): Promise<RetentionRun | undefined> {
    const isForced = cause === 'enforce'
    const { database, options, clock } = this.#context
    if (isForced) this.#ownTime.confirm()
    for (;;) {
      const askedAtMs = this.#elapsedMs()
      const reading = await database.ask('read_retention_clock')
      const { version, ranAt, expiredAt, now } = reading
      const time = this.#timeOf(reading)
      const clocksAgree = Math.abs(msBetween(clock.now(), BigInt(now))) <= clockStepMsMax
      if (isForced || (cause === 'appendDue' && clocksAgree)) time.confirm()
      if (isForced) time.forgetRestore()
      time.arrived(this.#arrivedId(reading))
      const sinceRunMs = ranAt === null ? Infinity : Math.abs(msBetween(BigInt(ranAt), BigInt(now)))
      const isDue = isForced || sinceRunMs >= options.retentionIntervalMs * dueShare
      const change = time.takeChange()
      // Programs may call `appendDue` often, and the row must not become a hot one.
      if (cause === 'appendDue' && !isDue) return undefined
      const isStored = await database.changeOnce('write_retention_clock', {
        version,
        tickedAt: now,
        ranAt: isDue ? now : undefined,
        state: change && stateOf(change),
        upgradedAt: reading.upgradedAt ?? now,
      })
      // If this tick has lost the race, the winner's tick has seen the same clock.
      // The row is stored only if its `version` is unchanged. A forced run tries again until it wins.
      if (isStored || !isForced) {
        this.#tickedAtMs = askedAtMs
        if (!isStored || !isDue) return undefined
        const stored = change ?? (reading.state === null ? undefined : storedOf(reading.state))
        const beginsDay = !isSameDay(BigInt(ranAt ?? reading.tickedAt ?? now), BigInt(now))
        const lastRun = BigInt(ranAt ?? 0)
        const isCheckDue =
          lastRun / hourNs !== BigInt(now) / hourNs ||
          lastRun < BigInt(reading.upgradedAt ?? now) ||
          reading.upgradedAt === null
        return {
          time,
          beginsDay,
          isCheckDue,
          isExpiryDue:
            expiredAt === null ||
            (expiredAt !== undefined && !isSameDay(BigInt(expiredAt), time.now())),
          hasLetters: reading.hasLetters === true,
          lastId: reading.lastId,
          dueBy: BigInt(now) + leadOfIds(stored),
        }
      }
    }
  }

  /**
   * The id up to which events had arrived at the time of a reading. A given clock tells that time before the statement runs,
   * and may have advanced before the last event came. That event must not count as one whose id was ahead.
   */
  #arrivedId(reading: ClockReading): bigint {
    const { givenClock } = this.#context.options
    const [lastId, now] = [BigInt(reading.lastId), BigInt(reading.now)]
    const isAheadOf = (time: bigint): boolean => msBetween(time, lastId) > clockStepMsMax
    return givenClock && isAheadOf(now) && !isAheadOf(givenClock.now()) ? now : lastId
  }

  /** Shows `RetentionTime` the clocks at the last tick of any process, and then moves them to this one. */
  #timeOf({ tickedAt, state, upgradedAt, now }: ClockReading): RetentionTime {
    const { clock } = this.#context
    let wall = BigInt(tickedAt ?? now)
    let passedMs = 0
    const time = new RetentionTime(
      {
        clock: { now: () => wall, elapsedMs: () => passedMs, setTimer: clock.setTimer },
        retentionNow: () => wall,
        trustClock: false,
      },
      state === null ? undefined : storedOf(state),
      BigInt(upgradedAt ?? now),
    )
    // This process can vouch only for the time since its own last tick, or since it opened the log.
    const ownMs = this.#elapsedMs() - this.#tickedAtMs
    const gapMs = msBetween(wall, BigInt(now))
    passedMs = gapMs < 0 ? 0 : Math.min(gapMs, ownMs)
    wall = BigInt(now)
    return time
  }
}

function msBetween(from: bigint, to: bigint): number {
  return Number(to - from) / 1e6
}

/** How far an id has been ahead of the arrival of its event, at most. */
function leadOfIds(stored: StoredRetentionTime | undefined): bigint {
  const leads = stored?.arrivals.map(({ id, time }) => id - time) ?? []
  return leads.reduce((most, lead) => (lead > most ? lead : most), 0n)
}

function stateOf({ aheadNs, since, arrivals, restore }: StoredRetentionTime): ClockState {
  return {
    aheadNs: String(aheadNs),
    since: String(since),
    arrivals: arrivals.map(({ id, time }) => [String(id), String(time)]),
    restore: restore && { lastId: String(restore.lastId), at: String(restore.at) },
  }
}

function storedOf({ aheadNs, since, arrivals, restore }: ClockState): StoredRetentionTime {
  return {
    aheadNs: BigInt(aheadNs),
    since: BigInt(since),
    arrivals: arrivals.map(([id, time]) => ({ id: BigInt(id), time: BigInt(time) })),
    restore: restore && { lastId: BigInt(restore.lastId), at: BigInt(restore.at) },
  }
}
