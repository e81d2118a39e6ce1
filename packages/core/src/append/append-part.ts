import type { Expectation, ProducerSequence } from '../api/append-api.js'
import type { CheckedQuery } from '../arguments/event-query.js'
import type { CheckedTopics } from '../arguments/position.js'
import type { EventAttributes } from '../api/event-attributes.js'

/** The events that prevent an append. */
export interface CheckedConflict {
  selector: CheckedTopics
  /** Undefined for all events. */
  query: CheckedQuery | undefined
  after: bigint
}

/** Events for one topic. They get one range of sequences, or none is appended. */
export interface AppendPart {
  topic: string
  payloads: readonly Uint8Array[]
  /** One element for each payload; undefined if no event has attributes. */
  attributes?: readonly (EventAttributes | undefined)[] | undefined
  expect: Expectation | undefined
  unless?: CheckedConflict | undefined
  producer: ProducerSequence | undefined
  /** UNIX nanoseconds. */
  time: bigint | undefined
  keepRecords?: true | undefined
}

/** Parts that are appended atomically. */
export interface AppendRequest {
  parts: readonly AppendPart[]
}
