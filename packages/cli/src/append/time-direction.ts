import { type EventOptions, InputError } from '@goethe/input'

/** Hourly readings are at most this far apart, while each repeated time counts as the earlier instant. */
const gapNsMax = 2n * 3_600_000_000_000n

/** Follows the times of an input, to tell which way it runs, and whether it passes the repeated hour twice. */
export class TimeDirection {
  #last: bigint | undefined
  #isInRepeatedHour = false
  /** The steps within the repeated hour do not count. */
  #rises = 0
  #falls = 0
  /** How many rows in succession have the last time, and the most that have had a time outside of that hour. */
  #run = 0
  #runMax = 0
  /** Whether the rows with the last time are near those before them. */
  #isDense = false
  /** The first places at which the time rises and falls within that hour, and its most rows with one time. */
  readonly #hour: { rise?: string; fall?: string; runMax: number; runEnd?: string } = { runMax: 0 }

  /** `isDoubtful` is true if the clocks show the time twice, and no option says which instant it means. */
  add(time: bigint, isDoubtful = false, place = ''): void {
    const step = time - (this.#last ?? time)
    const hour = this.#hour
    if (step !== 0n) this.#isDense = step <= gapNsMax && step >= -gapNsMax
    if (isDoubtful && this.#isInRepeatedHour && this.#isDense) {
      if (step > 0n) hour.rise ??= place
      if (step < 0n) hour.fall ??= place
    } else if (step > 0n) this.#rises++
    else if (step < 0n) this.#falls++
    this.#run = step === 0n ? this.#run + 1 : 1
    if (!isDoubtful) this.#runMax = Math.max(this.#runMax, this.#run)
    else if (this.#isDense && this.#run > hour.runMax)
      Object.assign(hour, { runMax: this.#run, runEnd: place })
    this.#last = time
    this.#isInRepeatedHour = isDoubtful
  }

  /** How often the time has changed. */
  get steps(): number {
    return this.#rises + this.#falls
  }

  get mostlyFalls(): boolean {
    return this.#falls > this.#rises
  }

  /** A few rows may be out of place. A single step back shows no direction, because it may be such a row. */
  get isNewestFirst(): boolean {
    return this.#falls > Math.max(1, 3 * this.#rises)
  }

  /** Throws if the rows show both passes of the repeated hour, because those of the second would be an hour early. */
  checkRepeatedHour({ newestFirst = false }: EventOptions): void {
    const { rise, fall, runMax, runEnd } = this.#hour
    const turn = this.steps === 0 ? rise && fall : this.mostlyFalls ? rise : fall
    const isDoubled = this.#runMax > 0 && runMax >= 2 * this.#runMax
    const place = turn ?? (isDoubled ? runEnd : undefined)
    if (place === undefined) return
    const direction = this.mostlyFalls && !newestFirst ? ' --newest-first' : ''
    const rule =
      turn === undefined
        ? `series${direction} if each topic has one row for each time; for several meters, also pass --topic-field`
        : `order${direction} if the order of the rows tells the two passes apart`
    throw new InputError(
      `${place} has a time that the clocks show twice, and the input seems to have both passes of that hour`,
      {
        advice: `Pass --repeated-hour ${rule}. If each such time means the earlier instant, or if you continue an import without that option, pass --repeated-hour earlier`,
        concernsAllRows: true,
      },
    )
  }

  /** Tells of an input that runs the other way than the options say, because its events end up reversed in the log. */
  notesOn(name: string, { sort = false, newestFirst = false }: EventOptions): string[] {
    const [rises, falls] = [this.#rises > 0, this.#falls > 0]
    if (!sort) {
      if (rises || !falls) return []
      return [
        `${name} has its newest event first. Each event keeps its time, but consumers get them in this order. With --newest-first, they get the oldest one first`,
      ]
    }
    if (this.#runMax < 2 || rises !== newestFirst || falls === newestFirst) return []
    return [
      newestFirst
        ? `${name} has its oldest event first, but --newest-first reverses events with the same time. To keep their order, pass --sort instead`
        : `${name} has its newest event first, but --sort keeps the order of events with the same time. To reverse those too, pass --newest-first`,
    ]
  }
}
