/**
 * A list without `limit` has all entries. Logs and clients fetch it in pages, so that each request stays small. Each
 * function takes the caller's options and a function that checks them and returns one page. Only a whole
 * list checks a name with a '*', because the log and the server pass real names when they ask for a page.
 */
import type { CursorDescription, CursorsOptions } from '../api/cursor-api.js'
import type { TopicSelector } from '../api/read-api.js'
import type { ScheduledOptions } from '../api/schedule-api.js'
import type { TopicsOptions } from '../api/topic-api.js'
import type { WaitingEvent } from '../api/waiting-event.js'
import { prefixSelects } from '../arguments/letter-names.js'
import { checkTopics } from '../arguments/topics-options.js'
import { listPageDefault, waitingPageBytesMax } from '../limits.js'
import { type StarLog, checkLookUp } from './star-topics.js'

/**
 * Only an empty page is the certain end of the scheduled events, but a busy log adds some between any two requests. So
 * this many small pages in a row are the end too. Before the end, a page is small only if its events have just recurred.
 */
const smallPagesMax = 8

/** `pageOf` returns every name with the prefix, also those of dead letters. */
export async function wholeTopicList(
  log: StarLog,
  options: TopicsOptions | undefined,
  pageOf: (page: TopicsOptions) => Promise<string[]>,
): Promise<string[]> {
  const topics = await wholeList(options, (page) => selectedTopicPage(page, pageOf))
  const { prefix, limit } = options ?? {}
  if (topics.length === 0 && limit === undefined && prefix) await checkLookUp(log, { prefix })
  return topics
}

/** Fills a page with the selected names. `pageOf` has every name with the prefix, also those of dead letters. */
export async function selectedTopicPage(
  options: TopicsOptions = {},
  pageOf: (page: TopicsOptions) => Promise<string[]>,
  isVisible: (topic: string) => boolean = () => true,
): Promise<string[]> {
  const { deadLetters, ...page } = checkTopics(options)
  const isListed = (name: string): boolean =>
    (deadLetters || prefixSelects(page.prefix, name)) && isVisible(name)
  const found: string[] = []
  for (let { after } = page; ;) {
    const names = await pageOf({ ...page, after })
    found.push(...names.filter(isListed))
    if (names.length < page.limit || found.length >= page.limit) return found.slice(0, page.limit)
    after = names.at(-1)
  }
}

export function wholeCursorList(
  options: CursorsOptions | undefined,
  pageOf: (options?: CursorsOptions) => Promise<CursorDescription[]>,
): Promise<CursorDescription[]> {
  return wholeList(options, pageOf)
}

/** An event that recurs or is replaced between two pages is listed once, at its later time. */
export async function wholeScheduledList(
  log: StarLog,
  topics: TopicSelector,
  options: ScheduledOptions | undefined,
  pageOf: (options?: ScheduledOptions) => Promise<WaitingEvent[]>,
): Promise<WaitingEvent[]> {
  let page = await pageOf(options)
  if (options?.limit !== undefined || options?.key !== undefined) return page
  if (page.length === 0) await checkLookUp(log, topics)
  const events = new Map<string, WaitingEvent>()
  for (let smallPages = 0; page.length > 0;) {
    for (const event of page) {
      const name = `${event.topic}:${event.key}`
      events.delete(name)
      events.set(name, event)
    }
    smallPages = isSmall(page) ? smallPages + 1 : 0
    if (smallPages === smallPagesMax) break
    page = await pageOf({ ...options, after: page.at(-1)!.position })
  }
  return [...events.values()]
}

async function wholeList<Entry, Options extends { limit?: number | undefined }>(
  options: Options | undefined,
  pageOf: (options?: Options) => Promise<Entry[]>,
): Promise<Entry[]> {
  let page = await pageOf(options)
  if (options?.limit !== undefined) return page
  const pages = [page]
  while (page.length === listPageDefault) {
    page = await pageOf({ ...(options as Options), after: page.at(-1) })
    pages.push(page)
  }
  return pages.flat()
}

/** Whether a page is far from both of its limits. */
function isSmall(page: readonly WaitingEvent[]): boolean {
  return page.length < listPageDefault / 2 && JSON.stringify(page).length < waitingPageBytesMax / 4
}
