/**
 * Errors on the wire: inside a message as goethe.v1.Error, and for calls that fail in the trailer
 * `grpc-status-details-bin`, which holds a google.rpc.Status
 * (`{int32 code = 1; string message = 2; repeated google.protobuf.Any details = 3}`).
 */
import { create, fromBinary, toBinary } from '@bufbuild/protobuf'
import { BinaryReader, BinaryWriter, WireType } from '@bufbuild/protobuf/wire'
import { ArgumentError, GoetheError, type GoetheErrorDetails, type SchemaIssue } from '@goethe/core'
import { codeOfStatus, grpcStatusOf, isErrorCode } from './error-status.js'
import { type Error as ErrorMessage, ErrorSchema } from '../gen/goethe/v1/error_pb.js'
import { withoutSystemText } from './system-text.js'

/** The trailer of a failed call with details beyond its status. */
export const detailsTrailer = 'grpc-status-details-bin'

/** A long list can have an issue for each member, and many gRPC clients take only 8 KiB of trailers. */
const issuesLengthMax = 4000

const typeUrl = `type.googleapis.com/${ErrorSchema.typeName}`

/**
 * Converts any error to a GoetheError that callers may see. Wrong arguments and defects get their
 * own codes for the network, and messages of the operating system stay in the server.
 */
export function goetheError(error: unknown): GoetheError {
  if (error instanceof GoetheError) return withoutSystemText(error)
  if (error instanceof ArgumentError) {
    const details = error.issues === undefined ? {} : { issues: firstIssues(error.issues) }
    return new GoetheError('GOETHE_INVALID_ARGUMENT', error.message, { cause: error, details })
  }
  return new GoetheError('GOETHE_INTERNAL', 'The server has a defect; see its log for details', {
    cause: error,
  })
}

function firstIssues(issues: readonly SchemaIssue[]): readonly SchemaIssue[] {
  let length = 0
  const end = issues.findIndex(
    (issue) => (length += JSON.stringify(issue).length) > issuesLengthMax,
  )
  return end === -1 ? issues : issues.slice(0, end)
}

export function errorToMessage({ code, message, details }: GoetheError): ErrorMessage {
  const { topic = '', consumer = '', leader = '', leaderUrl = '', lastId } = details
  const { firstId, firstSequence, lastSequence, expectedSequence, retryDelayMs } = details
  return create(ErrorSchema, {
    code,
    message,
    topic,
    consumer,
    leader,
    leaderUrl,
    idempotencyKey: details.idempotencyKey ?? '',
    needsNewerServer: details.needsNewerServer ?? false,
    isOvertaken: details.isOvertaken ?? false,
    issuesJson: details.issues === undefined ? '' : JSON.stringify(details.issues),
    ...(firstId !== undefined && { firstId }),
    ...(firstSequence !== undefined && { firstSequence: BigInt(firstSequence) }),
    ...(lastId !== undefined && { lastId }),
    ...(lastSequence !== undefined && { lastSequence: BigInt(lastSequence) }),
    ...(expectedSequence !== undefined && { expectedSequence: BigInt(expectedSequence) }),
    ...(retryDelayMs !== undefined && { retryDelayMs: BigInt(Math.ceil(retryDelayMs)) }),
  })
}

/** An unknown code becomes GOETHE_INTERNAL, and the message names it. */
export function errorFromMessage(message: ErrorMessage): GoetheError {
  const details: GoetheErrorDetails = {}
  if (message.topic !== '') details.topic = message.topic
  if (message.consumer !== '') details.consumer = message.consumer
  if (message.leader !== '') details.leader = message.leader
  if (message.leaderUrl !== '') details.leaderUrl = message.leaderUrl
  if (message.idempotencyKey !== '') details.idempotencyKey = message.idempotencyKey
  if (message.firstId !== undefined) details.firstId = message.firstId
  if (message.firstSequence !== undefined) details.firstSequence = Number(message.firstSequence)
  if (message.lastId !== undefined) details.lastId = message.lastId
  if (message.lastSequence !== undefined) details.lastSequence = Number(message.lastSequence)
  if (message.expectedSequence !== undefined) {
    details.expectedSequence = Number(message.expectedSequence)
  }
  if (message.retryDelayMs !== undefined) details.retryDelayMs = Number(message.retryDelayMs)
  if (message.issuesJson !== '') details.issues = JSON.parse(message.issuesJson) as SchemaIssue[]
  if (message.needsNewerServer) details.needsNewerServer = true
  if (message.isOvertaken) details.isOvertaken = true
  if (isErrorCode(message.code)) return new GoetheError(message.code, message.message, { details })
  return new GoetheError('GOETHE_INTERNAL', `${message.code}: ${message.message}`, { details })
}

/** Encodes the trailer. */
export function encodeErrorDetails(error: GoetheError): Uint8Array {
  const any = new BinaryWriter()
    .tag(1, WireType.LengthDelimited)
    .string(typeUrl)
    .tag(2, WireType.LengthDelimited)
    .bytes(toBinary(ErrorSchema, errorToMessage(error)))
    .finish()
  return new BinaryWriter()
    .tag(1, WireType.Varint)
    .int32(grpcStatusOf(error.code))
    .tag(2, WireType.LengthDelimited)
    .string(error.message)
    .tag(3, WireType.LengthDelimited)
    .bytes(any)
    .finish()
}

/** Creates the error of a failed call from its status and, if present, its trailer. */
export function decodeError(status: number, message: string, trailer?: Uint8Array): GoetheError {
  const known = trailer === undefined ? undefined : decodeErrorDetails(trailer)
  return known ?? new GoetheError(codeOfStatus(status), message)
}

function decodeErrorDetails(bytes: Uint8Array): GoetheError | undefined {
  try {
    for (const any of fieldsOf(bytes, 3)) {
      const [url] = fieldsOf(any, 1)
      const [value] = fieldsOf(any, 2)
      if (url === undefined || value === undefined) continue
      if (new TextDecoder().decode(url) === typeUrl) {
        return errorFromMessage(fromBinary(ErrorSchema, value))
      }
    }
  } catch {
    // Unreadable details are ignored; the status is enough.
  }
  return undefined
}

/** Returns the length-delimited fields with this number. */
function fieldsOf(bytes: Uint8Array, wanted: number): Uint8Array[] {
  const reader = new BinaryReader(bytes)
  const found: Uint8Array[] = []
  while (reader.pos < reader.len) {
    const [field, wireType] = reader.tag()
    if (field === wanted && wireType === WireType.LengthDelimited) found.push(reader.bytes())
    else reader.skip(wireType, field)
  }
  return found
}
