import { useState } from 'preact/hooks'
import { type Answer, useAnswer } from '../parts/use-answer.js'
import type { EventRead } from './event-filter.js'
import { type Page, type Side, readPage, readPageAt } from './event-pages.js'

export interface Pages extends Answer<Page> {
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
  const answer = useAnswer<Page>(key && `${key} ${side} ${boundary}`, {
    load: async (_key, options) =>
      turned === undefined && at !== undefined
        ? readPageAt(read!, at, options)
        : { ...(await readPage(read!, side, boundary, options)), marked: turned?.from.marked },
  })
  return {
    ...answer,
    turn: (to) => {
      setLast({ key, side: to, from: answer.result! })
    },
    reload: () => {
      setLast(undefined)
      answer.reload()
    },
  }
}
