/** What Goethe's other packages use of `contract/format`. */
export { BlockError } from '../contract/format/block-error.js'
export { encodeEvents, partsOf, withoutHiddenTags } from '../contract/format/block-parts.js'
export { BlockRange } from '../contract/format/block-range.js'
export {
  Block,
  blockHeaderBytes,
  checksumOfBlock,
  crc32OfBlock,
  encodeBlock,
  payloadBytesInBlock,
} from '../contract/format/block.js'
export { BytePool } from '../contract/format/byte-pool.js'
export { conditionOfText, textOfCondition } from '../contract/format/condition-text.js'
export { contentHash } from '../contract/format/content-hash.js'
export { crc32Of } from '../contract/format/crc32.js'
export { decodeCursor, encodeCursor, newCursor } from '../contract/format/cursor-entry.js'
export { interruptedIdsOf, interruptedQuery } from '../contract/format/cursor-queries.js'
export type { CursorRecord } from '../contract/format/cursor-record.js'
export {
  isCopyWithin,
  originOf,
  originalOf,
  originsOf,
  topicsOf,
} from '../contract/format/dead-letter-origin.js'
export { encodeAttributes } from '../contract/format/encode-attributes.js'
export type { ExportHeader } from '../contract/format/export-header.js'
export {
  type LogFeature,
  exportVersionOf,
  featureFacts,
  featuresOf,
  featuresOfExport,
  formatOf,
  hasFeature,
  logFeatures,
  replicatedFormat as logFormatMax,
} from '../contract/format/features.js'
export {
  putUint32LittleEndian,
  putUint64LittleEndian,
  uint64BigEndian,
  uint64LittleEndian,
} from '../contract/format/fixed-integers.js'
export type { InheritedWork } from '../contract/format/inherited-work.js'
export { isSearchedTag, storedAttributes } from '../contract/format/key-tags.js'
export { noteCrc32 } from '../contract/format/known-crc32.js'
export type { RecordType } from '../contract/format/marked-ranges.js'
export { putNumber, takeNumber, viewOf } from '../contract/format/numbers.js'
export {
  hasRecords,
  isOwnTopic,
  ownTopicPrefix,
  streamTags,
} from '../contract/format/own-records.js'
export { ProducerResults } from '../contract/format/producers.js'
export type { StoredReport } from '../contract/format/projection-record.js'
export { type Redactor, isErased, isRedacted } from '../contract/format/redaction-mark.js'
export type { StoredReplays } from '../contract/format/replay-record.js'
export type { StoredRetentionTime } from '../contract/format/retention-time-record.js'
export type { SequenceRange } from '../contract/format/sequence-ranges.js'
export type { Span } from '../contract/format/span-record.js'
export { carriedMs, timeTagMarks } from '../contract/format/time-tags.js'
export { withTime } from '../contract/format/timed-attributes.js'
export { putVarint, varintBytes, varintEnd, varintOf } from '../contract/format/varint.js'
export {
  type WaitingContent,
  decodeWaiting,
  encodeWaiting,
} from '../contract/format/waiting-record.js'
export { type StoredSpan, isDelayed } from '../contract/format/work-ahead.js'
