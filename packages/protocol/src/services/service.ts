/**
 * The methods of the service in the form that grpc-js needs: a path, two directions, and a codec
 * for each method. Methods that carry events have hand-written codecs, all others those of
 * protobuf-es.
 */
import { type DescMessage, type MessageShape, fromBinary, toBinary } from '@bufbuild/protobuf'
import type { Receipt } from '@goethe/core'
import {
  type SentAppend,
  type StreamedAppend,
  decodeAppend,
  decodeAppends,
  encodeAppend,
  encodeAppends,
} from '../codecs/append-codec.js'
import {
  type ConsumeCommand,
  type ConsumeReport,
  decodeConsumeCommand,
  decodeConsumeReport,
  encodeConsumeCommand,
  encodeConsumeReport,
} from '../codecs/consume-codec.js'
import { encodeEvent } from '../codecs/event-codec.js'
import type { AppendAllResponse } from '../gen/goethe/v1/append_pb.js'
import { Cluster } from '../gen/goethe/v1/cluster_pb.js'
import { EventLog } from '../gen/goethe/v1/event_log_pb.js'
import type { ReadPagesRequest } from '../gen/goethe/v1/read_pb.js'
import { Goethe } from '../gen/io/typusomega/goethe/goethe_pb.js'
import {
  type AppendOutcome,
  decodeOutcomes,
  decodeReceipt,
  encodeOutcomes,
  encodeReceipt,
} from '../codecs/outcome-codec.js'
import { type ReadPage, decodePages, encodePages } from '../codecs/page-codec.js'
import { decodePageRequests, encodePageRequests } from '../codecs/page-request-codec.js'
import { type ReadMessage, decodeRead, encodeRead } from '../codecs/read-codec.js'
import {
  decodeSeekRequest,
  decodeSeekResponse,
  encodeSeekRequest,
  encodeSeekResponse,
} from '../codecs/seek-codec.js'
import { costOfMessage } from '../fields/request-cost.js'

/** Converts messages to bytes and back. */
export interface Codec<T> {
  encode(value: T): Uint8Array
  /** Throws if the bytes are not such a message. */
  decode(bytes: Uint8Array): T
}

/** One method of a service. */
export interface Method<Request, Response> {
  /** `/package.Service/Method` */
  path: string
  requestStream: boolean
  responseStream: boolean
  request: Codec<Request>
  response: Codec<Response>
  /** Estimates the memory that a request takes once it is decoded. It stops counting beyond `costMax`. */
  costOf?: (bytes: Uint8Array, costMax: number) => number
}

/** Creates the codec of a message with protobuf-es. */
export function messageCodec<Desc extends DescMessage>(desc: Desc): Codec<MessageShape<Desc>> {
  return {
    encode: (message) => toBinary(desc, message),
    decode: (bytes) => fromBinary(desc, bytes),
  }
}

interface DescribedMethod {
  name: string
  parent: { typeName: string }
  methodKind: string
  input: DescMessage
  output: DescMessage
}

type MethodOf<Desc extends DescribedMethod> = Method<
  MessageShape<Desc['input']>,
  MessageShape<Desc['output']>
>

export function methodOf<Desc extends DescribedMethod>(desc: Desc): MethodOf<Desc> {
  return {
    path: `/${desc.parent.typeName}/${desc.name}`,
    requestStream: desc.methodKind === 'client_streaming' || desc.methodKind === 'bidi_streaming',
    responseStream: desc.methodKind === 'server_streaming' || desc.methodKind === 'bidi_streaming',
    costOf: (bytes, costMax) => costOfMessage(desc.input, bytes, costMax),
    request: messageCodec(desc.input) as Codec<MessageShape<Desc['input']>>,
    response: messageCodec(desc.output) as Codec<MessageShape<Desc['output']>>,
  }
}

type MethodsOf<Descs extends Record<string, DescribedMethod>> = {
  readonly [Name in keyof Descs]: MethodOf<Descs[Name]>
}

function methodsOf<Descs extends Record<string, DescribedMethod>>(descs: Descs): MethodsOf<Descs> {
  const entries = Object.entries(descs).map(([name, desc]) => [name, methodOf(desc)])
  return Object.fromEntries(entries) as MethodsOf<Descs>
}

const appendCodec: Codec<SentAppend> = { encode: encodeAppend, decode: decodeAppend }
const receiptCodec: Codec<Receipt> = { encode: encodeReceipt, decode: decodeReceipt }
const appendsCodec: Codec<readonly StreamedAppend[]> = {
  encode: encodeAppends,
  decode: (bytes) => decodeAppends(bytes),
}
const outcomesCodec: Codec<readonly AppendOutcome[]> = {
  encode: encodeOutcomes,
  decode: decodeOutcomes,
}
const commandCodec: Codec<ConsumeCommand> = {
  encode: encodeConsumeCommand,
  decode: decodeConsumeCommand,
}
const reportCodec: Codec<ConsumeReport> = {
  encode: encodeConsumeReport,
  decode: decodeConsumeReport,
}
const pageRequestsCodec: Codec<ReadPagesRequest> = {
  encode: encodePageRequests,
  decode: decodePageRequests,
}
const pagesCodec: Codec<readonly ReadPage[]> = { encode: encodePages, decode: decodePages }
const readCodec: Codec<ReadMessage> = { encode: encodeRead, decode: decodeRead }

const log = methodsOf(EventLog.method)

/** The methods of goethe.v1.EventLog. */
export const eventLogMethods = {
  ...log,
  append: { ...log.append, request: appendCodec, response: receiptCodec },
  appendStream: { ...log.appendStream, request: appendsCodec, response: outcomesCodec },
  read: { ...log.read, response: readCodec },
  readEvents: { ...log.readEvents, response: { ...log.readEvents.response, encode: encodeEvent } },
  readPages: { ...log.readPages, request: pageRequestsCodec, response: pagesCodec },
  seek: {
    ...log.seek,
    request: { encode: encodeSeekRequest, decode: decodeSeekRequest },
    response: { encode: encodeSeekResponse, decode: decodeSeekResponse },
  },
  consume: { ...log.consume, request: commandCodec, response: reportCodec },
} as const

/** AppendAll with the codec of appends: its request has the same fields as an AppendStreamRequest. */
export const appendAllMethod: Method<readonly SentAppend[], AppendAllResponse> = {
  ...eventLogMethods.appendAll,
  request: { encode: encodeAppends, decode: (bytes) => decodeAppends(bytes, false) },
}

/** The methods of goethe.v1.Cluster. */
export const clusterMethods = methodsOf(Cluster.method)

/** The methods of the original Goethe's service, io.typusomega.goethe.Goethe. */
export const legacyMethods = methodsOf(Goethe.method)
