/** Decides which instant a time means that the clocks show twice. Only --repeated-hour can tell that. */
import { InputError } from '../input-error.js'

/** The values of --repeated-hour. */
export const repeatedHourRules = ['order', 'series', 'pairs', 'earlier', 'later'] as const
export type RepeatedHourRule = (typeof repeatedHourRules)[number]

/** What each value says about the input, for the help and for errors. */
export const repeatedHourMeanings: Readonly<Record<RepeatedHourRule, string>> = {
  order: 'the first pass of the hour lasts until the time goes back; rows may share a time',
  series: 'it lasts until the time of a topic goes back or repeats, as in hourly readings',
  pairs: 'the passes are mixed; a topic has each time twice, first for the first pass',
  earlier: 'each such time is the earlier instant, before the clocks go back',
  later: 'each such time is the later instant, after the clocks have gone back',
}

export interface OrderOptions {
  /** Without it, a time that the clocks show twice is refused. */
  repeatedHour?: RepeatedHourRule
  /** Like `sort`, for an input that runs backwards. */
  newestFirst?: boolean
}

/** The options do not tell which instant a row means. That is no fault of the row, so it is never left out. */
export class RepeatedHourError extends InputError {}

const dayNs = 86_400_000_000_000n

export class RepeatedHour {
  readonly #zone: string
  readonly #rule: RepeatedHourRule | undefined
  /** The sign of the step from a row's time to the next one. */
  #direction: bigint
  /** The time of the previous row. A series has one for each topic. */
  readonly #previous = new Map<string, bigint>()
  /** With `order`, the first row of the present repeated hour, and the first other row with its time. */
  #start: { time: bigint; twin?: string; hasOrder: boolean } | undefined
  /** With `pairs`, how many rows each topic has had with each time. */
  readonly #counts = new Map<string, number>()
  #laterCount = 0

  constructor(zone: string, { repeatedHour, newestFirst }: OrderOptions) {
    this.#zone = zone
    this.#rule = repeatedHour
    this.#direction = newestFirst ? -1n : 1n
  }

  /** Whether several rows of this hour have had the same time, and none another one. Their instants hold only if one follows. */
  get awaitsOrder(): boolean {
    return this.#start?.twin !== undefined && !this.#start.hasOrder
  }

  /** Says what the rule has made of the times so far. */
  get outcome(): string {
    return this.#rule === 'earlier' || this.#rule === 'later'
      ? `Each means the ${this.#rule} instant`
      : `By their order, the later instant applies to ${this.#laterCount} of them`
  }

  /** Takes the two instants that a row can mean, and returns the right one. */
  choose(earlier: bigint, later: bigint, topic: string, place: string): bigint {
    const rule = this.#rule
    if (rule === 'earlier') return earlier
    if (rule === 'later') return later
    if (rule === undefined) throw this.#error(place, ', so it has two readings', repeatedHourRules)
    const [first, second] = this.#direction > 0n ? [earlier, later] : [later, earlier]
    const key = this.#keyOf(topic)
    const previous = this.#previous.get(key)
    const stepMin = rule === 'series' ? 1n : 0n
    const isInOrder = (one: bigint): boolean =>
      previous === undefined || (one - previous) * this.#direction >= stepMin
    const readings = [first, second]
    const time = rule === 'pairs' ? readings[this.#count(topic, first)] : readings.find(isInOrder)
    if (time === undefined) throw this.#orderError(place)
    this.#previous.set(key, time)
    if (rule === 'order') this.#followOrder(time, time === second, place)
    if (time === later) this.#laterCount++
    return time
  }

  /** Takes the time of a row that has only one reading, and returns it. */
  follow(time: bigint, topic: string): bigint {
    this.#previous.set(this.#keyOf(topic), time)
    this.endHour()
    return time
  }

  /** Ends the rows so far, which tell nothing about later ones, and says whether those run backwards. */
  turn(newestFirst: boolean): void {
    this.#direction = newestFirst ? -1n : 1n
    this.#previous.clear()
    this.endHour()
  }

  /** Throws if the rows of the last repeated hour have had no order to go by. */
  endHour(): void {
    const twin = this.awaitsOrder ? this.#start!.twin : undefined
    this.#start = undefined
    if (twin === undefined) return
    const fault = ', and all rows of that hour have this time, so they have no order'
    throw this.#error(twin, fault, ['series', 'earlier', 'later'])
  }

  #followOrder(time: bigint, isSecondPass: boolean, place: string): void {
    if (this.#start && (time - this.#start.time) * this.#direction > dayNs) this.endHour()
    if (this.#start === undefined) this.#start = { time, hasOrder: isSecondPass }
    else if (time === this.#start.time) this.#start.twin ??= place
    else this.#start.hasOrder = true
  }

  /** Counts a row, and returns the number of earlier ones with its topic and time. */
  #count(topic: string, time: bigint): number {
    const key = `${time} ${topic}`
    const count = this.#counts.get(key) ?? 0
    this.#counts.set(key, count + 1)
    return count
  }

  #keyOf(topic: string): string {
    return this.#rule === 'series' ? topic : ''
  }

  #error(place: string, fault: string, rules: readonly RepeatedHourRule[]): RepeatedHourError {
    const advice = [
      'Pass the option that describes the input:',
      ...rules.map((rule) => `  --repeated-hour ${rule.padEnd(7)}  ${repeatedHourMeanings[rule]}`),
      'To continue or repeat an import that release 0.14 has made without the option, pass --repeated-hour earlier',
    ]
    return new RepeatedHourError(this.#subject(place) + fault, {
      advice: advice.join('\n        '),
    })
  }

  #orderError(place: string): RepeatedHourError {
    const other =
      this.#rule !== 'order'
        ? 'If rows can share a time, pass --repeated-hour order, or --topic-field for several series. '
        : ''
    return new RepeatedHourError(
      `${this.#subject(place)}, and neither reading is in order with the rows above it`,
      {
        advice:
          `${other}If the input runs backwards, pass --newest-first, and continue with goethe import --resume instead of --skip. ` +
          'Otherwise correct the order, give these times an offset, or pass --repeated-hour earlier or later. If stored rows were misread, use a new log',
      },
    )
  }

  #subject(place: string): string {
    return `${place} has a time that the clocks of ${this.#zone} show twice`
  }
}
