import type { EventLogApi } from '@goethe/core'
import { ifAllowed } from './if-allowed.js'

const pageSize = 1000
/** How many items `mapSome` works on at the same time. */
const describedTogether = 32

/** Yields the names of all topics, page by page. */
export async function* topicPages(
  log: EventLogApi,
  prefix?: string,
  deadLetters?: boolean,
): AsyncGenerator<string[]> {
  let after: string | undefined
  do {
    const page = await log.topics({ prefix, after, deadLetters, limit: pageSize })
    if (page.length > 0) yield page
    after = page.length === pageSize ? page.at(-1) : undefined
  } while (after !== undefined)
}

/** Maps items with `work`, a few at a time, and returns the results in the order of the items. */
export async function mapSome<Item, Result>(
  items: readonly Item[],
  work: (item: Item) => Promise<Result>,
): Promise<Result[]> {
  const results: Result[] = []
  for (let start = 0; start < items.length; start += describedTogether) {
    results.push(...(await Promise.all(items.slice(start, start + describedTogether).map(work))))
  }
  return results
}

/**
 * Counts the events of a log, to show progress. Returns undefined if the caller may not read all
 * topics.
 */
export function countEvents(log: EventLogApi): Promise<number | undefined> {
  const counted = async (): Promise<number> => {
    let count = 0
    for await (const page of topicPages(log, '', true)) {
      for (const topic of await mapSome(page, (name) => log.describe(name))) count += topic.count
    }
    return count
  }
  return ifAllowed(counted())
}
