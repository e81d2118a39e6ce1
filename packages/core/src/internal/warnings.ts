/** What Goethe's other packages use of `contract/warnings`. */
export {
  emitWarning,
  isFirstCheck,
  silenceWarnings,
  warn,
  warnOnce,
  warningText,
} from '../contract/warnings/warn.js'
