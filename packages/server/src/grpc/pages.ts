/**
 * Builds a *page*: the first events of a read, in one message. If the page says `more`, the client gets the rest with
 * the streaming method Read. So after any problem, an empty page with `more` is a correct response.
 *
 * A page normally has stored blocks. If the request has `load`, a complete page may have the more compact list of
 * events `loaded` instead.
 *
 * A *point* names a state of the log's history. A client passes its last one when it continues, so that `continuity`
 * can refuse a read that would skip events after the writer of a bucket was replaced.
 */
import { topicsOfCursor } from '@goethe/core/internal/arguments'
import type { BlockRange } from '@goethe/core/internal/format'
import {
  type ReadPage,
  eventLogMethods,
  isPeriodRequest,
  messages,
  notEmpty,
  positionToMessage,
  readTopicsFromMessage,
  selectorToMessage,
} from '@goethe/protocol'
import { beginCursor, cursorToOpen } from './cursor-service.js'
import type { StreamCall } from './grpc-stream.js'
import { asBlocks } from './read-blocks.js'
import { bytesIn, eventsIn, highestIdIn, readOptions } from './read-service.js'
import { sentRanges } from './sent-ranges.js'
import { hasMissedNothing } from '../store/cursor-check.js'
import { continuityOf } from '../store/read-continuity.js'

/** A page ends with the first block that makes it this large. */
const pageBytes = 64 * 1024

export const nothingRead: ReadPage['read'] = { ranges: [], beganAfter: undefined }

type PageRequest = Pick<messages.PageRequest, 'number' | 'read' | 'load'>

/** Answers OpenCursor, together with the first page of the cursor's read. */
export async function openCursorWithPage(
  call: StreamCall,
  request: messages.OpenCursorRequest,
): Promise<messages.OpenCursorResponse> {
  const { topic, match, pageLimit, skipTrimmed } = request
  const cursor = cursorToOpen(call.log, request)
  const opened = await beginCursor(cursor, request)
  const read: messages.ReadRequest = {
    $typeName: 'goethe.v1.ReadRequest',
    topics: selectorToMessage(topicsOfCursor(topic)),
    from: positionToMessage({ after: opened.id }),
    match,
    attributes: true,
    mergedBlocks: true,
    keyTags: true,
    reverse: false,
    follow: false,
    consistency: messages.Consistency.LOCAL,
  }
  if (pageLimit) read.limit = pageLimit
  const page = await pageOf(call, { number: 0n, read, load: false })
  // This saves the client from asking whether a trim has removed events that the cursor has not handled.
  opened.pageIsChecked = !skipTrimmed && (await hasMissedNothing(() => cursor))
  opened.page = eventLogMethods.readPages.response.encode([page])
  return opened
}

/** Never rejects. */
export async function pageOf(call: StreamCall, request: PageRequest): Promise<ReadPage> {
  try {
    return await readPage(call, request)
  } catch {
    // The caller asks again with Read, which reports errors.
    return { number: Number(request.number), read: nothingRead, more: true }
  }
}

async function readPage(
  { log, context, identity, signal }: StreamCall,
  request: PageRequest,
): Promise<ReadPage> {
  const number = Number(request.number)
  const read = notEmpty(request.read, 'The read')
  context.admission.request(identity)
  const topics = notEmpty(readTopicsFromMessage(read.topics), 'Which topics to read')
  const options = readOptions(read, signal)
  // If a trim overtakes the page, the caller asks again with Read.
  const reader = log.read(topics, { ...options, follow: false, skipTrimmed: false })
  const ranges: BlockRange[] = []
  // Only the events of one topic, in their order, have the shorter form.
  const mayLoad = request.load && typeof topics === 'string' && topics !== '*' && !read.reverse
  let bytes = 0
  let more = false
  for await (const some of reader.blocks()) {
    for (const range of asBlocks(some, read.reverse)) ranges.push(...sentRanges(range, read))
    bytes = bytesIn(ranges)
    more = bytes >= pageBytes
    if (more) break
  }
  const continuity = continuityOf(log, context, { topics, options, point: read.point })
  if (read.point !== undefined) await continuity?.check()
  // A concurrent trim may have left a gap. `decide` trusts a complete page, but checks what it gets from Read.
  if (reader.hasTornBlocks) return { number, read: nothingRead, more: true }
  context.metrics.read('grpc', eventsIn(ranges), bytes)
  const byTime = isPeriodRequest(read)
  if (more || !mayLoad || ranges.length < 2) {
    // No client continues or commits a complete page that it has requested with `load`, so that page needs no point.
    const needsPoint = ranges.length > 0 && (more || !request.load)
    const point =
      needsPoint && continuity ? await continuity.pointOf(highestIdIn(ranges)) : undefined
    return { number, read: { ranges, beganAfter: undefined, point }, more, byTime }
  }
  const loaded = ranges.flatMap((range) => range.events())
  return { number, read: nothingRead, more, loaded, byTime }
}
