/**
 * The runtime knows some abbreviations of time zones, but not as people mean them: 'BST' is Bangladesh, and 'EST' has no
 * summer time. The check is for what callers pass. `TimeZone` takes these names, because stored schedules have them.
 */
import { ArgumentError } from '../errors.js'

/** The names of three letters that have one meaning. */
const unambiguous = /^(UTC|UCT|GMT|CET|EET|MET|WET|CAT|EAT|HST|JST|PRC|ROC|ROK)$/i

export function isAmbiguousZone(timeZone: string): boolean {
  return /^[a-z]{3}$/i.test(timeZone) && !unambiguous.test(timeZone)
}

/** Throws ArgumentError if the option `timeZone` is such an abbreviation. */
export function checkUnambiguousZone(timeZone: string): void {
  if (!isAmbiguousZone(timeZone)) return
  throw new ArgumentError(
    `'timeZone' must name a place, such as 'Europe/London', or an offset, such as '+01:00', because an ` +
      `abbreviation can mean several offsets; got '${timeZone}'`,
  )
}
