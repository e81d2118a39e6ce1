/** Formats a number with separators, such as 12,310. */
export function formatCount(number: number): string {
  return number.toLocaleString('en-US')
}
