/**
 * Compares JSON by its values, because --number-field and the schemas of a server change how a row is written. The order of
 * members does not count, and a number equals each text that means it. Two texts must be the same, so `007` is not `7`.
 */
import { currencySign, decimalMarks, numberLengthMax, numberOf } from './written-number.js'

/** A number with all its digits, in one form for each value. */
class Decimal {
  /** Without zeros at either end. */
  readonly digits: string
  readonly text: string
  /** The number of digits after the decimal mark. */
  readonly #places: number
  readonly #value: number

  constructor(json: string) {
    const [, sign, whole, fraction = '', exponent = '0'] =
      /^(-?)(\d+)(?:\.(\d+))?(?:e(.+))?$/i.exec(json)!
    const all = (whole! + fraction).replace(/^0+/, '')
    this.digits = all.replace(/(?<!0)0+$/, '')
    const power = Number(exponent) + all.length - fraction.length
    this.text = all === '' ? '0' : `${sign}${this.digits}e${power}`
    this.#places = all === '' ? 0 : Math.max(this.digits.length - power, 0)
    this.#value = Number(json)
  }

  /** Whether the other number is this one, or this one rounded up or down. */
  roundsTo(other: Decimal): boolean {
    if (this.#places <= other.#places) return this.text === other.text
    return Math.abs(this.#value - other.#value) < 10 ** -other.#places
  }
}

/** Returns what `isSameValue` and `outlineOf` take. A text that is no JSON stands for itself. */
export function valueOf(text: string): unknown {
  try {
    return JSON.parse(text, (_name: string, value: unknown, context?: { source: string }) =>
      typeof value === 'number' ? new Decimal(context!.source) : value,
    )
  } catch {
    return text
  }
}

export function isSameValue(one: unknown, other: unknown): boolean {
  if (one instanceof Decimal) return numbersOf(other).some(({ text }) => text === one.text)
  if (other instanceof Decimal) return isSameValue(other, one)
  if (one === null || other === null) return isEmpty(one) && isEmpty(other)
  if (typeof one !== 'object' || typeof other !== 'object') return one === other
  const members = Object.entries(one)
  return (
    Array.isArray(one) === Array.isArray(other) &&
    members.length === Object.keys(other).length &&
    members.every(([name, value]) => isSameValue(value, Reflect.get(other, name)))
  )
}

/**
 * Whether two values disagree in a part that both have. Members of only one of them, values of different kinds, the case of
 * letters, outer white space and rounding show nothing, because a schema often changes them. Nor does the text of a Date.
 */
export function contradicts(given: unknown, stored: unknown): boolean {
  if (stored instanceof Decimal) {
    const readings = numbersOf(given)
    return readings.length > 0 && !readings.some((number) => number.roundsTo(stored))
  }
  if (typeof given !== typeof stored || given instanceof Decimal) return false
  if (typeof given === 'string' && typeof stored === 'string')
    return given.trim().toLowerCase() !== stored.trim().toLowerCase() && !dateJson.test(stored)
  if (typeof given !== 'object') return given !== stored
  return Object.entries(given ?? {}).some(([name, part]) =>
    contradicts(part, Reflect.get(stored ?? {}, name)),
  )
}

const dateJson = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$/

/** A normalized text to hash. The same values have the same outline, and most others do not. */
export function outlineOf(value: unknown): string {
  if (isEmpty(value)) return ''
  const [number] = numbersOf(value)
  if (number !== undefined) return number.digits
  if (typeof value === 'string') return JSON.stringify(value)
  if (typeof value !== 'object') return JSON.stringify(value)
  const members = Object.entries(value!).map(([name, part]) => `${name}:${outlineOf(part)}`)
  return `{${members.sort().join()}}`
}

/** A text such as 1,250 has two readings. */
function numbersOf(value: unknown): Decimal[] {
  if (value instanceof Decimal) return [value]
  if (typeof value !== 'string' || value.length > numberLengthMax) return []
  const text = value.trim().replace(currencySign, '')
  return decimalMarks.flatMap((mark) => numberOf(text, mark) ?? []).map((json) => new Decimal(json))
}

function isEmpty(value: unknown): boolean {
  return value === null || (typeof value === 'string' && value.trim() === '')
}
