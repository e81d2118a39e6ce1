import type { Run } from './verdict.js'

/** What an append knows after it has run the schema. */
export interface CheckedData {
  readonly type: string
  readonly version: number
  /** The data that the program gave. */
  readonly json: string
  /** The same before it became JSON; undefined for a payload. */
  readonly given: unknown
  readonly output: unknown
  /** Runs the schema on other data. */
  readonly run: Run
  /** Throws ArgumentError if a read could not check the output. `isOwnInput`: the schema has returned it for its JSON. */
  readonly assertCheckable: (isOwnInput: boolean) => void
}

/** What an append stores. A field of the metadata that is undefined removes one that the program has copied. */
export interface StoredForm {
  readonly json: string
  readonly metadata: Readonly<Record<string, unknown>>
}

export type FormOf = (data: CheckedData) => StoredForm

/** Version 1 needs no field. */
export function versionField(version: number): number | undefined {
  return version === 1 ? undefined : version
}
