/**
 * Multiplies a decimal text without a sign by a unit and rounds to the nearest integer: `1.5` of 1000 is 1500.
 * Exact, unlike floating-point numbers.
 */
export function timesUnit(decimal: string, unit: number): bigint {
  const [whole = '', fraction = ''] = decimal.split('.')
  const scale = 10n ** BigInt(fraction.length)
  return (BigInt(whole + fraction) * BigInt(unit) + scale / 2n) / scale
}
