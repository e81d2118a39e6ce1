/**
 * Finds the reads that give exactly the rows of a page, also after more events have arrived. The menu "Copy as" offers
 * them as commands. A row is an 'own' event of the read, or a 'letter' that comes from a dead-letter topic.
 */
import { idText } from '../server/ids.js'
import { beginOfTime } from '../server/places.js'
import type { EventRead, LimitedRead } from './event-filter.js'
import type { Found } from './timeline.js'

/** No single read has both the events of a tag and their dead letters. So those of each dead-letter topic follow the others. */
export function readsOf(read: EventRead, found: readonly Found[]): LimitedRead[] {
  // A relative time would mean other events later. The start and the limit select the rows without it.
  const [since = beginOfTime, until] = [read.since, read.until].map((time) =>
    /^(-|now)/.test(time ?? '') ? undefined : time,
  )
  const readOf = (rows: readonly Found[], topics = {}): LimitedRead[] =>
    rows[0] === undefined
      ? []
      : [{ ...read, ...topics, since, until, start: idText(rows[0].event.id), limit: rows.length }]
  const letterTopics = new Set(
    found.flatMap(({ event, kind }) => (kind === 'letter' ? event.topic : [])),
  )
  return [
    ...readOf(found.filter(({ kind }) => kind === 'own')),
    ...[...letterTopics].flatMap((topic) =>
      lettersInSeries(found.filter(({ event }) => event.topic === topic)).flatMap((letters) =>
        readOf(letters, { topic, prefix: undefined }),
      ),
    ),
  ]
}

/** Splits the dead letters of a topic wherever it has another event between them. */
function lettersInSeries(found: readonly Found[]): Found[][] {
  const series: Found[][] = [[]]
  for (const one of found) {
    if (one.kind === 'letter') series.at(-1)!.push(one)
    else series.push([])
  }
  return series
}
