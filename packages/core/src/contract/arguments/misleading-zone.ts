/**
 * Warns of names of time zones that the runtime knows, but perhaps not as people mean them: 'BST' is Bangladesh, and
 * 'EST' has no summer time. Released programs may use these names, so the log accepts them.
 */
import { warn } from '../warnings/warn.js'

/** Warns once for each name in a process. It ignores an unknown name, which the log refuses. */
export function warnOfMisleadingZone(timeZone: string): void {
  const name = timeZone.toUpperCase()
  const isAbbreviation = /^(?!UTC|UCT|GMT)[A-Z]{3}$/.test(name)
  const [, sign, hours] = /^ETC\/GMT([+-])([1-9]\d?)$/.exec(name) ?? []
  if (!isAbbreviation && sign === undefined) return
  let zone: string
  try {
    zone = new Intl.DateTimeFormat('en', { timeZone }).resolvedOptions().timeZone
  } catch {
    return
  }
  const meaning = isAbbreviation ? zone : `UTC${sign === '+' ? '-' : '+'}${hours}`
  warn(
    'GOETHE_MISLEADING_ZONE',
    `The log takes the time zone '${timeZone}' for ${meaning}. Name the place that you mean, such as 'Europe/London'.`,
    { subject: name },
  )
}
