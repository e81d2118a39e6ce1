const decimalUnits = ['B', 'kB', 'MB', 'GB', 'TB', 'PB']

/** Formats a number with separators between thousands: `116,196`. */
export function formatCount(count: number): string {
  return Math.round(count).toLocaleString('en-US')
}

/** Formats a number of bytes in the largest suitable unit: `17.4 MB`. */
export function formatSize(bytes: number): string {
  let value = bytes
  let unit = 0
  while (value >= 999.5 && unit < decimalUnits.length - 1) {
    value /= 1000
    unit++
  }
  const digits = unit === 0 || value >= 99.5 ? 0 : 1
  return `${value.toFixed(digits)} ${decimalUnits[unit]}`
}

/** Formats a number with its noun: `1 event`, `2,000 events`. */
export function plural(count: number, noun: string): string {
  return `${formatCount(count)} ${noun}${count === 1 ? '' : 's'}`
}
