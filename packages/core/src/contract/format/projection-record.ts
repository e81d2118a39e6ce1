/** The last report of a projection. It is the last field of the record of a cursor, which earlier versions skip. */
import type { FailedEvent, ProjectionState } from '../api/projection-api.js'
import type { ReadTopics } from '../api/read-api.js'
import { isTopicList } from '../arguments/position.js'
import { projectionStates } from '../arguments/projection-report.js'
import type { RecordReader, RecordWriter } from './record.js'

export interface StoredReport {
  readonly name: string
  readonly topics: ReadTopics
  readonly version: number
  readonly lastId: bigint
  readonly state: ProjectionState
  /** The text of a `HashedQuery`. */
  readonly query: string
  readonly error: StoredError | undefined
  /** True if the report came from a program that sends heartbeats while it runs. Release 0.3 skips it. */
  readonly hasInstance: boolean
}

export interface StoredError {
  /** UNIX nanoseconds. */
  readonly at: bigint
  readonly attempts: number
  /** Undefined once no earlier record can have a message that an erasure would miss. */
  readonly message: string | undefined
  readonly event: FailedEvent | undefined
}

export function writeReport(writer: RecordWriter, report: StoredReport): void {
  const { name, topics, version, lastId, state, query, error } = report
  writeTopics(writer.text(name), topics)
  writer.number(version).id(lastId).number(projectionStates.indexOf(state)).text(query)
  writer.number(Number(error !== undefined))
  if (error !== undefined) writeError(writer, error)
  if (report.hasInstance) writer.number(1)
}

function writeError(writer: RecordWriter, { at, attempts, message, event }: StoredError): void {
  writer
    .id(at)
    .number(attempts)
    .number(Number(message !== undefined))
  if (message !== undefined) writer.text(message)
  writer.number(Number(event !== undefined))
  if (event !== undefined) writer.text(event.topic).id(event.id).number(event.sequence)
}

export function readReport(reader: RecordReader): StoredReport {
  const optional = <Value>(read: () => Value): Value | undefined =>
    reader.number() === 0 ? undefined : read()
  return {
    name: reader.text(),
    topics: readTopics(reader),
    version: reader.number(),
    lastId: reader.id(),
    state: projectionStates[reader.number()] ?? 'failed',
    query: reader.text(),
    error: optional(() => ({
      at: reader.id(),
      attempts: reader.number(),
      message: optional(() => reader.text()),
      event: optional(() => ({ topic: reader.text(), id: reader.id(), sequence: reader.number() })),
    })),
    hasInstance: !reader.ended && reader.number() === 1,
  }
}

/** 0 and a topic or '*', 1 and a prefix, or one more than the length of a list and its topics. */
function writeTopics(writer: RecordWriter, topics: ReadTopics): void {
  if (typeof topics === 'string') writer.number(0).text(topics)
  else if (!isTopicList(topics)) writer.number(1).text(topics.prefix)
  else {
    writer.number(topics.length + 1)
    for (const topic of topics) writer.text(topic)
  }
}

function readTopics(reader: RecordReader): ReadTopics {
  const kind = reader.number()
  if (kind === 0) return reader.text()
  if (kind === 1) return { prefix: reader.text() }
  return Array.from({ length: kind - 1 }, () => reader.text())
}
