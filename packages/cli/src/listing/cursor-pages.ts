import type { CursorDescription, CursorsOptions, EventLogApi } from '@goethe/core'

const pageSize = 1000

/** Yields the cursors of all consumers, or of those of one topic, page by page. */
export async function* cursorPages(
  log: EventLogApi,
  topic: string | undefined,
): AsyncGenerator<CursorDescription[]> {
  let after: CursorsOptions['after']
  do {
    const page = await log.cursors({ topic, after, limit: pageSize })
    yield page
    after = page.length === pageSize ? page.at(-1) : undefined
    if (after !== undefined) after = { topic: after.topic, consumer: after.consumer }
  } while (after !== undefined)
}
