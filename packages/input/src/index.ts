/** Reads events from files and pipes, and appends them to any log. */
export { namedField } from './events/attribute-fields.js'
export { type Appended, BatchAppender } from './appending/batch-appender.js'
export { ChangedRowError, RefusedRowError } from './appending/row-refusal.js'
export { RowTrial } from './appending/row-trial.js'
export { decimalMarks } from './events/written-number.js'
export { type EventOptions, EventParser, hasFields } from './events/event-parser.js'
export { EventSorter } from './sorting/event-sorter.js'
export { ImportPlan } from './resuming/import-plan.js'
export { InputError, type InputFault } from './input-error.js'
export { inputFormats } from './input-format.js'
export type { BadRow, InputRecord, WrittenTable } from './records/input-record.js'
export { type InputOptions, recordsOf } from './input-records.js'
export { openInput, unreadable } from './bytes/input.js'
export { lastIdOf } from './appending/last-id.js'
export {
  RepeatedHourError,
  goesByOrder,
  repeatedHourMeanings,
  repeatedHourRules,
} from './times/repeated-hour.js'
export { type InputEvent, eventToAppend } from './events/new-event.js'
export { lineBytesMax } from './records/text-options.js'
export { LookalikeError } from './resuming/stored-rows.js'
export { RepeatedRowError } from './resuming/repeated-rows.js'
export { TrimmedRowError, mayHaveBegunWith } from './resuming/trimmed-rows.js'
export { shellWord } from './shell-word.js'
export { bytesEncoding } from './bytes/utf8-text.js'
