/**
 * The gRPC method Consume. Each stream is one instance of a consumer: the client sends commands, such as acks and
 * credit for more events, and the server sends reports with deliveries. The first command opens the instance, or names
 * one that the client continues after a broken connection.
 */
import type { ServerDuplexStream } from '@grpc/grpc-js'
import {
  type ConsumeCommand,
  type ConsumeReport,
  create,
  knownOptions,
  messages,
  notEmpty,
  optionsFromMessage,
  unknownTimeError,
} from '@goethe/protocol'
import { type StreamCall, streamHeaders, write } from './grpc-stream.js'
import { startHeartbeats } from './heartbeats.js'
import { incoming } from './incoming.js'
import { admitWhileOpen } from './received-message.js'
import type { StreamedConsumer } from './streamed-consumer.js'
import type { StreamedConsumers } from './streamed-consumers.js'
import { pollIdle } from '../consume/idle-poll.js'
import type { WorkerStream } from '../served-workers.js'
import type { ServedLog } from '../store/served-log.js'
import { earlyStartWarnings } from './early-start.js'
import { carriedMs } from '@goethe/core/internal/format'

/** A worker must leave a frozen server within the ten seconds that its successor waits for it. */
const heartbeat = { intervalMs: 2000, message: { instance: '', deliveries: [], settlements: [] } }

/** Characters of a worker's name that count, because the log stores it. */
const workerIdMax = 100

export async function consume(
  consumers: StreamedConsumers,
  call: StreamCall,
  stream: ServerDuplexStream<ConsumeCommand, ConsumeReport>,
): Promise<void> {
  const commands = incoming<ConsumeCommand>(stream, call.signal, admitWhileOpen(call, stream))
  const first = await commands.next()
  if (first.done === true) return
  const open = notEmpty(first.value.open, "The field 'open' of the first message")
  const warnings = await earlyStartWarnings(call.log, call.context.clock, open)
  if (call.context.database !== undefined)
    return consumeFromDatabase(call, stream, { open, first: first.value, commands, warnings })
  const continued = consumers.find(open.instance, open, call.identity)
  if (continued === undefined && open.instance !== '' && call.context.cluster !== undefined) {
    // With a new name, the worker could not return to the instance that its leader may still have.
    const refusal = call.context.refusal()
    if (refusal !== undefined) throw refusal
  }
  const onWarning = (message: string): void => {
    call.context.logger.warn({ topic: open.topic, consumer: open.consumer }, message)
    consumer.warn(message)
  }
  const consumer: StreamedConsumer =
    continued ??
    consumers.add(
      call.log.consumer(open.topic, open.consumer, { onWarning, ...optionsFromMessage(open) }),
      open,
      call.identity,
    )
  const { send, heartbeats, refused } = beginAnswer(call, stream, open)
  const failed = consumer.attach(send, open.received, {
    tellsBegun: open.tellsBegun,
    selects: open.match.length > 0 || open.orderBy !== '',
  })
  for (const warning of warnings) onWarning(warning)
  let ended = false
  const readCommands = async (): Promise<void> => {
    let hasLeft = false
    if ((open.limit ?? open.limitEach) !== undefined) {
      const workerId = open.workerId.slice(0, workerIdMax) || consumer.instance
      consumer.claimSlots(workerId, first.value.busyCount ?? 0)
    }
    // `busy` and `busyCount` tell of the handlers that the worker still runs from before it reconnected. They keep
    // their values of `orderBy` and their slots of a limit.
    consumer.attend(first.value.busy ?? [], open.endsWithLog, open.instance || undefined)
    consumer.command(
      numbersBelongTo(first.value, consumer.instance) ? first.value : withoutPositions(first.value),
    )
    for (let next = await commands.next(); next.done !== true; next = await commands.next()) {
      consumer.command(next.value)
      // A client with `tellsEnd` repeats `open` in its last message, because a gateway may end a broken stream.
      if (next.value.open !== undefined) consumer.leave(next.value.open.received)
      hasLeft ||= next.value.open !== undefined
      await consumer.readyForCommand()
    }
    // A client that ends the stream has finished. One whose connection breaks may return.
    ended = hasLeft || !open.tellsEnd
    await consumer.settled()
  }
  try {
    await Promise.race([readCommands(), failed, refused])
  } finally {
    heartbeats?.stop()
    // If the instance continues on another connection, this stream must not end it.
    if (consumer.isAttached(send)) {
      const isOver = ended || consumer.hasFailed || call.context.stopping.aborted
      // After `interrupt`, the cursor still counts this worker, so the next server waits for its return.
      if (!ended && call.context.stopping.aborted) consumer.interrupt()
      if (isOver) await consumers.remove(consumer)
      else consumer.detach(() => void consumers.remove(consumer))
    }
  }
}

