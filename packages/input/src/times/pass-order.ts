/**
 * When the clocks go back, an hour of local time occurs twice, in two "passes". This tells by the order of the rows to
 * which pass each one belongs. An input that runs backwards must get the same instants as it would forwards, so each
 * row is refused whose pass would change with the direction or with a missing row.
 *
 * A "series" is the rows whose times must be in order: all rows with the rule `order`, and otherwise those of one
 * topic. With `order`, rows may share a time. With `series`, they may not. With `pairs`, each time comes twice in
 * succession.
 */

export type OrderRule = 'order' | 'series' | 'pairs'

/** Why the order does not tell the pass of a row. */
export type OrderFault = 'disorder' | 'oneTime' | 'onePass' | 'gap' | 'direction'

/** The successive rows of a series in one repeated hour. With `pairs`, they are those with one time. */
interface Visit {
  /** It is the same if the series comes to that hour again. */
  readonly name: string
  /** Where its first row is in the input, for errors. */
  readonly place: string
  /** Whether the series has no row above it. */
  readonly isStart: boolean
  /** The time of the latest row, read as one of the pass that the input has first. */
  last: bigint
  /** How often that time has moved on. */
  steps: number
  hasOtherPass: boolean
  hasOrder: boolean
  /** With `order`, the place of the second row with the time of the first one. */
  twin?: string
}

const dayNs = 86_400_000_000_000n

export class PassOrder {
  readonly #rule: OrderRule
  readonly #errorOf: (fault: OrderFault, place: string) => Error
  /** The time of the previous row of each series. */
  readonly #previous = new Map<string, bigint>()
  readonly #visits = new Map<string, Visit>()
  /** The names of the ended visits, each with its place if it may be the rest of another one. */
  readonly #ended = new Map<string, string | undefined>()
  /** The sign of the step from a row's time to the next one. */
  #direction = 1n
  /** Whether an option or the rows have confirmed that sign. */
  #isDirected = false
  /** The first row of the repeated hour, if it has come before that. */
  #undirected: { place: string; hasOtherPass: boolean } | undefined
  #last: bigint | undefined
  #hasGap = false

  constructor(rule: OrderRule, errorOf: (fault: OrderFault, place: string) => Error) {
    this.#rule = rule
    this.#errorOf = errorOf
  }

  /** Whether the instants of the latest rows hold only if a later row confirms them. */
  get awaitsOrder(): boolean {
    const visit = this.#visits.get('')
    if (visit?.twin !== undefined && !visit.hasOrder) return true
    return this.#undirected !== undefined && !this.#isDirected
  }

  /** Takes the two instants that a row can mean, and returns the right one. */
  choose(earlier: bigint, later: bigint, topic: string, place: string): bigint {
    const [first, second] = this.#direction > 0n ? [earlier, later] : [later, earlier]
    const series = this.#seriesOf(topic)
    const isPairs = this.#rule === 'pairs'
    const name = `${isPairs ? earlier : earlier / dayNs} ${series}`
    if (this.#visits.get(series)?.name !== name) this.#leave(series, first)
    const previous = this.#previous.get(series)
    const visit = this.#visits.get(series)
    const stepMin = this.#rule === 'order' ? 0n : 1n
    const isInOrder = (time: bigint): boolean =>
      previous === undefined || (time - previous) * this.#direction >= stepMin
    const isOtherPass = !isInOrder(first)
    const fits = isPairs ? first === previous && !visit?.hasOtherPass : isInOrder(second)
    if (isOtherPass && !fits) throw this.#errorOf('disorder', place)
    if (!isOtherPass && this.#hasGap) throw this.#errorOf('gap', place)
    if (visit === undefined) {
      const isStart = previous === undefined
      const passes = { hasOtherPass: isOtherPass, hasOrder: isOtherPass }
      this.#visits.set(series, { name, place, isStart, last: first, steps: 0, ...passes })
      this.#isDirected ||= !isStart
    } else this.#extend(visit, first, isOtherPass, place)
    if (!this.#isDirected)
      (this.#undirected ??= { place, hasOtherPass: false }).hasOtherPass ||= isOtherPass
    this.#previous.set(series, isOtherPass && !isPairs ? second : first)
    this.#last = first
    return isOtherPass ? second : first
  }

  /** Takes the time of a row that has only one reading. */
  follow(time: bigint, topic: string): void {
    const series = this.#seriesOf(topic)
    this.#leave(series, time)
    this.#previous.set(series, time)
    this.#isDirected ||= this.#last !== undefined && time > this.#last
    this.#last = time
    this.#hasGap = false
  }

  /** Takes a row whose time or topic is unknown. It may have been one of the first pass. */
  addGap(): void {
    this.#hasGap = true
  }

  /** Ends the rows so far, which tell nothing about later ones, and says whether those run backwards. */
  turn(newestFirst: boolean): void {
    for (const series of this.#visits.keys()) this.#leave(series)
    if (this.#undirected?.hasOtherPass && !this.#isDirected)
      throw this.#errorOf('direction', this.#undirected.place)
    this.#direction = newestFirst ? -1n : 1n
    this.#isDirected = newestFirst
    this.#previous.clear()
    this.#undirected = this.#last = undefined
    this.#hasGap = false
  }

  #extend(visit: Visit, first: bigint, isOtherPass: boolean, place: string): void {
    if (first !== visit.last) visit.hasOrder = true
    else if (this.#rule === 'order') visit.twin ??= place
    // Rows that run the other way move on once, where the pass changes.
    if ((first - visit.last) * this.#direction > 0n && ++visit.steps > 1) this.#isDirected = true
    visit.hasOtherPass ||= isOtherPass
    visit.last = first
  }

  /** `next` is the time of the row that follows the visit of a series. */
  #leave(series: string, next?: bigint): void {
    const visit = this.#visits.get(series)
    if (visit === undefined) return
    this.#visits.delete(series)
    const { name, place, twin, hasOtherPass } = visit
    if (twin !== undefined && !visit.hasOrder) throw this.#errorOf('oneTime', twin)
    if (next !== undefined && (next - visit.last) * this.#direction < 0n)
      throw this.#errorOf('disorder', place)
    // Read forwards, a single pass is the earlier one, but these rows have got the later instants.
    if (!hasOtherPass && this.#direction < 0n) throw this.#errorOf('onePass', place)
    const loneStart = visit.isStart && !hasOtherPass ? place : undefined
    const rest = this.#ended.has(name) ? (loneStart ?? this.#ended.get(name)) : undefined
    if (rest !== undefined) throw this.#errorOf('onePass', rest)
    this.#ended.set(name, loneStart)
  }

  #seriesOf(topic: string): string {
    return this.#rule === 'order' ? '' : topic
  }
}
