import type { RepeatedColumns } from './repeated-columns.js'

/** The part of an input that becomes one event. */
export interface InputRecord {
  readonly payload: Uint8Array
  /** Where it is in the input. Messages begin with it: `Line 3 of events.ndjson`. */
  readonly place: string
  /** Whether it is a row of a table. All rows have the same fields. */
  readonly isRow?: true
  readonly row?: WrittenRow
  /** The payload of a row as text and as a value, so that nobody has to parse it again. */
  readonly json?: { text: string; value: Readonly<Record<string, string>> } | undefined
}

/** A line or a row that cannot become an event. */
export type BadRow = Partial<Pick<InputRecord, 'payload' | 'row'>>

/** A row as its table has it, so that a caller can set it aside. */
export interface WrittenRow {
  /** The same object for all rows of a table. */
  readonly table: WrittenTable
  /** Returns UTF-8, with or without the end of its line. Only a bad row needs it. */
  readonly toBytes: () => Uint8Array
  /** True if a stray quotation mark may have made it of several rows. */
  readonly mayJoinRows: boolean
}

export interface WrittenTable {
  /** Undefined if options name the columns. */
  readonly header: Uint8Array | undefined
  readonly delimiter: string
  /** Undefined if all columns have different names. */
  readonly repeatedColumns: RepeatedColumns | undefined
}
