import { type CheckedQuery, type CheckedTopics, itemsOf } from '@goethe/core/internal/arguments'
import type { Search } from '../operations/fields.js'

/** With `skipsCopies`, the search leaves out the events for which core's `isCopyWithin` is true. */
export function searchOf(
  selector: CheckedTopics,
  query: CheckedQuery | undefined,
  skipsCopies: boolean,
): Search {
  const items = query === undefined ? [{}] : itemsOf(query)
  const only = items.length === 1 ? items[0]! : undefined
  const isOwn = selector.type === 'prefix' && selector.hasLetters === 'own' && !skipsCopies
  return {
    topics:
      selector.type === 'topic'
        ? [selector.topic]
        : selector.type === 'list'
          ? selector.topics
          : undefined,
    prefix: selector.type === 'prefix' ? selector.prefix : undefined,
    types: only?.types,
    tags: only?.tags,
    // Each item replaces both fields of the one before.
    items: only ? undefined : items.map(({ types = null, tags = null }) => ({ types, tags })),
    skips_copies: isOwn ? false : (skipsCopies && selector.type !== 'topic') || undefined,
    skips_letters: selector.type === 'prefix' && !skipsCopies ? !selector.hasLetters : undefined,
  }
}
