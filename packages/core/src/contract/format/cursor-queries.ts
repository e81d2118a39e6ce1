/** The queries with which a cursor is read, as its record keeps them. */
import type { RecordReader, RecordWriter } from './record.js'

export interface StoredQuery {
  /** That of a `HashedQuery`; empty for all events. */
  readonly text: string
  /** How much longer new events wait for a worker with this query while other workers run. */
  readonly waitMs: number
}

interface QueryFields {
  readonly queries?: readonly StoredQuery[] | undefined
  readonly workers?: number | undefined
}

/** No type of an event has a control character. */
const workersMark = '\u0004'

/**
 * Adds the number of workers, as a query for a type that no event has. A released version would read a further field
 * as the report of a projection, but such a query changes nothing for it.
 */
export function queriesToStore({
  queries,
  workers,
}: QueryFields): readonly StoredQuery[] | undefined {
  if (workers === undefined) return queries
  const count = { text: `${workersMark}${workers}\u0001\u0003`, waitMs: 0 }
  return [...(queries ?? [{ text: '', waitMs: 0 }]), count]
}

export function writeQueries(writer: RecordWriter, queries: readonly StoredQuery[]): void {
  writer.number(queries.length)
  for (const { text, waitMs } of queries) writer.text(text).number(waitMs)
}

export function readQueries(reader: RecordReader): QueryFields {
  const queries = Array.from({ length: reader.number() }, () => ({
    text: reader.text(),
    waitMs: reader.number(),
  }))
  const last = queries.at(-1)?.text
  if (last?.startsWith(workersMark) !== true) return { queries }
  queries.pop()
  const isAll = queries.length === 1 && queries[0]!.text === '' && queries[0]!.waitMs === 0
  return { queries: isAll ? undefined : queries, workers: Number.parseInt(last.slice(1), 10) }
}

/** Begins the query that notes interrupted events. */
const interruptedMark = '\u0005'

/**
 * Notes the events whose handlers have begun, although no attempt counts and no delay is stored. Like the number of
 * workers, it is a query for a type that no event has.
 */
export function interruptedQuery(ids: Iterable<bigint>): StoredQuery {
  return { text: `${interruptedMark}${[...ids].join()}\u0001\u0003`, waitMs: 0 }
}

export function isInterruptedQuery({ text }: StoredQuery): boolean {
  return text.startsWith(interruptedMark)
}

export function interruptedIdsOf(queries: readonly StoredQuery[] = []): bigint[] {
  return queries.find(isInterruptedQuery)?.text.match(/\d+/g)?.map(BigInt) ?? []
}