async function consumeFromDatabase(
  call: StreamCall,
  stream: ServerDuplexStream<ConsumeCommand, ConsumeReport>,
  received: Pick<WorkerStream, 'open' | 'first' | 'commands' | 'warnings'>,
): Promise<void> {
  const { context, identity: caller } = call
  const { topic, consumer } = received.open
  const onWarning = (message: string): void => context.logger.warn({ topic, consumer }, message)
  const options = { onWarning, ...optionsFromMessage(received.open) }
  // This checks the options and the caller's rights. Without `hold`, a consumer does nothing until somebody asks it for events.
  call.log.consumer(topic, consumer, { ...options, hold: undefined })
  const refusal = context.refusal()
  if (refusal !== undefined) throw refusal
  const { send, heartbeats, refused } = beginAnswer(call, stream, received.open)
  const isAvailable = (): boolean => !context.stopping.aborted && context.refusal() === undefined
  try {
    const served = context.database!.serveWorker({
      caller,
      options,
      send,
      isAvailable,
      ...received,
    })
    await Promise.race([served, refused])
  } finally {
    heartbeats?.stop()
  }
}

interface Answer {
  readonly send: WorkerStream['send']
  readonly heartbeats: ReturnType<typeof startHeartbeats>
  /**
   * Rejects at an event whose time is before 1970, if the client would misread that. `send` sends nothing from then on.
   */
  readonly refused: Promise<never>
}

function beginAnswer(
  call: StreamCall,
  stream: ServerDuplexStream<ConsumeCommand, ConsumeReport>,
  { earlyTimes }: messages.ConsumeOpen,
): Answer {
  const headers = streamHeaders(call.context)
  const heartbeats = startHeartbeats(stream, headers, {
    ...heartbeat,
    clock: call.context.clock,
  })
  const { promise: refused, reject } = Promise.withResolvers<never>()
  let isRefused = false
  const send = (report: ConsumeReport): Promise<void> => {
    const early = earlyTimes ? undefined : earlyTimeIn(report)
    if (early !== undefined) reject(unknownTimeError(early))
    isRefused ||= early !== undefined
    if (isRefused) return refused
    heartbeats?.announce(bytesIn(report))
    return write(stream, report.instance === '' ? report : { knownOptions, ...report }, call.signal)
  }
  stream.sendMetadata(headers)
  return { send, heartbeats, refused }
}

export async function waitForIdle(
  log: ServedLog,
  request: messages.WaitForIdleRequest,
): Promise<messages.WaitForIdleResponse> {
  const open = notEmpty(request.consumer, 'The consumer')
  const name = { topics: open.topic, consumer: open.consumer }
  const answer = await pollIdle(log, name, optionsFromMessage(open), request.waitForRetries)
  return create(messages.WaitForIdleResponseSchema, answer)
}

function earlyTimeIn({ deliveries }: ConsumeReport): Date | undefined {
  const ms = deliveries.map(({ attributes }) => carriedMs(attributes) ?? 0).find((one) => one < 0)
  return ms === undefined ? undefined : new Date(ms)
}

/** Counts 32 bytes for the numbers of each delivery. */
function bytesIn({ deliveries }: ConsumeReport): number {
  let bytes = 0
  for (const { payload, attributes, topic = '' } of deliveries)
    bytes += 32 + payload.length + (attributes?.size ?? 0) + topic.length
  return bytes
}

/** True if the delivery numbers in the opening message belong to this instance. */
function numbersBelongTo({ open }: ConsumeCommand, instance: string): boolean {
  return open?.instance === '' || open?.instance === instance
}

/**
 * Drops the delivery numbers of an earlier instance. The client does not know yet that it has a new
 * instance, so it waits for none of the new deliveries.
 */
function withoutPositions(command: ConsumeCommand): ConsumeCommand {
  return { ...command, begun: undefined, awaited: undefined }
}
