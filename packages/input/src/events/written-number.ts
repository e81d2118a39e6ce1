/** Reads a number as tables write it. The result is text again, so that it keeps all its digits. */

/** The values of --decimal-mark. */
export const decimalMarks = ['.', ','] as const
export type DecimalMark = (typeof decimalMarks)[number]

/** A sign before or after the number, or the parentheses in which accountants put a negative one. */
const signed = /^(?:\((.+)\)|[-−]\s?(.+)|(.*\d)\s?[-−]|\+\s?(.+)|(.*\d)\s?\+)$/

/** A sign such as $ or €, before or after all digits. */
export const currencySign = /(?<!\d.*)\p{Sc}\s?|\s?\p{Sc}(?!.*\d)/u

/** No number in a table is nearly as long. */
export const numberLengthMax = 1000

/** Thousands have groups of three digits. In India, only the last group has three. */
function formWith(mark: DecimalMark): RegExp {
  const separator = String.raw`[${mark === '.' ? ',' : '.'}'’ \u00a0\u2009\u202f]`
  const grouped = String.raw`[1-9]\d{0,2}(${separator})(?:(?:\d{3}\2)*|(?<!\d{3}.)(?:\d\d\2)+)\d{3}`
  return new RegExp(
    String.raw`^(?=[${mark}]?\d)(\d*|${grouped})(?:[${mark}](\d*))?([eE][-+]?\d+)?$`,
  )
}

const forms = { '.': formWith('.'), ',': formWith(',') } as const

/** Returns the JSON of the number that a text means with this decimal mark, if it is one. */
export function numberOf(text: string, mark: DecimalMark): string | undefined {
  const [, enclosed, afterMinus, beforeMinus, afterPlus, beforePlus] = signed.exec(text) ?? []
  const negative = enclosed ?? afterMinus ?? beforeMinus
  const found = forms[mark].exec(negative ?? afterPlus ?? beforePlus ?? text)
  if (found === null) return undefined
  const [, whole, , fraction, exponent = ''] = found
  const digits = whole!.replaceAll(/\D/g, '').replace(/^0+/, '') || '0'
  const json = `${negative ? '-' : ''}${digits}${fraction ? `.${fraction}` : ''}${exponent}`
  return Number.isFinite(Number(json)) ? json : undefined
}
