/** Compares the stored queries of two waits. Waits with other tags are about other things, so they may share an event. */
import type { EventQuery } from '@goethe/core'

interface Item {
  readonly types: readonly string[] | undefined
  readonly tags: string
}

export function sharesTags(one: string, other: string): boolean {
  return itemsOf(one).some(({ tags }) => itemsOf(other).some((item) => item.tags === tags))
}

/** True if the wider query has the same tags as the narrow one, and all of its types. */
export function covers(wider: string, narrow: string): boolean {
  return itemsOf(narrow).every((own) =>
    itemsOf(wider).some(
      ({ types, tags }) =>
        tags === own.tags &&
        (types === undefined || own.types?.every((type) => types.includes(type)) === true),
    ),
  )
}

function itemsOf(query: string): Item[] {
  return [JSON.parse(query) as EventQuery]
    .flat()
    .map(({ types, tags = [] }) => ({ types, tags: JSON.stringify([...new Set(tags)].sort()) }))
}
