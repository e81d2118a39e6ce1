// Stores CloudEvents (https://cloudevents.io) in structured mode: each payload is the whole
// CloudEvent as one JSON document. The log returns it unchanged, and any other program can read it.
import { escapeTopic } from 'goethe/core'
import { HTTP } from 'cloudevents'

/** @import { LogEvent } from 'goethe/core' */
/** @import { CloudEvent } from 'cloudevents' */

const headers = { 'content-type': 'application/cloudevents+json; charset=utf-8' }
const encoder = new TextEncoder()

/**
 * Converts a CloudEvent to a payload for `append`.
 *
 * @template T
 * @param {CloudEvent<T>} event
 * @returns {Uint8Array}
 */
export function toPayload(event) {
  const { body } = HTTP.structured(event)
  return encoder.encode(String(body))
}

/**
 * Returns the CloudEvent that an event contains. Throws if the payload is not a CloudEvent.
 *
 * @param {LogEvent} event
 * @returns {CloudEvent<any>}
 */
export function fromEvent(event) {
  const found = /** @type {CloudEvent<any>} */ (HTTP.toEvent({ headers, body: event.text() }))
  found.validate()
  return found
}

/**
 * Returns the topic for a CloudEvent: its source, as `goethe import --topic-field source` uses it.
 * A source is a URI, but a topic cannot contain a colon, so `escapeTopic` writes
 * `https%3A//example.com`.
 *
 * @param {CloudEvent<any>} event
 */
export function topicOf(event) {
  return escapeTopic(event.source)
}
