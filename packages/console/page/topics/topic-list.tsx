import type { JSX } from 'preact'
import { Empty, Problem } from '../parts/notice.js'
import { Pager, pageOf } from '../parts/pager.js'
import { countText, plural, sizeText } from '../parts/quantity.js'
import { linkTo, route } from '../parts/route.js'
import { SearchField } from '../parts/search-field.js'
import { SparkLine } from '../parts/spark-line.js'
import { agoText, timeText, zone } from '../parts/time.js'
import { useAnswer } from '../parts/use-answer.js'
import { useHeld } from '../parts/use-held.js'
import { useVisibility } from '../parts/use-visibility.js'
import type { Bucket, TopicDescription } from '../server/answers.js'
import { pathOf } from '../server/path.js'
import { may } from '../server/rights.js'
import { indexInterval } from '../server/index-interval.js'
import { versionOf } from './topic-version.js'

/** The names of so many topics are loaded and searched here; the server searches more by their beginning. */
const namesMax = 10_000
const refresh = { everyMs: 10_000 }

/** Topics in which the server notes the state of Durable Streams. Only a search that begins so shows them. */
const streamStates = '.stream/'

interface Names {
  readonly topics: readonly string[]
  readonly next?: string
}

/** All topics. Only those on the page are described, so that ten thousand are as quick as ten. */
export function TopicList({ notice }: { notice: JSX.Element }): JSX.Element {
  const { query } = route.use()
  const search = query['search'] ?? ''
  const all = useAnswer<Names>(pathOf(['v1', 'topics'], { limit: namesMax }), refresh)
  const hasMore = all.result?.next !== undefined
  const found = useAnswer<Names>(
    hasMore && search !== ''
      ? pathOf(['v1', 'topics'], { prefix: search, limit: namesMax })
      : undefined,
    refresh,
  )
  const names = found.result?.topics ?? all.result?.topics ?? []
  const wanted = search.toLowerCase()
  const matching = names.filter((name) => {
    const isShown = !name.startsWith(streamStates) || wanted.startsWith('.')
    return isShown && name.toLowerCase().includes(wanted)
  })
  const shown = pageOf(matching)
  return (
    <main>
      {notice}
      <header class="title">
        <h1>Topics</h1>
        <SearchField
          label="Search topics"
          value={search}
          hint={hasMore ? 'Beginning of a name' : 'Part of a name'}
        />
      </header>
      <Problem text={all.problem ?? found.problem} />
      {all.result?.topics.length === 0 && (
        <Empty>
          There are no topics yet. The first event of a topic creates it:{' '}
          <code>goethe append orders '{'{"item":"Faust"}'}'</code>
        </Empty>
      )}
      {names.length > 0 && matching.length === 0 && <Empty>No topic has such a name.</Empty>}
      {shown.length > 0 && (
        <table class="topics">
          <caption class="hidden">Topics</caption>
          <thead>
            <tr>
              <th scope="col">Topic</th>
              <th scope="col">Events</th>
              <th scope="col">Size</th>
              <th scope="col">Last arrival</th>
              <th scope="col">Activity</th>
            </tr>
          </thead>
          <tbody>
            {shown.map((topic) => (
              <TopicRow key={topic} topic={topic} list={all.result} />
            ))}
          </tbody>
        </table>
      )}
      {all.result && (
        <Pager label="Pages of topics" count={matching.length}>
          {plural(matching.length, 'topic')}
          {hasMore && search === '' && ' and more'}
        </Pager>
      )}
    </main>
  )
}

/** Bars in the small chart. */
const barCount = 24

/** The widest bucket that the server counts. */
const bucketMsMax = 366 * 86_400_000

/**
 * A row loads its topic again with each new `list`, but only while it is on the screen. An outage brings no new list.
 */
function TopicRow({ topic, list }: { topic: string; list: Names | undefined }): JSX.Element {
  zone.use()
  const { ref, isVisible } = useVisibility()
  // Somebody who only consumes a topic sees its name, but cannot read it.
  const isReadable = may('read', topic)
  const { result } = useAnswer<TopicDescription>(
    isReadable ? pathOf(['v1', 'topics', topic]) : undefined,
    // A new `version` repeats the request, and `useHeld` keeps the old value while the row is off the screen.
    { version: useHeld(list, !isVisible) },
  )
  const arrival = result?.lastArrivedAt
  return (
    <tr ref={ref}>
      <th scope="row">
        <a href={linkTo(['topics', topic])}>{topic}</a>
      </th>
      <td class="number">{result && countText(result.count)}</td>
      <td class="number">{result && sizeText(result.bytes)}</td>
      <td>{arrival && <time title={timeText(arrival)}>{agoText(arrival)}</time>}</td>
      <td>{result?.latestTime && <TopicActivity topic={topic} description={result} />}</td>
    </tr>
  )
}

/** The events of a topic in equal parts of its time. The last bar has its latest event, and the first one all earlier ones. */
function TopicActivity({
  topic,
  description,
}: {
  topic: string
  description: TopicDescription
}): JSX.Element | null {
  const spanMs = Date.parse(description.latestTime!) - Date.parse(description.earliestTime!)
  const indexMs = indexInterval.value
  // The server's work depends on the buckets, so it counts no more than the chart shows.
  const wantedMs = Math.max(Math.ceil(spanMs / (barCount - 1) / indexMs), 1) * indexMs
  const widthMs = Math.min(wantedMs, Math.floor(bucketMsMax / indexMs) * indexMs)
  const { result } = useAnswer<{ buckets: Bucket[] }>(
    pathOf(['v1', 'topics', topic, 'histogram'], { interval: `${widthMs / 60_000}m` }),
    { version: versionOf(description) },
  )
  if (result === undefined) return null
  const bars = Array.from({ length: barCount }, () => 0)
  for (const { start, count } of result.buckets) {
    const age = Math.round((Date.parse(result.buckets.at(-1)!.start) - Date.parse(start)) / widthMs)
    bars[Math.max(barCount - 1 - age, 0)]! += count
  }
  return <SparkLine values={bars} />
}
