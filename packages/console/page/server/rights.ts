/** What the user may do. The page shows only that, and the server checks it again. */
import { prefixCovers } from '@goethe/core/internal/arguments'
import { letterTopicOf } from '@goethe/core/internal/consumer'
import { Store } from '../store.js'

export type Right = 'read' | 'append' | 'consume' | 'admin'

export interface Caller {
  readonly name: string
  readonly grants: readonly { readonly topics: string; readonly rights: readonly Right[] }[]
  /** True if the login of an application identifies the user, and no token does. */
  readonly isMounted?: boolean
}

export const caller = new Store<Caller | undefined>(undefined)

/** Whether the user has a right in a topic, or in all topics (`*`). */
export function may(right: Right, topic: string): boolean {
  return granted(right).some((topics) => covers(topics, topic))
}

export function maySeeCursors(topic: string): boolean {
  return may('consume', topic) || may('admin', topic)
}

export function maySomewhere(right: Right): boolean {
  return granted(right).length > 0
}

/** The topics and prefixes that the user may read, without those that another one covers. */
export function readableScopes(): string[] {
  const all = [...new Set(granted('read'))]
  return all.filter((one) => !all.some((other) => other !== one && covers(other, one)))
}

/** Whether a scope has a topic, or the topic of these dead letters. A scope is a topic, or a prefix with a final `*`. */
export function covers(scope: string, topic: string): boolean {
  if (scope.endsWith('*')) return prefixCovers(scope.slice(0, -1), topic)
  return scope === topic || letterTopicOf(scope) === topic
}

function granted(right: Right): string[] {
  return (caller.value?.grants ?? []).flatMap(({ topics, rights }) =>
    rights.includes(right) ? topics : [],
  )
}
