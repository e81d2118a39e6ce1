import { dataOfJson } from './data-fields.js'

/** True if JSON that the program has written itself has digits which a number of JavaScript cannot keep. */
export function hasLongNumber(json: string): boolean {
  if (!/[\d.]{17}|\d{16}/.test(json)) return false
  const numbersOf = (text: string): string[] =>
    text.replaceAll(/"(?:[^"\\]|\\.)*"/g, '').match(/[\d.]{16,}/g) ?? []
  const kept = new Set(numbersOf(JSON.stringify(dataOfJson(json))))
  return numbersOf(json).some((number) => !kept.has(number))
}
