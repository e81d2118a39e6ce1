/** Shared by Goethe's own packages. These names may change in any version: applications must not use them. */
export { EventWalk } from './format/event-excerpts.js'
export { checksumOfBlock, crc32OfBlock } from './format/block.js'
export { uint64BigEndian } from './format/fixed-integers.js'
export type { EventIndex, EventSearch, FoundEvents, Hit } from './store/event-index.js'
export { putText } from './text/utf8.js'
export { ByteCache } from './byte-cache.js'
export { fingerprintOf } from './append/fingerprint.js'
export { withoutKeys } from './format/block-parts.js'
export { isBefore, startOf } from './arguments/position.js'
export { startOfText } from './arguments/position-text.js'
export type { Drain } from './read/reader.js'
export {
  eventKeysPrefix,
  formatKey,
  isObligationKey,
  isPackKey,
  isReadLater,
  logIdKey,
  packPrefixes,
} from './store/log-keys.js'
