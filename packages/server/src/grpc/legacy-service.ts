/**
 * The service of the original Goethe, so that its clients keep working.
 *
 * - `Produce` appends one event.
 * - `Consume` is a conversation. The client sends a cursor, and gets it back with the next event in
 *   it. To commit that event and get the next one, the client sends this cursor again.
 *
 * At the end of the topic the stream ends with RESOURCE_EXHAUSTED. These clients then open another
 * stream, again and again.
 */
import {
  type ServerDuplexStream,
  type ServerUnaryCall,
  type ServiceDefinition,
  type UntypedServiceImplementation,
  type sendUnaryData,
  status,
} from '@grpc/grpc-js'
import { GoetheError, type LogEvent, isGoetheError } from '@goethe/core'
import { create, legacyMethods, messages } from '@goethe/protocol'
import type { ServerContext } from '../server-context.js'
import { append } from './append-service.js'
import { type Call, CallRecord, answer, beginUnaryCall } from './grpc-call.js'
import { type StreamCall, serveStream, write } from './grpc-stream.js'
import { incoming } from './incoming.js'
import { LegacyConsumption } from './legacy-consumption.js'
import { watchFences } from './legacy-fences.js'
import { LegacyWorker } from './legacy-worker.js'
import { lazyDefinition, methodDefinition } from './method-definition.js'

type CursorStream = ServerDuplexStream<messages.LegacyCursor, messages.LegacyCursor>

/** The service in the form that grpc-js takes. */
export function legacyService(context: ServerContext): {
  definition: ServiceDefinition
  implementation: UntypedServiceImplementation
} {
  const onFenced = watchFences(context)
  return {
    definition: {
      produce: methodDefinition(legacyMethods.produce),
      consume: lazyDefinition(legacyMethods.consume, 0),
    } as ServiceDefinition,
    implementation: {
      produce: (
        call: ServerUnaryCall<messages.LegacyEvent, messages.LegacyEvent>,
        callback: sendUnaryData<messages.LegacyEvent>,
      ) => {
        const record = new CallRecord(context, 'LegacyProduce', 'request', call.metadata)
        const work = async () => produce(await beginUnaryCall(context, call), call.request)
        answer(record, work, callback)
      },
      consume: (stream: CursorStream) => {
        serveStream(context, 'LegacyConsume', stream, (call) => consume(call, stream, onFenced))
      },
    },
  }
}

/** Appends an event. The log gives it a new id, and ignores the one in the request. */
async function produce(
  call: Call,
  { topic, payload }: messages.LegacyEvent,
): Promise<messages.LegacyEvent> {
  const name = given(topic?.id, 'topic.id')
  if (payload.length === 0) throw missing('payload')
  const { firstId } = await append(call, {
    topic: name,
    payloads: [payload],
    expect: undefined,
    producer: undefined,
    time: undefined,
  })
  return create(messages.LegacyEventSchema, { id: String(firstId), topic: { id: name }, payload })
}

async function consume(
  call: StreamCall,
  stream: CursorStream,
  onFenced: ReturnType<typeof watchFences>,
): Promise<void> {
  const { log, signal } = call
  const { legacySharing } = call.context.config
  let consumption: LegacyConsumption | LegacyWorker | undefined
  let names: { topic: string; consumer: string } | undefined
  try {
    for await (const cursor of incoming<messages.LegacyCursor>(stream, signal)) {
      const { topic, consumer } = namesOf(cursor)
      const id = idOf(cursor.currentEvent?.id)
      if (names === undefined || consumption === undefined) {
        names = { topic, consumer }
        // With `legacySharing`, streams share the events as workers of a consumer. Otherwise each takes its cursor.
        consumption = legacySharing
          ? new LegacyWorker(call, names, id)
          : new LegacyConsumption(log, names, id, signal)
      } else {
        if (topic !== names.topic || consumer !== names.consumer) {
          throw invalid('A stream can serve only one consumer of one topic; open another stream')
        }
        if (id === undefined) throw missing('current_event.id')
        await consumption.commit(id)
      }
      const event = await consumption.next()
      if (event === undefined) {
        endOfTopic(stream, topic)
        return
      }
      await write(stream, cursorAt(event, consumer), signal)
    }
  } catch (error) {
    if (!legacySharing && names !== undefined && isGoetheError(error, 'GOETHE_FENCED'))
      onFenced(names)
    throw error
  } finally {
    await consumption?.close()
  }
}

/**
 * Ends the stream at the end of the topic. The original's clients expect an error status for it,
 * although nothing has failed.
 */
function endOfTopic(stream: CursorStream, topic: string): void {
  const details = `There are no more events in topic '${topic}'`
  stream.emit(
    'error',
    Object.assign(new Error(details), { code: status.RESOURCE_EXHAUSTED, details }),
  )
}

function cursorAt({ id, topic, payload }: LogEvent, consumer: string): messages.LegacyCursor {
  return create(messages.LegacyCursorSchema, {
    topic: { id: topic },
    consumer,
    currentEvent: { id: String(id), topic: { id: topic }, payload },
  })
}

function namesOf({ topic, consumer }: messages.LegacyCursor): { topic: string; consumer: string } {
  return { topic: given(topic?.id, 'topic.id'), consumer: given(consumer, 'consumer') }
}

function given(text: string | undefined, field: string): string {
  if (text === undefined || text === '') throw missing(field)
  return text
}

/** Returns undefined for an empty id, which these clients send if they have none. */
function idOf(text: string | undefined): bigint | undefined {
  if (text === undefined || text === '') return undefined
  const id = /^\d{1,20}$/.test(text) ? BigInt(text) : idsEnd
  if (id < idsEnd) return id
  throw invalid(`current_event.id must be UNIX nanoseconds in decimal; got ${JSON.stringify(text)}`)
}

/** Greater than every id. */
const idsEnd = 2n ** 64n - 1n

function missing(field: string): GoetheError {
  return invalid(`${field} must not be empty`)
}

function invalid(message: string): GoetheError {
  return new GoetheError('GOETHE_INVALID_ARGUMENT', message)
}
