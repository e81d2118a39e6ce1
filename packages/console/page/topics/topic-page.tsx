import type { ComponentType, JSX } from 'preact'
import { Fact } from '../parts/fact.js'
import { Empty, Problem } from '../parts/notice.js'
import { countText, sizeText } from '../parts/quantity.js'
import { linkTo, route } from '../parts/route.js'
import { timeText, zone } from '../parts/time.js'
import { useDescription } from '../parts/use-description.js'
import { retentionText } from '../removal/retention-dialog.js'
import { may } from '../server/rights.js'
import { Activity } from './activity.js'
import { DeadLetters } from './dead-letters.js'
import { filterOf } from './event-filter.js'
import { EventView } from './event-view.js'
import { usePeriod } from './period.js'
import { TopicActions } from './topic-actions.js'
import { versionOf } from './topic-version.js'

/** How often the numbers of the topic are read again. The other parts of the page follow when these change. */
const refreshMs = 5000
const liveRefreshMs = 2000

interface TopicPageProps {
  readonly topic: string
  readonly Cursors: ComponentType<{ topic: string; version: string | undefined }>
}

export function TopicPage({ topic, Cursors }: TopicPageProps): JSX.Element {
  const { query } = route.use()
  zone.use()
  const isReadable = may('read', topic)
  const { result, problem } = useDescription(topic, query['live'] ? liveRefreshMs : refreshMs)
  const filter = filterOf({ topic }, query)
  const period = usePeriod(filter)
  const first = result?.first
  const version = versionOf(result)
  return (
    <main>
      <nav aria-label="Place">
        <a href={linkTo(['topics'])}>Topics</a>
      </nav>
      <header class="title">
        <h1>{topic}</h1>
        <TopicActions topic={topic} />
      </header>
      <Problem text={problem} />
      {result === null && (
        <Empty>
          No event is stored under this name. The first one creates the topic.{' '}
          <a href={linkTo(['scheduled'], { topic })}>Show its scheduled events</a>
        </Empty>
      )}
      {!isReadable && <Empty>You may not read the events of this topic.</Empty>}
      {result && (
        <dl class="facts">
          <Fact name="Events">{countText(result.count)}</Fact>
          <Fact name="Size">{sizeText(result.bytes)}</Fact>
          <Fact name="Earliest time">
            {result.earliestTime ? timeText(result.earliestTime) : 'none'}
          </Fact>
          <Fact name="Latest time">{result.latestTime ? timeText(result.latestTime) : 'none'}</Fact>
          <Fact name="Last arrival">{timeText(result.lastArrivedAt)}</Fact>
          <Fact name="Keeps">{retentionText(result.retention, result.topic)}</Fact>
        </dl>
      )}
      <Cursors topic={topic} version={version} />
      {first && period.result && (
        <Activity filter={filter} topic={topic} version={version} {...period.result} />
      )}
      {first && <DeadLetters topic={topic} firstSequence={first.sequence} version={version} />}
      {result !== undefined && (
        <EventView filter={filter} period={period} version={version} isMissing={result === null} />
      )}
    </main>
  )
}
