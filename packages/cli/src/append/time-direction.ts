import { type EventOptions, InputError, hourNs, isHourlyStep, isJitter } from '@goethe/input'

/** Hourly readings are at most this far apart, while each repeated time counts as the earlier instant. */
const gapNsMax = 2n * hourNs

/** The interval of a meter is a multiple of five minutes. */
const intervalUnitNs = hourNs / 12n

/** Follows the times of an input, to tell which way it runs, and whether it passes the repeated hour twice. */
export class TimeDirection {
  readonly #options: EventOptions
  /** The first row, if it is within the repeated hour. */
  #start: { time: bigint; place: string } | undefined
  #last: bigint | undefined
  #isInRepeatedHour = false
  /** The steps within the repeated hour do not count. */
  #rises = 0
  #falls = 0
  /** How many rows in succession have the last time, and the most that have had a time outside of that hour. */
  #run = 0
  #runMax = 0
  #previousRun = Infinity
  /** The rows of a meter's interval before the last time. One time may be doubled, so it is the lesser of two counts. */
  #runBefore: number | undefined
  /** The last step that was not zero. */
  #step = 0n
  #place = ''
  /** The first places within that hour at which the time rises, falls, and has more rows than its neighbour. */
  readonly #hour: { rise?: string; fall?: string; doubled?: string | undefined } = {}
  /** `doubled`, as it was before the present repeated hour. */
  #doubledBefore: string | undefined

  constructor(options: EventOptions = {}) {
    this.#options = options
  }

  /** `isDoubtful` is true if the clocks show the time twice, and the options may not tell which instant it means. */
  add(time: bigint, isDoubtful = false, place = ''): void {
    const step = time - (this.#last ?? time)
    if (this.#last === undefined && isDoubtful) this.#start = { time, place }
    if (isDoubtful && this.#isInRepeatedHour && isJitter(step, this.#step)) return
    if (step !== 0n) this.#takeStep(step, isDoubtful, place)
    this.#run++
    if (!isDoubtful) this.#runMax = Math.max(this.#runMax, this.#run)
    else if (this.#run > (this.#runBefore ?? Infinity)) this.#hour.doubled ??= place
    this.#last = time
    this.#place = place
    this.#isInRepeatedHour = isDoubtful
  }

  #takeStep(step: bigint, isDoubtful: boolean, place: string): void {
    const hour = this.#hour
    const isInterval = this.#isInterval(step)
    if (isDoubtful && this.#isInRepeatedHour && isNear(step)) {
      hour[step > 0n ? 'rise' : 'fall'] ??= place
      // With several times in the hour, their order tells the passes apart.
      if (this.#goesByOrder) hour.doubled = this.#doubledBefore
    } else {
      if (step > 0n) this.#rises++
      else this.#falls++
      // Readings that begin within the hour have their only neighbour after it.
      if (this.#isInRepeatedHour && isInterval && this.#run > 1 && !isNear(this.#step))
        hour.doubled ??= this.#place
      this.#doubledBefore = hour.doubled
    }
    this.#runBefore = isInterval ? Math.min(this.#run, this.#previousRun) : undefined
    this.#previousRun = isInterval ? this.#run : Infinity
    this.#run = 0
    this.#step = step
  }

  /** A meter repeats its step, which is an hour longer at the end of the repeated hour. */
  #isInterval(step: bigint): boolean {
    const before = this.#step
    if (isHourlyStep(step)) return isHourlyStep(before) || !isNear(before)
    const isRepeated = isNear(step) && (step - before) % hourNs === 0n
    return isRepeated && step % intervalUnitNs === 0n && !this.#goesByOrder
  }

  get #goesByOrder(): boolean {
    return this.#options.repeatedHour === 'order'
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
  checkRepeatedHour(): void {
    const { rise, fall, doubled } = this.#hour
    const turn = this.steps === 0 ? rise && fall : this.mostlyFalls ? rise : fall
    if (turn !== undefined && !this.#goesByOrder) throw this.#hourError(turn, 'order', true)
    if (doubled !== undefined) throw this.#hourError(doubled, 'series', true)
  }

  /** Throws if the previous input ends within the repeated hour, and this one begins earlier in it, as a rotated log can. */
  checkAfter(previous: TimeDirection | undefined): void {
    if (this.#start === undefined || this.#goesByOrder || this.mostlyFalls) return
    if (previous === undefined || !previous.#isInRepeatedHour) return
    if (previous.mostlyFalls || previous.#hour.fall !== undefined) return
    const step = this.#start.time - previous.#last!
    if (step < 0n && isNear(step) && !isJitter(step, previous.#step))
      throw this.#hourError(this.#start.place, 'order', true)
  }

  get isEmpty(): boolean {
    return this.#last === undefined
  }

  /** For a pipe, whose later rows are not known. Throws if it has no rule, and the last row may belong to the second pass. */
  checkLastRow(): void {
    if (this.#goesByOrder) return
    const { doubled } = this.#hour
    if (!this.#isInRepeatedHour && doubled !== undefined)
      throw this.#hourError(doubled, 'series', true)
    if (!this.#isInRepeatedHour) return
    const isFirstTime = this.#step === 0n
    if (this.#run > (this.#runBefore ?? (isFirstTime ? 1 : Infinity)))
      throw this.#hourError(this.#place, 'series', false)
    // Rows that run backwards begin with the second pass.
    const hasOrder = this.steps === 0 || this.#rises !== this.#falls
    if (hasOrder && this.#step < 0n && isNear(this.#step)) {
      const isHourly = this.mostlyFalls && this.#step === -gapNsMax
      throw this.#hourError(this.#place, isHourly ? 'series' : 'order', this.mostlyFalls)
    }
  }

  #hourError(place: string, rule: 'order' | 'series', concernsAllRows: boolean): InputError {
    const mustTurn = this.mostlyFalls && !this.#options.newestFirst
    const condition =
      rule === 'series'
        ? 'each topic has one row for each time; for several meters, also pass --topic-field'
        : 'the order of the rows tells the two passes apart'
    const onSkip = mustTurn
      ? '--newest-first makes --skip count from the other end, so continue a stopped append with goethe import --resume. '
      : ''
    return new InputError(
      `${place} has a time that the clocks show twice, and the input seems to have both passes of that hour`,
      {
        advice: `Pass --repeated-hour ${rule}${mustTurn ? ' --newest-first' : ''} if ${condition}. ${onSkip}If each such time means the earlier instant, or if you continue an import without that option, pass --repeated-hour earlier`,
        concernsAllRows,
      },
    )
  }

  /** Tells of an input that runs the other way than the options say, because its events end up reversed in the log. */
  notesOn(name: string): string[] {
    const { sort = false, newestFirst = false } = this.#options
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

function isNear(step: bigint): boolean {
  return step !== 0n && step <= gapNsMax && step >= -gapNsMax
}
