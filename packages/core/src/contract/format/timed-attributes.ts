/** Gives an event its time again after it has come without its hidden tags, as from a server or a dead letter. */
import type { EventAttributes } from '../api/event-attributes.js'
import { nanosecondsPerMs } from '../clock.js'
import { storedAttributes } from './key-tags.js'
import { timeTags } from './time-tags.js'

/** The attributes of the event with this id and this time in UNIX milliseconds. An event in order needs no others. */
export function withTime(
  attributes: EventAttributes | undefined,
  id: bigint,
  ms: number | undefined,
): EventAttributes | undefined {
  if (ms === undefined || Number.isNaN(ms) || ms === Number(id / nanosecondsPerMs))
    return attributes
  const tags = [...(attributes?.tags ?? []), ...timeTags(ms, id, id)]
  return storedAttributes(attributes?.type, tags, attributes?.metadataJson)
}
