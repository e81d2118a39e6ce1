/**
 * Loads the page of events that the address names. The parameter `page` has a boundary between two pages, as a time and
 * an id, and says whether the page lies above or below it in the table. While the user reads a page, it keeps its first
 * row.
 */
import { useEffect, useRef } from 'preact/hooks'
import { changeQuery, replaceQuery, route } from '../parts/route.js'
import { type Answer, useAnswer } from '../parts/use-answer.js'
import type { Place } from '../server/places.js'
import type { RequestOptions } from '../server/request.js'
import type { EventRead } from './event-filter.js'
import { type Page, type Side, readPage, readPageAt, rereadPage } from './event-pages.js'

interface PageParameter {
  readonly side: Side
  readonly boundary: Place
}

/** The page that the user has turned to, or else the one around the position `at`, or the first one. */
export function usePage(
  read: EventRead | undefined,
  at: string | undefined,
  { version, isReading }: { version: string | undefined; isReading: boolean },
): Answer<Page> {
  const wanted = parsePageParameter(route.use().query['page'])
  const beingRead = useRef<Page | undefined>(undefined)
  const answer = useAnswer(read && JSON.stringify([read, at, wanted]), {
    async load(_key, options) {
      // The user may begin to read during this request.
      const page = await loadPage(read!, at, wanted, options)
      return beingRead.current?.found[0] ? rereadPage(read!, beingRead.current, options) : page
    },
    version,
  })
  const { result, reload } = answer
  beingRead.current = isReading ? result : undefined
  useEffect(() => {
    if (result?.isHeld && !isReading) reload()
  }, [result, isReading])
  // Only without a boundary does the first page follow new events.
  const isFirst =
    at === undefined && wanted?.side === 'above' && result !== undefined && !result.above
  useEffect(() => {
    if (isFirst) replaceQuery({ page: undefined })
  }, [isFirst])
  return isFirst ? { ...answer, result: undefined, isLoading: true } : answer
}

/** Puts the page on one side of a boundary into the address. */
export function turnTo(side: Side, { id, time }: Place): void {
  changeQuery({ page: `${side}_${id}_${Date.parse(time)}` })
}

function parsePageParameter(text = ''): PageParameter | undefined {
  const [, side, id, ms] = /^(above|below)_(\d{1,20})_(-?\d{1,15})$/.exec(text) ?? []
  if (id === undefined) return undefined
  return { side: side as Side, boundary: { id, time: new Date(Number(ms)).toISOString() } }
}

async function loadPage(
  read: EventRead,
  at: string | undefined,
  wanted: PageParameter | undefined,
  options: RequestOptions,
): Promise<Page> {
  if (at !== undefined && wanted === undefined) return readPageAt(read, at, options)
  const [page, around] = await Promise.all([
    readPage(read, wanted?.side ?? 'below', wanted?.boundary, options),
    at === undefined ? undefined : readPageAt(read, at, options),
  ])
  return { ...page, marked: around?.marked }
}
