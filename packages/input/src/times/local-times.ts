/**
 * Converts the local times of a zone to UNIX time. As in Temporal, a time that the clocks skip moves ahead by the length
 * of the gap, and a time that they show twice needs a rule.
 */
import { TimeZone, isAmbiguousZone } from '@goethe/core/internal/arguments'
import { msOfTime } from '@goethe/core/internal/basics'
import { InputError } from '../input-error.js'
import { type OrderOptions, RepeatedHour } from './repeated-hour.js'

const dayMs = 86_400_000

export class LocalTimes {
  readonly repeatedHour: RepeatedHour
  readonly #name: string
  readonly #zone: TimeZone
  /** The offset at the start of each day, because asking the runtime is slow. */
  readonly #offsetsMs = new Map<number, number>()
  readonly #repeated = { count: 0, firstMs: 0 }
  readonly #skipped = { count: 0, firstMs: 0 }

  /** Throws for an unknown zone. */
  constructor(name: string, options: OrderOptions = {}) {
    this.#name = name
    this.repeatedHour = new RepeatedHour(name, options)
    this.#zone = zoneOf(name)
  }

  /** Says how many of the times so far fell into a change of the clocks. */
  get notes(): string[] {
    const kinds = [
      [this.#repeated, 'show twice', this.repeatedHour.outcome],
      [this.#skipped, 'skip', 'Each moves ahead by the length of the gap'],
    ] as const
    return kinds.flatMap(([{ count, firstMs }, verb, rule]) => {
      if (count === 0) return []
      const rows = count === 1 ? '1 row has' : `${count} rows have`
      const first = new Date(firstMs).toISOString().slice(0, 16).replace('T', ' ')
      return [`${rows} a time that the clocks of ${this.#name} ${verb}, such as ${first}. ${rule}`]
    })
  }

  /** `local` is what the clocks show, read as UTC. Both times are in nanoseconds. A plain date means the start of its day. */
  timeOf(local: bigint, topic: string, place: string, isPlainDate: boolean): bigint {
    const localMs = msOfTime(local)
    const [earlier, later] = this.#offsetsMsOf(localMs).map((ms) => local - BigInt(ms) * 1_000_000n)
    if (later === undefined || isPlainDate) return this.repeatedHour.follow(earlier!, topic, place)
    const time = this.repeatedHour.choose(earlier!, later, topic, place)
    if (this.#repeated.count++ === 0) this.#repeated.firstMs = localMs
    return time
  }

  /** The offsets with which the clocks show this time. */
  offsetsMsAt(local: bigint): number[] {
    return this.#fittingOffsetsMs(msOfTime(local))
  }

  /** A time that the clocks skip gets the offset from before the gap. */
  #offsetsMsOf(localMs: number): number[] {
    const fitting = this.#fittingOffsetsMs(localMs)
    if (fitting.length > 0) return fitting
    if (this.#skipped.count++ === 0) this.#skipped.firstMs = localMs
    return [this.#offsetMsOn(Math.floor(localMs / dayMs) - 1)]
  }

  /** Returns an offset for each instant at which the clocks show a time, the earlier one first. */
  #fittingOffsetsMs(localMs: number): number[] {
    const day = Math.floor(localMs / dayMs)
    const beforeMs = this.#offsetMsOn(day - 1)
    const afterMs = this.#offsetMsOn(day + 2)
    if (beforeMs === afterMs) return [beforeMs]
    return [beforeMs, afterMs].filter((ms) => this.#zone.offsetAt(localMs - ms) === ms)
  }

  #offsetMsOn(day: number): number {
    if (!this.#offsetsMs.has(day)) this.#offsetsMs.set(day, this.#zone.offsetAt(day * dayMs))
    return this.#offsetsMs.get(day)!
  }
}

function zoneOf(name: string): TimeZone {
  const refusal = (why: string, cause?: unknown): InputError =>
    new InputError(`--time-zone '${name}' ${why}`, {
      advice:
        'Pass a name such as Europe/Berlin, America/New_York or UTC, or an offset such as -07:00',
      fault: 'options',
      cause,
    })
  if (isAmbiguousZone(name)) throw refusal('is an abbreviation, which can mean several offsets')
  try {
    return new TimeZone(name)
  } catch (cause) {
    throw refusal('is not a known time zone', cause)
  }
}
