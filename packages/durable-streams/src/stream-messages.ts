/**
 * The messages of a stream as events. In a stream of JSON, each element of a body is a message.
 * Otherwise a body is one message, and readers get the bytes of all messages in a row.
 */
import { GoetheError, type LogEvent } from '@goethe/core'
import {
  base64Of,
  checkJsonText,
  elementsOfJson,
  isJson,
  textOf,
  textOfBody,
} from '@goethe/protocol/text'
import { jsonType } from './stream-record.js'

/** Returns the type without its parameters, in lower case. */
export function mediaTypeOf(contentType: string): string {
  return contentType.split(';', 1)[0]!.trim().toLowerCase()
}

export function isJsonStream(contentType: string): boolean {
  return mediaTypeOf(contentType) === jsonType
}

/** True if the messages are text, so that they can be sent as they are in server-sent events. */
export function isTextStream(contentType: string): boolean {
  return isJsonStream(contentType) || mediaTypeOf(contentType).startsWith('text/')
}

/** Returns the messages of a body; none if it is empty. Throws GOETHE_INVALID_ARGUMENT. */
export function messagesOf(
  contentType: string,
  body: Uint8Array,
  charset: string | undefined,
  onMessage: () => void,
): Uint8Array[] {
  if (body.length === 0) return []
  if (!isJsonStream(contentType)) return [body]
  const text = textOfBody(body, 'The body', charset)
  const isList = checkJsonText(text, 'The body')
  return (isList ? elementsOfJson(text, onMessage) : [text]).map((message) => Buffer.from(message))
}

/** Like `messagesOf`, for an append, which must have a message. */
export function someMessagesOf(
  contentType: string,
  body: Uint8Array,
  charset: string | undefined,
  onMessage: () => void,
): Uint8Array[] {
  const messages = messagesOf(contentType, body, charset, onMessage)
  if (messages.length > 0) return messages
  throw new GoetheError('GOETHE_INVALID_ARGUMENT', 'The body is an empty array; append a message')
}

/** Returns the messages as the body of an answer. */
export function bodyOf(contentType: string, events: readonly LogEvent[]): Buffer {
  if (isJsonStream(contentType)) return Buffer.from(jsonOf(events))
  return Buffer.concat(events.map(({ payload }) => payload))
}

export function jsonOf(events: readonly LogEvent[]): string {
  return `[${events.map(({ payload }) => valueOf(payload)).join(',')}]`
}

/** Other APIs can append anything, and one wrong message would make the whole list unreadable. */
function valueOf(payload: Uint8Array): string {
  const text = textOf(payload)
  if (text === undefined) return `"${base64Of(payload)}"`
  return isJson(text) ? text : JSON.stringify(text)
}
