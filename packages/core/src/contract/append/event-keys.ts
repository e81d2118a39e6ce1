/** Leaves out the events of an append whose `key` is already in use. A *part* has the call's events for one topic. */
import type { GoetheError } from '../errors.js'
import type { AppendPart, KeyContent, PartKey } from './append-part.js'
import { isSameContent } from './part-keys.js'
import { eventKeyConflict } from './refusals.js'

/**
 * Returns the parts without the events whose keys their topic has, or an earlier event of the call. A part may be left
 * without events. Returns an error if one of those keys stands for other content.
 */
export function withoutUsedKeys(
  parts: readonly AppendPart[],
  storedContentOf: (key: PartKey) => KeyContent | undefined,
): AppendPart[] | GoetheError {
  const ofCall = new Map<string, KeyContent>()
  const rest: AppendPart[] = []
  for (const part of parts) {
    const { eventKeys = [] } = part
    const newIndexes: number[] = []
    for (let index = 0; index < eventKeys.length; index++) {
      const key = eventKeys[index]!
      const first = ofCall.get(key.tag) ?? storedContentOf(key)
      if (first === undefined) {
        ofCall.set(key.tag, key)
        newIndexes.push(index)
      } else if (!isSameContent(first, key))
        return eventKeyConflict(part.topic, part.keys![index]!.key)
    }
    rest.push(newIndexes.length === eventKeys.length ? part : withEventsAt(part, newIndexes))
  }
  return rest
}

function withEventsAt(part: AppendPart, indexes: readonly number[]): AppendPart {
  const picked = <Item>(items: readonly Item[]): Item[] => indexes.map((index) => items[index]!)
  return {
    ...part,
    payloads: picked(part.payloads),
    attributes: part.attributes && picked(part.attributes),
    times: part.times && picked(part.times),
    keys: picked(part.keys!),
    eventKeys: picked(part.eventKeys!),
  }
}
