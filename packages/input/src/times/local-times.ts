/**
 * Converts the local times of a zone to UNIX time. As in Temporal, a time that the clocks skip moves ahead by the length
 * of the gap, and a time that they show twice means the earlier instant, unless a rule lets the order of the rows decide.
 */
import {
  type ParsedText,
  TimeZone,
  isAmbiguousZone,
  msOfTime,
  timeMin,
} from '@goethe/core/internal'
import { InputError } from '../input-error.js'
import { hourNs, isJitter } from './time-steps.js'

/** The values of --repeated-hour. */
export const repeatedHourRules = ['order', 'series', 'earlier'] as const
export type RepeatedHourRule = (typeof repeatedHourRules)[number]

export interface OrderOptions {
  /**
   * Lets the order of the rows decide what a time means that the clocks show twice. With `order`, the second pass of the
   * hour begins where the time goes back by more than jitter. With `series`, each topic has one row for each time, so it also begins where
   * a time repeats. With `earlier`, each such time means the earlier instant. That is also the default, but then
   * `isDoubtful` tells of it.
   */
  repeatedHour?: RepeatedHourRule
  /** Like `sort`, for an input that runs backwards. */
  newestFirst?: boolean
}

const dayMs = 86_400_000

export class LocalTimes {
  /** Whether the last row has a repeated time, and either no rule or `order`, which cannot tell two passes with one time. */
  isDoubtful = false
  readonly #hasRule: boolean
  readonly #name: string
  readonly #zone: TimeZone
  /** Undefined if the order of the rows does not count. */
  readonly #rule: 'order' | 'series' | undefined
  /** The sign of the step from a row's time to the next one. */
  #direction: bigint
  /** The offset at the start of each day, because asking the runtime is slow. */
  readonly #offsetsMs = new Map<number, number>()
  /** The time of the previous row. A series has one for each topic. */
  readonly #previous = new Map<string, bigint>()
  /** The last change of that time. Until there is one, the rows may be hourly. */
  #lastStep = hourNs
  readonly #repeated = { count: 0, firstMs: 0 }
  readonly #skipped = { count: 0, firstMs: 0 }
  #laterCount = 0
  /** What the rows with repeated times have shown so far. Only the advice depends on it. */
  readonly #steps = { back: false, none: false }

  /** Throws for an unknown zone. */
  constructor(name: string, { repeatedHour, newestFirst }: OrderOptions = {}) {
    this.#name = name
    this.#hasRule = repeatedHour !== undefined
    this.#rule = repeatedHour === 'earlier' ? undefined : repeatedHour
    this.#direction = newestFirst ? -1n : 1n
    this.#zone = zoneOf(name)
  }

  /** Says how many of the times so far fell into a change of the clocks. */
  get notes(): string[] {
    const kinds = [
      [this.#repeated, 'show twice', this.#meaningOfRepeated],
      [this.#skipped, 'skip', 'Each moves ahead by the length of the gap'],
    ] as const
    return kinds.flatMap(([{ count, firstMs }, verb, rule]) => {
      if (count === 0) return []
      const rows = count === 1 ? '1 row has' : `${count} rows have`
      const first = new Date(firstMs).toISOString().slice(0, 16).replace('T', ' ')
      return [`${rows} a time that the clocks of ${this.#name} ${verb}, such as ${first}. ${rule}`]
    })
  }

  /** Says what the user can do about a time that `timeOf` has refused. */
  get adviceOnOrder(): string {
    const other =
      this.#rule === 'series'
        ? 'If rows can share a time, pass --repeated-hour order, or --topic-field for several series'
        : 'If the input runs backwards, pass --newest-first'
    return `${other}. Otherwise correct the order, give these times an offset, or pass --repeated-hour earlier: then each means the earlier instant. If earlier rows were misread, use a new log`
  }

  /** `local` is what the clocks show, read as UTC. Both times are in nanoseconds. */
  timeOf(local: bigint, topic = ''): ParsedText<bigint> {
    const localMs = msOfTime(local)
    const [earlier, later] = this.#offsetsMsOf(localMs).map((ms) => local - BigInt(ms) * 1_000_000n)
    if (later === undefined) return { value: this.follow(earlier!, topic) }
    const [first, second] = this.#direction > 0n ? [earlier!, later] : [later, earlier!]
    const previous = this.#previous.get(this.#keyOf(topic))
    const stepTo = (time: bigint): bigint =>
      previous === undefined ? 1n : (time - previous) * this.#direction
    const step = this.#rule === undefined ? stepTo(earlier!) : stepTo(first)
    this.#steps.back ||= step < 0n
    this.#steps.none ||= step === 0n
    const stepMin = this.#rule === 'series' ? 1n : 0n
    const fits = (one: bigint): boolean =>
      stepTo(one) >= stepMin || (this.#rule === 'order' && isJitter(stepTo(one), this.#lastStep))
    const time = this.#rule === undefined ? earlier! : [first, second].find(fits)
    if (time === undefined) {
      return {
        expected: `in order with the rows above it, because the clocks of ${this.#name} show it twice`,
      }
    }
    if (this.#repeated.count++ === 0) this.#repeated.firstMs = localMs
    if (time === later) this.#laterCount++
    // Many short steps back must not add up to a long one.
    if (this.#rule === undefined || stepTo(time) >= 0n) this.follow(time, topic)
    this.isDoubtful = !this.#hasRule || this.#rule === 'order'
    return { value: time }
  }

  /** Says whether the rows from here on run backwards. The rows so far then tell nothing about them. */
  turn(newestFirst: boolean): void {
    this.#direction = newestFirst ? -1n : 1n
    this.#previous.clear()
  }

  /** Whether the clocks show this time twice, in a year that events can have. */
  isRepeated(local: bigint): boolean {
    const localMs = msOfTime(local)
    return local >= timeMin && local < 2n ** 64n && this.#fittingOffsetsMs(localMs).length === 2
  }

  /** The offsets with which the clocks show this time. */
  offsetsMsAt(local: bigint): number[] {
    return this.#fittingOffsetsMs(msOfTime(local))
  }

  /** Takes the time of a row that needs no decision, and returns it. */
  follow(time: bigint, topic = ''): bigint {
    this.isDoubtful = false
    const key = this.#keyOf(topic)
    const step = time - (this.#previous.get(key) ?? time)
    if (step !== 0n) this.#lastStep = step
    this.#previous.set(key, time)
    return time
  }

  get #meaningOfRepeated(): string {
    const { back, none } = this.#steps
    const series = 'if each topic has one row for each time, as hourly readings do'
    if (this.#rule !== undefined) {
      const result = `By their order, the later instant applies to ${this.#laterCount} of them`
      if (this.#rule === 'series' || back || !none) return result
      return `${result}. Their time never goes back, so use a new log and --repeated-hour series ${series}`
    }
    if (this.#hasRule) return 'Each means the earlier instant'
    const option =
      none && !back
        ? `--repeated-hour series ${series}, and otherwise --repeated-hour order`
        : '--repeated-hour order'
    return `Each means the earlier instant, so --sort mixes the two hours. To tell them apart by the order of the rows, pass ${option}`
  }

  #keyOf(topic: string): string {
    return this.#rule === 'series' ? topic : ''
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
