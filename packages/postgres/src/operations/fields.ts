/** The fields that the requests and answers of several subjects have. */

/** The SQL asks only whether such a field is there, so `false` would count as true. */
export type Flag = true | undefined

/** An id, or a time in UNIX nanoseconds. It travels as text, because a number of JSON would lose digits. */
export type Id = string

export type NoRequest = Record<never, never>

/** Names a cursor. */
export interface CursorName {
  readonly topics: string
  readonly consumer: string
}

/** The items of a query; undefined for all events. */
export type Query = readonly object[] | undefined

/** The argument of `place_before` in cursors.sql. */
export type SeekTarget = { readonly id: Id } | { readonly sequence: number }

/** The type `search` of matching.sql. */
export interface Search {
  readonly topics?: readonly string[] | undefined
  readonly prefix?: string | undefined
  readonly types?: readonly string[] | undefined
  readonly tags?: readonly string[] | undefined
  readonly items?: readonly object[] | undefined
  /** With false, a prefix has only the dead letters of the topics that it selects. */
  readonly skips_copies?: boolean | undefined
  readonly skips_letters?: boolean | undefined
  /** The search looks only at these events, in this order. */
  readonly ids?: readonly Id[] | undefined
}
