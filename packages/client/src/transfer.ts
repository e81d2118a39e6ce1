/**
 * Verify, export and import through a server. After a broken connection they fail and do not
 * resume.
 */
import {
  type ByteSink,
  type ExportOptions,
  GoetheError,
  type ImportOptions,
  type TransferResult,
  type VerifyOptions,
  type VerifyStep,
} from '@goethe/core'
import { checkExport, checkImport, outputOf } from '@goethe/core/internal/arguments'
import { abortedError } from '@goethe/core/internal/basics'
import {
  create,
  errorFromMessage,
  eventLogMethods,
  messages,
  progressFromMessage,
  verifyFromMessage,
} from '@goethe/protocol'
import { once } from 'node:events'
import { answersOf } from './append/answers.js'
import { openDuplex, openRead } from './connection/calls.js'
import type { Connection } from './connection/connection.js'
import { deadlineOf } from './connection/waiting.js'

/** Bytes of an import in one message. */
const chunkBytes = 256 * 1024

export async function* verifyRemote(
  connection: Connection,
  { signal }: VerifyOptions,
): AsyncGenerator<VerifyStep, void, undefined> {
  const deadline = deadlineOf(connection)
  const client = await connection.acquire(deadline, signal)
  const metadata = await connection.metadata(deadline, signal)
  const request = create(messages.VerifyRequestSchema)
  const stream = openRead(client, eventLogMethods.verify, request, metadata)
  for await (const message of answersOf<messages.VerifyResponse>(connection, signal, stream)) {
    const step = verifyFromMessage(message)
    if (step !== undefined) yield step
  }
}

export async function exportRemote(
  connection: Connection,
  sink: ByteSink,
  options: ExportOptions,
): Promise<TransferResult> {
  const after = checkExport(options)
  const output = outputOf(sink)
  const { signal, onDamage, onProgress } = options
  try {
    if (signal?.aborted) throw abortedError(signal)
    const deadline = deadlineOf(connection)
    const client = await connection.acquire(deadline, signal)
    const metadata = await connection.metadata(deadline, signal)
    const request = create(messages.ExportRequestSchema, {
      after,
      since: options.since ?? '',
      skipDamaged: onDamage !== undefined,
    })
    const stream = openRead(client, eventLogMethods.export, request, metadata)
    let result: TransferResult | undefined
    for await (const message of answersOf<messages.ExportResponse>(connection, signal, stream)) {
      const { chunk, progress, logId, point } = message
      for (const damage of message.damage) onDamage?.(errorFromMessage(damage))
      if (chunk.length > 0) await output.write(chunk)
      // Only the last message has the log's id, and its progress is the result.
      if (logId === '') {
        if (progress !== undefined) onProgress?.(progressFromMessage(progress))
      } else if (progress !== undefined)
        result = { ...progressFromMessage(progress), logId, ...(point && { point }) }
    }
    if (result === undefined) throw brokenOff('export')
    await output.close()
    return result
  } catch (error) {
    await output.abort(error)
    throw error
  }
}

export async function importRemote(
  connection: Connection,
  source: AsyncIterable<Uint8Array>,
  options: ImportOptions,
): Promise<TransferResult> {
  checkImport(source, options)
  const { signal, onProgress } = options
  if (signal?.aborted) throw abortedError(signal)
  const deadline = deadlineOf(connection)
  const client = await connection.acquire(deadline, signal)
  const metadata = await connection.metadata(deadline, signal)
  const stream = openDuplex(client, eventLogMethods.import, metadata)
  const state: SourceState = { isAwaited: true, broken: undefined }
  const receive = async (): Promise<TransferResult> => {
    let result: TransferResult | undefined
    const answers = answersOf<messages.ImportResponse>(
      connection,
      signal,
      stream,
      () => state.isAwaited,
    )
    for await (const { progress, logId, point, lackingTopics } of answers) {
      if (progress === undefined) continue
      const known = progressFromMessage(progress)
      // Only the last message has the log's id, and its progress is the result.
      if (logId === '') onProgress?.(known)
      else
        result = {
          ...known,
          logId,
          ...(point && { point }),
          ...(lackingTopics.length > 0 && { lackingTopics }),
        }
    }
    if (result === undefined) throw brokenOff('import')
    return result
  }
  const received = receive()
  const send = async (): Promise<void> => {
    for await (const chunk of chunksOf(source)) {
      if (stream.destroyed) return
      state.isAwaited = false
      if (!stream.write(create(messages.ImportRequestSchema, { chunk }))) {
        await Promise.race([once(stream, 'drain'), received])
      }
      state.isAwaited = true
    }
    state.isAwaited = false
  }
  const sent = send().then(
    () => {
      stream.end()
    },
    (error: unknown) => {
      // The server imports what it has received; this error explains why there is no more.
      state.broken = { by: error }
      state.isAwaited = false
      stream.end()
    },
  )
  try {
    const [result] = await Promise.all([received, sent])
    if (state.broken === undefined) return result
  } catch (error) {
    if (state.broken === undefined) throw error
  }
  throw state.broken.by
}

interface SourceState {
  /** True while the server waits for the source. Its silence then is no timeout. */
  isAwaited: boolean
  /** The error that ended the source. */
  broken: { by: unknown } | undefined
}

/** Splits bytes into pieces of a size that suits messages. */
async function* chunksOf(
  source: AsyncIterable<Uint8Array>,
): AsyncGenerator<Uint8Array, void, undefined> {
  let parts: Uint8Array[] = []
  let size = 0
  for await (const bytes of source) {
    for (let at = 0; at < bytes.length; at += chunkBytes) {
      const part = bytes.subarray(at, at + chunkBytes)
      size += part.length
      // The source may fill the same buffer again, so a part that waits for more is a copy.
      parts.push(size < chunkBytes ? new Uint8Array(part) : part)
      if (size < chunkBytes) continue
      yield Buffer.concat(parts)
      parts = []
      size = 0
    }
  }
  if (size > 0) yield Buffer.concat(parts)
}

function brokenOff(what: string): GoetheError {
  return new GoetheError(
    'GOETHE_UNAVAILABLE',
    `The server ended the ${what} before it was complete; start it again`,
  )
}
