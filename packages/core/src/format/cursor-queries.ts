/** The queries with which a cursor is read, as its record keeps them. */
import type { RecordReader, RecordWriter } from './record.js'

export interface StoredQuery {
  /** That of a `HashedQuery`; empty for all events. */
  readonly text: string
  /** How much longer new events wait for an instance with this query while other instances run. */
  readonly waitMs: number
}

export function writeQueries(writer: RecordWriter, queries: readonly StoredQuery[]): void {
  writer.number(queries.length)
  for (const { text, waitMs } of queries) writer.text(text).number(waitMs)
}

export function readQueries(reader: RecordReader): StoredQuery[] {
  return Array.from({ length: reader.number() }, () => ({
    text: reader.text(),
    waitMs: reader.number(),
  }))
}
