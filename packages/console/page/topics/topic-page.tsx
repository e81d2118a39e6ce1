import type { JSX } from 'preact'
import { Fact } from '../parts/fact.js'
import { Empty, Problem } from '../parts/notice.js'
import { countText, durationText, plural, sizeText } from '../parts/quantity.js'
import { linkTo, route } from '../parts/route.js'
import { timeText, zone } from '../parts/time.js'
import { useAnswer } from '../parts/use-answer.js'
import type { Retention, TopicDescription } from '../server/answers.js'
import { pathOf } from '../server/path.js'
import { may } from '../server/rights.js'
import { Activity } from './activity.js'
import { DeadLetters } from './dead-letters.js'
import { filterOf } from './event-filter.js'
import { EventView } from './event-view.js'
import { usePeriod } from './period.js'
import { TopicActions } from './topic-actions.js'

/** How often the numbers of the topic are read again. */
const refreshMs = 5000

export function TopicPage({
  topic,
  cursors,
}: {
  topic: string
  cursors: JSX.Element
}): JSX.Element {
  const { query } = route.use()
  zone.use()
  const isReadable = may('read', topic)
  const { result, problem, code, reload } = useAnswer<TopicDescription>(
    isReadable ? pathOf(['v1', 'topics', topic]) : undefined,
    { everyMs: refreshMs },
  )
  const filter = filterOf({ topic }, query)
  const period = usePeriod(filter)
  const [first, last] = [result?.first, result?.last]
  return (
    <main>
      <nav aria-label="Place">
        <a href={linkTo(['topics'])}>Topics</a>
      </nav>
      <header class="title">
        <h1>{topic}</h1>
        <TopicActions topic={topic} description={result} onChange={reload} />
      </header>
      {code === 'GOETHE_TOPIC_NOT_FOUND' ? (
        <Empty>
          No event is stored under this name. The first one creates the topic.{' '}
          <a href={linkTo(['scheduled'], { topic })}>Show its scheduled events</a>
        </Empty>
      ) : (
        <Problem text={problem} />
      )}
      {!isReadable && <Empty>You may not read the events of this topic.</Empty>}
      {result !== undefined && (
        <dl class="facts">
          <Fact name="Events">{countText(result.count)}</Fact>
          <Fact name="Size">{sizeText(result.bytes)}</Fact>
          <Fact name="First event">{first ? timeText(first.time) : 'none'}</Fact>
          <Fact name="Last event">{first && last ? timeText(last.time) : 'none'}</Fact>
          <Fact name="Keeps">{retentionText(result.retention)}</Fact>
        </dl>
      )}
      {cursors}
      {first && last && (
        <>
          {period.result && <Activity topic={topic} firstId={first.id} {...period.result} />}
          <DeadLetters topic={topic} firstSequence={first.sequence} />
          <EventView filter={filter} period={period} />
        </>
      )}
    </main>
  )
}

export function retentionText(retention: Retention | null): string {
  const { ageMs, bytes, count } = retention ?? {}
  const parts = [
    ageMs === undefined ? [] : durationText(ageMs),
    bytes === undefined ? [] : sizeText(bytes),
    count === undefined ? [] : plural(count, 'event'),
  ].flat()
  return parts.length === 0 ? 'everything' : `at most ${parts.join(', ')}`
}
