/**
 * The log compares a producer's retry with the stored events, but a schema may generate other values for it. So an
 * event whose data the schema changes gets a digest of the unchanged values, which the log compares instead.
 */
import type { NewEvent, Payload } from '@goethe/core'
import { producerDigestName } from '@goethe/core/internal/append'
import { contentHash } from '@goethe/core/internal/format'
import { bytesOfText } from '@goethe/core/internal/text'
import { withMetadata } from '../new-events.js'
import { dataOfJson, jsonOf } from './data-fields.js'
import { isObject } from './same-output.js'

export function withProducerDigest(
  given: Payload | NewEvent,
  checked: Payload | NewEvent,
): Payload | NewEvent {
  if (checked === given) return checked
  const [before, after] = [jsonOf(given as NewEvent), jsonOf(checked as NewEvent)]
  if (before === after) return checked
  const kept = unchanged(dataOfJson(before), dataOfJson(after))
  const digest = contentHash(bytesOfText(JSON.stringify([kept, (given as NewEvent).tags])))
  return withMetadata(checked, { [producerDigestName]: String(digest) })
}

/** It has only stored values, so the digest tells nothing about a password that the schema drops. */
function unchanged(given: unknown, stored: unknown): unknown {
  if (!isObject(given) || !isObject(stored)) return given === stored ? given : null
  return Object.keys(stored)
    .filter((name) => Object.hasOwn(given, name))
    .map((name) => [name, unchanged(given[name], stored[name])])
}
