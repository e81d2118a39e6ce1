import { useState } from 'preact/hooks'
import { type Answer, useAnswer } from '../parts/use-answer.js'
import type { StoredEvent } from '../server/answers.js'
import type { EventRead } from './event-filter.js'
import { type Page, type Side, readPage, readPageAt } from './event-pages.js'

export interface Pages extends Answer<Page> {
  /** Where a copied read begins: at the top of a page that the user has turned to, or else at the marked event. */
  readonly start: StoredEvent | undefined
  readonly turn: (side: Side) => void
}

/** The page that the user has turned to. Another read, or `reload`, begins again at the position `at`. */
export function usePages(read: EventRead | undefined, at: string | undefined): Pages {
  const key = read && JSON.stringify([read, at])
  const [last, setLast] = useState<{ key: typeof key; side: Side; from: Page }>()
  const turned = last?.key === key ? last : undefined
  if (last !== turned) setLast(undefined)
  const side = turned?.side ?? 'below'
  const boundary = turned?.from[side]
  const answer = useAnswer<Page>(key && `${key} ${side} ${boundary?.id}`, {
    load: async (_key, options) =>
      turned === undefined && at !== undefined
        ? readPageAt(read!, at, options)
        : { ...(await readPage(read!, side, boundary, options)), marked: turned?.from.marked },
  })
  return {
    ...answer,
    start: turned === undefined ? answer.result?.marked : answer.result?.events[0],
    turn: (to) => {
      setLast({ key, side: to, from: answer.result! })
    },
    reload: () => {
      setLast(undefined)
      answer.reload()
    },
  }
}
