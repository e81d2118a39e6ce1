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
} from './append-codec.js'
import {
  type ConsumeCommand,
  type ConsumeReport,
  decodeConsumeCommand,
  decodeConsumeReport,
  encodeConsumeCommand,
  encodeConsumeReport,
} from './consume-codec.js'
import type { AppendAllResponse } from './gen/goethe/v1/append_pb.js'
import { Cluster } from './gen/goethe/v1/cluster_pb.js'
import { EventLog } from './gen/goethe/v1/event_log_pb.js'
import { Goethe } from './gen/io/typusomega/goethe/goethe_pb.js'
import {
  type AppendOutcome,
  decodeOutcomes,
  decodeReceipt,
  encodeOutcomes,
  encodeReceipt,
} from './outcome-codec.js'
import { type ReadPage, decodePages, encodePages } from './page-codec.js'
import { type ReadMessage, decodeRead, encodeRead } from './read-codec.js'
import { costOfMessage } from './request-cost.js'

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
  /** The cost of a request's bytes; see `costOfMessage`. */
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
const pagesCodec: Codec<readonly ReadPage[]> = { encode: encodePages, decode: decodePages }
const readCodec: Codec<ReadMessage> = { encode: encodeRead, decode: decodeRead }

const log = EventLog.method

/** The methods of goethe.v1.EventLog. */
export const eventLogMethods = {
  append: { ...methodOf(log.append), request: appendCodec, response: receiptCodec },
  appendStream: { ...methodOf(log.appendStream), request: appendsCodec, response: outcomesCodec },
  appendAll: methodOf(log.appendAll),
  read: { ...methodOf(log.read), response: readCodec },
  readPages: { ...methodOf(log.readPages), response: pagesCodec },
  seek: methodOf(log.seek),
  consume: { ...methodOf(log.consume), request: commandCodec, response: reportCodec },
  replayDeadLetters: methodOf(log.replayDeadLetters),
  openCursor: methodOf(log.openCursor),
  getCursor: methodOf(log.getCursor),
  commitCursor: methodOf(log.commitCursor),
  seekCursor: methodOf(log.seekCursor),
  deleteCursor: methodOf(log.deleteCursor),
  listCursors: methodOf(log.listCursors),
  listTopics: methodOf(log.listTopics),
  describeTopic: methodOf(log.describeTopic),
  histogram: methodOf(log.histogram),
  setRetention: methodOf(log.setRetention),
  trimTopic: methodOf(log.trimTopic),
  redactEvents: methodOf(log.redactEvents),
  deleteTopic: methodOf(log.deleteTopic),
  waitForErasure: methodOf(log.waitForErasure),
  verify: methodOf(log.verify),
  export: methodOf(log.export),
  import: methodOf(log.import),
  status: methodOf(log.status),
} as const

/** AppendAll with the codec of appends: its request has the same fields as an AppendStreamRequest. */
export const appendAllMethod: Method<readonly SentAppend[], AppendAllResponse> = {
  ...eventLogMethods.appendAll,
  request: { encode: encodeAppends, decode: (bytes) => decodeAppends(bytes, false) },
}

/** The methods of goethe.v1.Cluster. */
export const clusterMethods = {
  describeCluster: methodOf(Cluster.method.describeCluster),
  handOver: methodOf(Cluster.method.handOver),
  removeMember: methodOf(Cluster.method.removeMember),
  addMember: methodOf(Cluster.method.addMember),
  setMinInSync: methodOf(Cluster.method.setMinInSync),
  recover: methodOf(Cluster.method.recover),
} as const

/** The methods of the original Goethe's service, io.typusomega.goethe.Goethe. */
export const legacyMethods = {
  produce: methodOf(Goethe.method.produce),
  consume: methodOf(Goethe.method.consume),
} as const
