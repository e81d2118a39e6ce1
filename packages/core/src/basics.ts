/**
 * The errors, the clock and the waits of engine.ts, for the part of an engine that another package imports. A bundle that splits its
 * code would otherwise load all of engine.ts with that part. These names may change in any version.
 */
export { inTime, pause } from './contract/api/wait.js'
export { systemClock } from './contract/clock.js'
export {
  ArgumentError,
  GoetheError,
  type GoetheErrorCode,
  isGoetheError,
} from './contract/errors.js'
export { nextTurn } from './contract/support/next-turn.js'
