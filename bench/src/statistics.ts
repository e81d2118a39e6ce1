export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b)
  const middle = sorted.length >> 1
  if (sorted.length === 0) return NaN
  if (sorted.length % 2 === 1) return sorted[middle]!
  return (sorted[middle - 1]! + sorted[middle]!) / 2
}

/** Returns the greatest distance of a value from the median, relative to the median. */
export function spread(values: readonly number[]): number {
  const center = median(values)
  return Math.max(...values.map((value) => Math.abs(value / center - 1)))
}

export function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0)
}
