/** Reads the frames of an export, and checks their order. */
import { partsOfName } from '../arguments/waiting-position.js'
import { GoetheError } from '../errors.js'
import { Block } from '../format/block.js'
import { BlockError } from '../format/block-error.js'
import { type ExportHeader, readHeader, readVersion } from '../format/export-header.js'
import { type LogFeature, featuresOfExport } from '../format/features.js'
import type { RecordType } from '../format/marked-ranges.js'
import { RecordError, RecordReader } from '../format/record.js'
import { type TopicRecord, decodeRetention, decodeTopicRecord } from '../format/topic-record.js'
import { type FrameType, decodeFrames } from '../format/transfer-frame.js'
import { importedBlocksMax } from '../limits.js'
import type { Deletion } from './export-writer.js'
import type { Retention } from '../api/topic-api.js'

export interface ExportedTopic {
  readonly record: TopicRecord
  /** Consumers of the exported log keep the events after this id from the retention. */
  readonly heldId: bigint | undefined
}

/** The content of one frame. The `bytes` of a record are valid only until the next frame. */
export type ExportPart =
  | { type: 'header'; header: ExportHeader; features: readonly LogFeature[] }
  | ({ type: 'topic'; topic: string } & ExportedTopic)
  | { type: 'commit'; id: bigint; blocks: readonly Block[] }
  | { type: 'deletions'; deletions: readonly Deletion[] }
  | { type: 'retention'; topic: string; retention: Retention | null }
  | { type: RecordType; topic: string; name: string; bytes: Uint8Array }
  | { type: 'end'; lastId: bigint }

/** Rejects with GOETHE_CORRUPT if the export is damaged or incomplete, and with GOETHE_FORMAT if it is too new. */
export async function* readExport(source: AsyncIterable<Uint8Array>): AsyncGenerator<ExportPart> {
  let last: FrameType | undefined
  for await (const { type, content } of decodeFrames(source)) {
    if (!mayFollow(type, last))
      throw corrupt(`The export has a ${type} frame in the wrong place; use an intact backup`)
    last = type
    yield readingExport(() => partOf(type, new RecordReader(content)))
  }
  if (last === undefined) throw corrupt('This is not an export: it has no header')
  if (last !== 'end')
    throw corrupt('The export is incomplete; to continue, import the complete export')
}

/** Runs a decoder, and turns its errors into GOETHE_CORRUPT. */
export function readingExport<Result>(decode: () => Result): Result {
  try {
    return decode()
  } catch (cause) {
    if (!(cause instanceof RecordError || cause instanceof BlockError)) throw cause
    const message = `A part of the export is corrupt: ${cause.message}; use an intact backup`
    throw new GoetheError('GOETHE_CORRUPT', message, { cause })
  }
}

function mayFollow(type: FrameType, last: FrameType | undefined): boolean {
  if (type === 'header' || last === undefined) return type === 'header' && last === undefined
  return type === 'topic' ? last === 'header' || last === 'topic' : last !== 'end'
}

function partOf(type: FrameType, reader: RecordReader): ExportPart {
  if (type === 'header') return headerOf(reader)
  if (type === 'commit') return commitOf(reader)
  if (type === 'end') {
    // These are the numbers of events and bytes.
    reader.number()
    reader.number()
    return { type, lastId: reader.id() }
  }
  const topic = reader.text()
  if (type === 'topic') {
    const record = decodeTopicRecord(reader.bytes())
    return { type, topic, record, heldId: reader.ended ? undefined : reader.id() }
  }
  if (type !== 'waiting') return { type, topic, name: reader.text(), bytes: reader.bytes() }
  // The frame of a scheduled event has one text, 'topic:key'.
  const waiting = partsOfName(topic)
  return { type, topic: waiting.topic, name: waiting.key, bytes: reader.bytes() }
}

function headerOf(reader: RecordReader): ExportPart {
  const version = readVersion(reader)
  const features = featuresOfExport(version)
  if (features !== undefined)
    return { type: 'header', header: readHeader(reader, version), features }
  throw new GoetheError(
    'GOETHE_FORMAT',
    `The export has version ${version}, which this version of Goethe does not know. ` +
      'Import it with a newer version',
  )
}

function commitOf(reader: RecordReader): ExportPart {
  const [id, count] = [reader.id(), reader.number()]
  // A commit without blocks carries other data, and its id tells which: 0 for deleted topics, and 1 for a retention.
  if (id === 0n && count === 0 && !reader.ended) {
    const deletions: Deletion[] = []
    while (!reader.ended)
      deletions.push({ topic: reader.text(), lastId: reader.id(), atId: reader.id() })
    return { type: 'deletions', deletions }
  }
  if (id === 1n && count === 0 && !reader.ended)
    return { type: 'retention', topic: reader.text(), retention: decodeRetention(reader.bytes()) }
  if (count > importedBlocksMax) {
    throw corrupt(
      `A commit of the export has ${count} blocks, but can have at most ${importedBlocksMax}; use an intact backup`,
    )
  }
  const blocks: Block[] = []
  // Each block is a copy, because the source may change or reuse its bytes.
  while (blocks.length < count)
    blocks.push(Block.decode(reader.text(), new Uint8Array(reader.bytes())))
  return { type: 'commit', id, blocks }
}

function corrupt(message: string): GoetheError {
  return new GoetheError('GOETHE_CORRUPT', message)
}
