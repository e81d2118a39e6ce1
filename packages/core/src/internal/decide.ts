/** What Goethe's other packages use of `contract/decide`. */
export {
  isBlindCommand,
  isRefusedRetention,
  trimmedHistory,
  underlyingLog,
} from '../contract/decide/blind-commands.js'
export { decide } from '../contract/decide/decide.js'
export { fold } from '../contract/decide/fold.js'
export { erasing } from '../contract/decide/own-erasure.js'
