/** The part of an input that becomes one event. */
export interface InputRecord {
  readonly payload: Uint8Array
  /** Where it is in the input. Messages begin with it: `Line 3 of events.ndjson`. */
  readonly place: string
  /** Whether it is a row of a table. All rows have the same fields. */
  readonly isRow?: true
}
