/** Converts queries between their checked form, the API and messages. */
import type { EventQueryItem } from '@goethe/core'
import type { CheckedQuery } from '@goethe/core/internal/arguments'
import { mapped } from '@goethe/core/internal/support'
import type { QueryItem } from '../gen/goethe/v1/read_pb.js'

/** Returns the items of a query as the API takes them; undefined if all events match. */
export function itemsOfQuery(query: CheckedQuery | undefined): EventQueryItem[] | undefined {
  return queryFromMessage(queryToMessage(query))
}

export function queryToMessage(query: CheckedQuery | undefined): QueryItem[] {
  if (query === undefined) return []
  return mapped(query.items, ({ types = [], tags }) => ({
    $typeName: 'goethe.v1.QueryItem',
    types: mapped(types, textOf),
    tags: mapped(tags, textOf),
  }))
}

/** Returns undefined for a message without items, which all events match. */
export function queryFromMessage(items: readonly QueryItem[]): EventQueryItem[] | undefined {
  return items.length === 0 ? undefined : mapped(items, itemFromMessage)
}

export function itemFromMessage({ types, tags }: QueryItem): EventQueryItem {
  if (types.length === 0) return tags.length === 0 ? {} : { tags }
  return tags.length === 0 ? { types } : { types, tags }
}

function textOf({ text }: { text: string }): string {
  return text
}
