/** ReadPages: answers many short reads and calls through one stream. */
import { type BlockRange, nextTurn } from '@goethe/core/internal'
import type { ServerDuplexStream } from '@grpc/grpc-js'
import {
  type ReadPage,
  type messages,
  isPeriodRequest,
  notEmpty,
  readTopicsFromMessage,
} from '@goethe/protocol'
import { type StreamCall, streamHeaders, write } from './grpc-stream.js'
import { incoming } from './incoming.js'
import { admitWhileOpen } from './received-message.js'
import { asBlocks } from './read-blocks.js'
import { bytesIn, eventsIn, highestIdIn, readOptions } from './read-service.js'
import { sentRanges } from './sent-ranges.js'
import { shortCalls } from './short-calls.js'
import { continuityOf } from '../store/read-continuity.js'

type PageStream = ServerDuplexStream<messages.ReadPagesRequest, readonly ReadPage[]>

/** A page ends with the first block that makes it this large. */
const pageBytes = 64 * 1024

/** Reads of one stream that run at the same time; it limits the memory for their pages. */
const pagesAtATime = 64

/**
 * After so many reads of a message, the stream sends their pages before it begins others. The client then works
 * on those while the server reads on.
 */
const pagesPerTurn = 25

const nothingRead: ReadPage['read'] = { ranges: [], beganAfter: undefined }

export async function readPages(call: StreamCall, stream: PageStream): Promise<void> {
  const { signal, context } = call
  const answers = new Answers(stream, signal)
  stream.sendMetadata(streamHeaders(context))
  let running = 0
  let wake: () => void = () => undefined
  signal.addEventListener('abort', () => wake(), { once: true })
  const progress = (): Promise<void> =>
    new Promise((resolve) => {
      wake = resolve
    })
  const runCall = shortCalls(call, stream)
  let runningCalls = 0
  const answer = async (request: messages.PageRequest): Promise<void> => {
    running++
    if (request.call === undefined) await answers.send(await pageOf(call, request), running === 1)
    else {
      runningCalls++
      const { response, error } = await runCall(request.call)
      const number = Number(request.number)
      await answers.send({ number, read: nothingRead, more: false, response, error }, running === 1)
      runningCalls--
    }
    running--
    wake()
  }
  const requests = incoming<messages.ReadPagesRequest>(stream, signal, admitWhileOpen(call, stream))
  try {
    for await (const { pages } of requests) {
      for (const [index, request] of pages.entries()) {
        if (index > 0 && index % pagesPerTurn === 0) await afterSending()
        signal.throwIfAborted()
        void answer(request)
        while (running >= pagesAtATime && !signal.aborted) await progress()
      }
    }
    while (running > 0 && !signal.aborted) await progress()
  } finally {
    // A call that has begun gets its answer, even if its token expires or the server stops. Its caller would repeat it otherwise.
    while (runningCalls > 0) await progress()
  }
}

/** Ready pages are written in the next turn, and HTTP/2 sends them in the one after. */
async function afterSending(): Promise<void> {
  await nextTurn()
  await nextTurn()
}

async function pageOf(call: StreamCall, request: messages.PageRequest): Promise<ReadPage> {
  try {
    return await readPage(call, request)
  } catch {
    // The caller asks again with Read, which reports errors.
    return { number: Number(request.number), read: nothingRead, more: true }
  }
}

async function readPage(
  { log, context, identity, signal }: StreamCall,
  request: messages.PageRequest,
): Promise<ReadPage> {
  const number = Number(request.number)
  const read = notEmpty(request.read, 'The read')
  context.admission.request(identity)
  const topics = notEmpty(readTopicsFromMessage(read.topics), 'Which topics to read')
  const options = readOptions(read, signal)
  const reader = log.read(topics, { ...options, follow: false })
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
  // A decision trusts a complete page, but checks what it gets from Read.
  if (reader.hasTornBlocks) return { number, read: nothingRead, more: true }
  context.metrics.read('grpc', eventsIn(ranges), bytes)
  const byTime = isPeriodRequest(read)
  if (more || !mayLoad || ranges.length < 2) {
    // Nothing continues or commits a complete load, so it needs no point.
    const needsPoint = ranges.length > 0 && (more || !request.load)
    const point =
      needsPoint && continuity ? await continuity.pointOf(highestIdIn(ranges)) : undefined
    return { number, read: { ranges, beganAfter: undefined, point }, more, byTime }
  }
  const loaded = ranges.flatMap((range) => range.events())
  return { number, read: nothingRead, more, loaded, byTime }
}

/** Sends pages as they get ready. One message holds all that are. */
class Answers {
  readonly #stream: PageStream
  readonly #signal: AbortSignal
  #ready: ReadPage[] = []
  #sending: Promise<void> | undefined

  constructor(stream: PageStream, signal: AbortSignal) {
    this.#stream = stream
    this.#signal = signal
  }

  /** Resolves when the page was sent, or the caller has gone away. */
  send(page: ReadPage, isLone: boolean): Promise<void> {
    this.#ready.push(page)
    this.#sending ??= this.#send(isLone)
    return this.#sending
  }

  async #send(isLone: boolean): Promise<void> {
    try {
      // A message costs more than a short read, so the reads that end in this turn share one.
      await (isLone ? Promise.resolve() : nextTurn())
      this.#signal.throwIfAborted()
      while (this.#ready.length > 0) await write(this.#stream, this.#ready.splice(0), this.#signal)
    } catch {
      // The stream is ending, and owes only the outcomes of calls.
      const owed = this.#ready
        .splice(0)
        .filter((page) => (page.response ?? page.error) !== undefined)
      if (owed.length > 0 && this.#stream.writable) this.#stream.write(owed)
    } finally {
      this.#sending = undefined
    }
  }
}
