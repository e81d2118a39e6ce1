/** True if JSON that the program has written itself has digits which a number of JavaScript cannot keep. */
export function hasLongNumber(json: string): boolean {
  if (!/[\d.]{17}|\d{16}/.test(json)) return false
  // One expression for strings with their escapes would overflow the stack on a long text.
  const bare = json.replaceAll(/\\./g, '').replaceAll(/"[^"]*"/g, '')
  const numbers = bare.match(/[\d.]+(e[+-]?\d+)?/gi) ?? []
  return numbers.some((number) => number.length >= 16 && losesDigits(number))
}

function losesDigits(number: string): boolean {
  const kept = String(Number(number))
  // Other languages read an integer that has got an exponent as a rounded number.
  return /^\d+$/.test(number) ? kept !== number : digitsOf(kept) !== digitsOf(number)
}

/** The significant digits of a number, in any spelling. */
function digitsOf(number: string): string | undefined {
  return /[1-9](\d*[1-9])?/.exec(number.replaceAll(/\.|e.*/gi, ''))?.[0]
}
