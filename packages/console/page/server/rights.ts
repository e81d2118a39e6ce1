/** What the user may do. The page shows only that, and the server checks it again. */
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
  return (caller.value?.grants ?? []).some(({ topics, rights }) => {
    if (!rights.includes(right)) return false
    return topics.endsWith('*') ? topic.startsWith(topics.slice(0, -1)) : topics === topic
  })
}

export function maySomewhere(right: Right): boolean {
  return (caller.value?.grants ?? []).some(({ rights }) => rights.includes(right))
}
