/**
 * Decides which instant a local time means if the clocks show it twice, because they go back. The first and the second
 * time are the two "passes" of that hour. Only --repeated-hour can tell them apart.
 */
import { InputError } from '../input-error.js'
import { type OrderFault, type OrderRule, PassOrder } from './pass-order.js'

/** The values of --repeated-hour. */
export const repeatedHourRules = ['order', 'series', 'pairs', 'earlier', 'later'] as const
export type RepeatedHourRule = (typeof repeatedHourRules)[number]

/** What each value says about the input, for the help and for errors. */
export const repeatedHourMeanings: Readonly<Record<RepeatedHourRule, string>> = {
  order: 'the first pass of the hour lasts until the time goes back; rows may share a time',
  series: 'it lasts until the time of a topic goes back or repeats, as in hourly readings',
  pairs:
    'the passes are mixed; a topic has each time twice in succession, in the order of the passes',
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

export function goesByOrder(rule: RepeatedHourRule | undefined): rule is OrderRule {
  return rule !== undefined && rule !== 'earlier' && rule !== 'later'
}

const instantAdvice = 'give these times an offset, or pass --repeated-hour earlier or later'

export class RepeatedHour {
  /** Undefined unless the order of the rows decides. */
  readonly order: PassOrder | undefined
  /** The place of the last row with a time. */
  lastPlace: string | undefined
  /** What that time means, if it has two readings. */
  lastPass: 'earlier' | 'later' | undefined
  readonly #zone: string
  readonly #rule: RepeatedHourRule | undefined
  /** The pass of each topic and key in the present repeated hour. */
  readonly #keys = new Map<string, 'earlier' | 'later'>()
  #laterCount = 0

  constructor(zone: string, { repeatedHour, newestFirst = false }: OrderOptions) {
    this.#zone = zone
    this.#rule = repeatedHour
    if (goesByOrder(repeatedHour))
      this.order = new PassOrder(repeatedHour, (fault, place) => this.#orderError(fault, place))
    this.order?.turn(newestFirst)
  }

  /** Says what the rule has made of the times so far. */
  get outcome(): string {
    return this.order === undefined
      ? `Each means the ${this.#rule} instant`
      : `By their order, the later instant applies to ${this.#laterCount} of them`
  }

  /** Takes the two instants that a row can mean, and returns the right one. */
  choose(earlier: bigint, later: bigint, topic: string, place: string): bigint {
    if (this.#rule === undefined)
      throw this.#error(place, 'so it has two readings', adviceOn(repeatedHourRules))
    const time =
      this.order?.choose(earlier, later, topic, place) ?? (this.#rule === 'later' ? later : earlier)
    if (time === later) this.#laterCount++
    this.lastPlace = place
    this.lastPass = time === later ? 'later' : 'earlier'
    return time
  }

  /** Takes the time of a row that has only one reading, and returns it. */
  follow(time: bigint, topic: string, place: string): bigint {
    this.order?.follow(time, topic)
    if (this.#keys.size > 0) this.#keys.clear()
    this.lastPlace = place
    this.lastPass = undefined
    return time
  }

  /** Takes the key of the last row. Throws if the log would take that row for one of the other pass. */
  checkKey(topic: string, key: string, place: string): void {
    const pass = this.lastPass
    if (pass === undefined || this.#keys.getOrInsert(`${topic}\n${key}`, pass) === pass) return
    throw this.#error(
      place,
      'and the key of a row in the other pass of that hour',
      'Also pass each field of --time-field as a --key-field. The keys of the two passes then differ',
    )
  }

  #orderError(fault: OrderFault, place: string): RepeatedHourError {
    const other =
      this.#rule === 'order'
        ? ''
        : 'If rows can share a time, pass --repeated-hour order, or --topic-field for several series. '
    const texts: Record<OrderFault, [fault: string, advice: string]> = {
      disorder: [
        'and neither reading is in order with the rows above and below it',
        `${other}If the input runs backwards, pass --newest-first, and continue with goethe import --resume instead of --skip. ` +
          `Otherwise correct the order, ${instantAdvice}. If stored rows were misread, use a new log`,
      ],
      oneTime: [
        'and all rows of that hour have this time, so they have no order',
        adviceOn(['series', 'earlier', 'later']),
      ],
      onePass: [
        'and the rows around it do not show to which pass of that hour it belongs',
        `If the hour continues in another file, name the oldest file first, or the newest one with --newest-first. Otherwise ${instantAdvice}`,
      ],
      gap: [
        'and its pass may depend on a bad row above it, whose time or topic is unknown',
        `Correct or remove that row, ${instantAdvice}`,
      ],
      direction: [
        'and the rows do not show whether the input runs forwards',
        `If it runs backwards, pass --newest-first. Otherwise include a row from before or after that hour, ${instantAdvice}`,
      ],
    }
    return this.#error(place, ...texts[fault])
  }

  #error(place: string, fault: string, advice: string): RepeatedHourError {
    const subject = `${place} has a time that the clocks of ${this.#zone} show twice`
    return new RepeatedHourError(`${subject}, ${fault}`, { advice })
  }
}

function adviceOn(rules: readonly RepeatedHourRule[]): string {
  const stopped = '. If it has stopped where the time goes back, pass --repeated-hour order'
  return [
    'Pass the option that describes the input:',
    ...rules.map((rule) => `  --repeated-hour ${rule.padEnd(7)}  ${repeatedHourMeanings[rule]}`),
    'To continue or repeat an import in which release 0.14 has stored the whole hour without the option, pass --repeated-hour earlier' +
      (rules.includes('order') ? stopped : ''),
  ].join('\n        ')
}
