import { ArgumentError, type NewEvent } from '@goethe/core'
import type { EventAttributes } from '@goethe/core/internal/api'
import { checkAppend } from '@goethe/core/internal/append'
import { metadataDepthMax } from '@goethe/core/internal/basics'
import { InputError } from '../input-error.js'
import { isDeeperThan } from './json-fields.js'

/** What an event says about itself besides its payload. */
export type Attributes = Pick<NewEvent, 'type' | 'tags' | 'metadata'>

/** An event from the input that is about to be appended. */
export interface InputEvent {
  topic: string
  payload: Uint8Array
  /** Undefined if the event has no type, tags or metadata. */
  attributes?: EventAttributes | undefined
  /** UNIX nanoseconds. Undefined means the time at which the log receives the event. */
  time: bigint | undefined
  /** The log skips the event if its topic has one with this key. */
  key?: string | undefined
  /** True for an event of an export that is or has a record of the log. */
  keepRecords?: true | undefined
}

/** Returns an event as the log takes it. */
export function eventToAppend(
  payload: Uint8Array,
  attributes: EventAttributes | undefined,
): Uint8Array | NewEvent {
  if (attributes === undefined) return payload
  const { type, tags, metadata } = attributes
  return { payload, type, tags, metadata }
}

/**
 * Joins the attributes of an event with those of all events. The event's own type and members of its
 * metadata take precedence. Throws if the log would refuse them, so that the message can name the
 * place, and the events before it are appended.
 */
export function joinedAttributes(
  own: Attributes,
  all: EventAttributes | undefined,
  place: string,
  keepRecords = false,
): EventAttributes | undefined {
  if (own.type === undefined && !own.tags?.length && own.metadata === undefined) return all
  const hasMetadata = own.metadata !== undefined || all?.metadata !== undefined
  const joined = {
    type: own.type ?? all?.type,
    tags: [...(own.tags ?? []), ...(all?.tags ?? [])],
    metadata: hasMetadata ? { ...all?.metadata, ...own.metadata } : undefined,
  }
  try {
    return checkAppend('', joined, { keepRecords }).attributes?.[0]
  } catch (cause) {
    if (!(cause instanceof ArgumentError)) throw cause
    const reason = isDeeperThan(metadataDepthMax, joined.metadata)
      ? `The metadata of an event can be nested at most ${metadataDepthMax} levels deep`
      : cause.message
    const rowFault = 'an invalid type, tag or metadata'
    throw new InputError(`${place} is not a valid event: ${reason}`, { cause, rowFault })
  }
}
