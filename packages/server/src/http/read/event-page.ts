/** Sends events as one page, which most clients load as a whole. */
import { Readable } from 'node:stream'
import { type LogEvent, type ReadTopics, isGoetheError } from '@goethe/core'
import { isBefore, textOfPeriodEvent } from '@goethe/core/internal/arguments'
import { type OrderedReadOptions, isMissedByRead, logOrderKey } from '@goethe/core/internal/read'
import { isPeriod } from '@goethe/core/internal/time'
import type { FastifyReply, FastifyRequest } from 'fastify'
import type { ServerContext } from '../../server-context.js'
import type { Continuity } from '../../store/read-continuity.js'
import { hasMissedNothing } from '../../store/cursor-check.js'
import { noteFailedStream } from '../call/answer-errors.js'
import { logOf } from '../call/call.js'
import { chunkLength, oneAhead } from './event-feed.js'
import type { PageFormat } from './page-format.js'

/** Limits a page in events and payload bytes. */
const pageEvents = 1000
const pageEventsMax = 10_000
const pageBytesMax = 8 * 1024 * 1024

interface Page {
  readonly topics: ReadTopics
  readonly options: OrderedReadOptions
  /** Appended to `next`, to keep a bound in time that `from` had, because `next` replaces `from`. */
  readonly nextSuffix: string
  readonly continuity: Continuity | undefined
  readonly format: PageFormat
  /**
   * The name of a cursor over these topics. After the read, the server checks that no trim has removed its unhandled
   * events.
   */
  readonly checkCursor: string | undefined
}

export async function sendPage(
  context: ServerContext,
  request: FastifyRequest,
  reply: FastifyReply,
  page: Page,
): Promise<FastifyReply> {
  const text = pageText(context, request, page)
  void reply.type(`${page.format.mediaType}; charset=utf-8`)
  // Reads the first part before sending anything. An error can then still set the status of the
  // response.
  const first = await text.next()
  if (first.done === true) return reply.send(`${first.value}\n`)
  const start = first.value
  const whole = async function* (): AsyncGenerator<string> {
    yield start
    try {
      yield `${yield* text}\n`
    } catch (error) {
      if (isGoetheError(error) && !request.call.gone.aborted)
        noteFailedStream(context, request, error)
      throw error
    }
  }
  return reply.send(Readable.from(whole(), oneAhead))
}

/**
 * Formats a page only as fast as the client reads it. Otherwise a client that does not read would
 * keep the whole page in memory. Yields full chunks and returns the rest, which for most pages is
 * all.
 */
async function* pageText(
  context: ServerContext,
  request: FastifyRequest,
  { topics, options, nextSuffix, continuity, format, checkCursor }: Page,
): AsyncGenerator<string, string> {
  const limit = Math.min(options.limit ?? pageEvents, pageEventsMax)
  // One event more than the page has shows whether there is a next page.
  const signal = request.call.gone
  const log = logOf(request)
  const events = log.read(topics, { ...options, limit: limit + 1, signal })
  let text = format.start
  let count = 0
  let bytes = 0
  let last: LogEvent | undefined
  let highestId = 0n
  let hasMore = false
  try {
    for await (const event of events) {
      hasMore = count === limit || (count > 0 && bytes + event.payload.length > pageBytesMax)
      if (hasMore) break
      if (count > 0) text += ','
      text += format.event(event)
      count++
      bytes += event.payload.length
      last = event
      if (continuity !== undefined && event.id > highestId) highestId = event.id
      if (text.length < chunkLength) continue
      yield text
      text = ''
    }
  } catch (error) {
    // The page ends before the damage, and the request for the next one gets the error.
    const endsAtDamage = count > 0 && isGoetheError(error, 'GOETHE_CORRUPT')
    // If a trim has overtaken the read only after the page was full, the page itself has no gap.
    if (!endsAtDamage && !(count === limit && isMissedByRead(error))) throw error
    hasMore = true
  }
  context.metrics.read('http', count, bytes)
  const point = last && continuity && (await continuity.pointOf(highestId))
  const next = hasMore ? last && nextOf(last, options) + nextSuffix : undefined
  const isChecked =
    checkCursor !== undefined &&
    (await hasMissedNothing(() => log.cursor(topics, checkCursor, { match: options.match })))
  return text + format.end(next, point, isChecked || undefined)
}

/** Returns the position at which the next page begins. */
function nextOf(last: LogEvent, options: OrderedReadOptions): string {
  const { id } = last
  const { from, reverse } = options
  if (isPeriod(options)) {
    const word = reverse === true || 'before' in Object(from) ? 'before' : 'after'
    return `${word}:${textOfPeriodEvent(last, options[logOrderKey])}`
  }
  if (isBefore(from)) return `before:${digitsOf(id)}`
  return reverse === true ? digitsOf(id - 1n) : `after:${digitsOf(id)}`
}

/** A number with few digits would count as a sequence. Events of early 1970 have such short ids. */
function digitsOf(id: bigint): string {
  return String(id).padStart(17, '0')
}
