/** What Goethe's other packages use of `contract/text`. */
export { bytesOfBase64 } from '../contract/text/base64.js'
export { calendarDatesOfDigits } from '../contract/text/date-readings.js'
export {
  type DateParts,
  datePartsOf,
  offsetMinutesOf,
  timeOfParts,
  timeOfText,
} from '../contract/text/date-text.js'
export { ageOfText, durationOfText, textOfDuration } from '../contract/text/duration-text.js'
export type { ParsedText } from '../contract/text/parsed-text.js'
export {
  durationInWords,
  formatCount,
  formatDuration,
  formatSize,
  plural,
} from '../contract/text/quantity-text.js'
export { readableJson } from '../contract/text/readable-json.js'
export { sizeOfText, textOfSize } from '../contract/text/size-text.js'
export { bytesOfText, putText } from '../contract/text/utf8.js'
