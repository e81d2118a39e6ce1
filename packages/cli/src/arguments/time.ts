/** Formats a date in ISO 8601, and leaves out milliseconds that are zero. */
export function formatTime(date: Date): string {
  return date.toISOString().replace(/\.000Z$/, 'Z')
}
