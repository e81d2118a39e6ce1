/** What Goethe's other packages use of `contract/schedule`. */
export { Calendar } from '../contract/schedule/calendar.js'
export { checkRecurring, timesOfOccurrence } from '../contract/schedule/occurrence.js'
export { scheduledStartMetadata } from '../contract/schedule/scheduled-after.js'
export { checkRunScheduled, checkScheduled } from '../contract/schedule/scheduled-check.js'
export { type Setback, SetbackWatch, timeAfterSetback } from '../contract/schedule/wrong-clock.js'
