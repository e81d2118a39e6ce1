/** The gRPC methods that concern the whole log: Verify, Export, Import, Status and PurgeBucket. */
import type { ServerDuplexStream, ServerWritableStream } from '@grpc/grpc-js'
import type { GoetheError, TransferProgress } from '@goethe/core'
import {
  create,
  durabilityToMessage,
  errorToMessage,
  goetheError,
  messages,
  progressToMessage,
  verifyToMessage,
} from '@goethe/protocol'
import { purgeBucket, visibleBucket } from '../served-bucket.js'
import { storeReason } from '../store/store-reason.js'
import { version } from '../version.js'
import type { Call } from './grpc-call.js'
import { type StreamCall, write } from './grpc-stream.js'
import { incoming } from './incoming.js'

export async function verify(
  { log, signal }: StreamCall,
  stream: ServerWritableStream<messages.VerifyRequest, messages.VerifyResponse>,
): Promise<void> {
  for await (const step of log.verify({ signal })) {
    await write(stream, verifyToMessage(step), signal)
  }
}

export async function exportLog(
  { log, signal }: StreamCall,
  stream: ServerWritableStream<messages.ExportRequest, messages.ExportResponse>,
): Promise<void> {
  const damage: GoetheError[] = []
  const send = (fields: {
    chunk?: Uint8Array
    progress?: TransferProgress
    logId?: string
    point?: string
  }) => {
    const { progress, ...rest } = fields
    return write(
      stream,
      create(messages.ExportResponseSchema, {
        ...rest,
        damage: damage.splice(0).map((error) => errorToMessage(goetheError(error))),
        ...(progress !== undefined && { progress: progressToMessage(progress) }),
      }),
      signal,
    )
  }
  const { after, since } = stream.request
  let progress: TransferProgress | undefined
  const result = await log.exportTo(
    (chunk: Uint8Array) => send({ chunk, ...(progress && { progress }) }),
    {
      ...(since === '' ? { after } : { since }),
      onDamage: stream.request.skipDamaged ? (error) => damage.push(error) : undefined,
      signal,
      onProgress: (reached) => {
        progress = reached
      },
    },
  )
  await send({ progress: result, logId: result.logId, point: result.point ?? '' })
}

export async function importLog(
  { log, signal }: StreamCall,
  stream: ServerDuplexStream<messages.ImportRequest, messages.ImportResponse>,
): Promise<void> {
  async function* chunks(): AsyncGenerator<Uint8Array, void, undefined> {
    for await (const { chunk } of incoming<messages.ImportRequest>(stream, signal)) yield chunk
  }
  const result = await log.importFrom(chunks(), {
    signal,
    onProgress: (progress) => {
      // The import does not wait for a client that does not read the progress.
      if (stream.writableNeedDrain) return
      stream.write(create(messages.ImportResponseSchema, { progress: progressToMessage(progress) }))
    },
  })
  const last = {
    progress: progressToMessage(result),
    logId: result.logId,
    point: result.point ?? '',
    lackingTopics: result.lackingTopics ?? [],
  }
  await write(stream, create(messages.ImportResponseSchema, last), signal)
}

export async function status({ log, context, identity }: Call): Promise<messages.StatusResponse> {
  await context.database?.refresh()
  const ofLog = log.status()
  const { id, lastId, durability, indexIntervalMs, writable, pendingErasures } = ofLog
  const bucket = visibleBucket(ofLog, context, identity)
  const state = context.storeState()
  return create(messages.StatusResponseSchema, {
    logId: id,
    version,
    lastId,
    durability: durabilityToMessage(durability),
    indexIntervalMs: BigInt(indexIntervalMs),
    writable: writable && state.type === 'open',
    reason: storeReason(state, identity) ?? '',
    now: context.clock.now(),
    eventBytesMax: BigInt(context.config.eventBytesMax),
    messageBytesMax: BigInt(context.config.limits.messageBytesMax),
    pendingErasures: BigInt(pendingErasures),
    keepsTimes: true,
    placesTimes: true,
    ...(bucket && { bucket: bucketToMessage(bucket) }),
    ...(context.database && { postgres: context.database.statusFor(identity) }),
  })
}

function bucketToMessage({
  behindMs,
  behindBytes,
  restorableFrom,
  error,
  ...same
}: NonNullable<ReturnType<typeof visibleBucket>>): messages.BucketStatus {
  return create(messages.BucketStatusSchema, {
    ...same,
    behindMs: BigInt(Math.max(Math.round(behindMs), 0)),
    behindBytes: BigInt(Math.max(Math.round(behindBytes), 0)),
    ...(restorableFrom && { restorableFrom: BigInt(restorableFrom.getTime()) * 1_000_000n }),
    ...(error && { errorCode: error.code, errorMessage: error.message }),
  })
}

export async function purge({ context, identity }: Call): Promise<messages.PurgeBucketResponse> {
  await purgeBucket(context, identity)
  return create(messages.PurgeBucketResponseSchema)
}
