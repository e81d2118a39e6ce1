/** What Goethe's other packages use of `contract/backup`. */
export { exportEndBytesMax, isEndOfExport, recordsHashOf } from '../contract/backup/export-end.js'
export {
  type ExportOrigin,
  originOfExport,
  pointOfHeader,
} from '../contract/backup/export-point.js'
export { type Deletion, ExportWriter } from '../contract/backup/export-writer.js'
export { type ExportPart, readExport, readingExport } from '../contract/backup/read-export.js'
export {
  checkFollows,
  divergedExportError,
  importResult,
  lackingTopicsMax,
  otherHistoryError,
  ownChangesError,
  runningImportError,
  topicRefusal,
} from '../contract/backup/transfer-rules.js'
