/** Reads the times that are numbers: UNIX time, and the counts of Windows and .NET. */

/** A way to count the time. */
export interface TimeCount {
  /** The value of --time-format. */
  readonly name: string
  /** The decimal places that its unit has in nanoseconds. */
  readonly places: number
  /** The UNIX seconds at which it begins. */
  readonly startSeconds: bigint
  /** True if it counts what local clocks show. */
  readonly isLocal?: true
}

const seconds = { name: 'unix-s', places: 9, startSeconds: 0n }
const milliseconds = { name: 'unix-ms', places: 6, startSeconds: 0n }
const microseconds = { name: 'unix-us', places: 3, startSeconds: 0n }
const nanoseconds = { name: 'unix-ns', places: 0, startSeconds: 0n }

const otherCounts: readonly TimeCount[] = [
  { name: 'filetime', places: 2, startSeconds: -11_644_473_600n },
  { name: 'ticks', places: 2, startSeconds: -62_135_596_800n, isLocal: true },
]

export const timeCounts: readonly TimeCount[] = [
  seconds,
  milliseconds,
  microseconds,
  nanoseconds,
  ...otherCounts,
]

/** A number with all its digits. */
export interface Digits {
  readonly whole: string
  readonly fraction: string
  /** True if it has an exponent and at most six digits, as spreadsheets show the numbers that they round. */
  readonly mayBeRounded: boolean
}

/** Returns undefined for a text that is no number from 0. */
export function digitsOf(text: string): Digits | undefined {
  const [, whole, fraction = '', exponent] =
    /^(\d{1,20})(?:\.(\d+))?(?:e([+-]?\d\d?))?$/i.exec(text) ?? []
  if (whole === undefined) return undefined
  if (exponent === undefined) return { whole, fraction, mayBeRounded: false }
  const point = whole.length + Number(exponent)
  const all = '0'.repeat(Math.max(-point, 0)) + (whole + fraction).padEnd(point, '0')
  return {
    whole: all.slice(0, Math.max(point, 0)) || '0',
    fraction: all.slice(Math.max(point, 0)),
    mayBeRounded: point > 8 && whole.length + fraction.length <= 6,
  }
}

/** Returns UNIX nanoseconds. */
export function timeOfCount({ whole, fraction }: Digits, count: TimeCount): bigint {
  const { places, startSeconds } = count
  const time = BigInt(whole + fraction.padEnd(places, '0').slice(0, places))
  return startSeconds === 0n ? time : time + startSeconds * 1_000_000_000n
}

/** The size of a UNIX time shows its unit, without ambiguity between the years 1973 and 5138. */
export function unixCountOf({ whole }: Digits): TimeCount {
  const size = Number(whole)
  if (size < 1e11) return seconds
  return size < 1e14 ? milliseconds : size < 1e17 ? microseconds : nanoseconds
}

const year2100 = BigInt(Date.UTC(2100, 0)) * 1_000_000n

/** The counts other than UNIX time in which a number means a time from 1970 to 2099. */
export function otherCountsOf(digits: Digits): TimeCount[] {
  return otherCounts.filter((count) => {
    const time = timeOfCount(digits, count)
    return time >= 0n && time < year2100
  })
}
