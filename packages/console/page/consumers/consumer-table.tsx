import type { JSX } from 'preact'
import { countText } from '../parts/quantity.js'
import { changeQuery } from '../parts/route.js'
import { ageText } from '../parts/time.js'
import type { Cursor } from '../server/answers.js'
import { isPlain, keyOf } from '../server/cursors.js'
import { ConsumerActions } from './consumer-actions.js'
import { TopicsLink, linkToConsumer } from './consumer-link.js'
import { waitingText } from './trouble-badges.js'
import { type Order, type Trouble, retryingOf, troublesOf } from './trouble.js'
import { Workers } from './workers.js'

interface ConsumerTableProps {
  readonly cursors: readonly Cursor[]
  readonly order: Order
  readonly isReversed: boolean
}

/** A narrow screen leaves out the minor columns. */
const columns: readonly { title: string; order?: Order; isMinor?: true }[] = [
  { title: 'Consumer', order: 'name' },
  { title: 'Topics', order: 'topics', isMinor: true },
  { title: 'State', order: 'trouble' },
  { title: 'Failed', order: 'failed' },
  { title: 'Delayed', order: 'delayed', isMinor: true },
  { title: 'Running', order: 'running', isMinor: true },
  { title: 'Waiting', order: 'waiting' },
  { title: 'Oldest', order: 'oldest', isMinor: true },
  { title: 'Workers', isMinor: true },
]

const states: Record<Trouble, { text: string; look: string }> = {
  failed: { text: 'Failures', look: 'failed' },
  stalled: { text: 'Stalled', look: 'failed' },
  retrying: { text: 'Retrying', look: 'caution' },
  lost: { text: 'Lost jobs', look: 'failed' },
  paused: { text: 'Paused', look: 'caution' },
}

/** One page of consumers. A click on a header sorts by its column, and a second one reverses that. */
export function ConsumerTable({ cursors, order, isReversed }: ConsumerTableProps): JSX.Element {
  const ascends = (order === 'name' || order === 'topics') !== isReversed
  const direction = ascends ? 'ascending' : 'descending'
  const sortBy = (sort: Order) => () => {
    changeQuery({
      sort,
      reverse: sort === order && !isReversed ? 'yes' : undefined,
      page: undefined,
    })
  }
  return (
    <table class="consumers">
      <caption class="hidden">Consumers</caption>
      <thead>
        <tr>
          {columns.map(({ title, order: own, isMinor }) => (
            <th
              key={title}
              scope="col"
              class={isMinor && 'minor'}
              aria-sort={own === order ? direction : undefined}
            >
              {own === undefined ? (
                title
              ) : (
                <button type="button" class="plain" onClick={sortBy(own)}>
                  {title}
                </button>
              )}
            </th>
          ))}
          <th scope="col" class="minor">
            <span class="hidden">Actions</span>
          </th>
        </tr>
      </thead>
      <tbody>
        {cursors.map((cursor) => (
          <ConsumerRow key={keyOf(cursor)} cursor={cursor} />
        ))}
      </tbody>
    </table>
  )
}

function ConsumerRow({ cursor }: { cursor: Cursor }): JSX.Element {
  const { consumer, failed = 0, retrying = 0, running = 0, oldestWaitingAt } = cursor
  const troubles = troublesOf(cursor)
  const count = (
    view: 'failed' | 'delayed' | 'running' | 'waiting',
    text: string,
    look = 'count',
  ) =>
    text === '0' ? (
      <span class="none">0</span>
    ) : (
      <a class={look} href={linkToConsumer(cursor, view)} aria-label={`${text} ${view}`}>
        {text}
      </a>
    )
  return (
    <tr>
      <th scope="row">
        <a href={linkToConsumer(cursor)}>{consumer}</a>
        <div class="quiet narrow">
          of <TopicsLink cursor={cursor} />
        </div>
      </th>
      <td class="name minor">
        <TopicsLink cursor={cursor} />
      </td>
      <td>
        <div class="badges">
          {troubles.map((trouble) => (
            <span key={trouble} class={`badge ${states[trouble].look}`}>
              {states[trouble].text}
            </span>
          ))}
          {troubles.length === 0 && <span class="none">OK</span>}
        </div>
      </td>
      <td class="number">{count('failed', countText(failed), 'badge failed')}</td>
      <td class="number minor">
        {count('delayed', countText(retrying), retryingOf(cursor) > 0 ? 'badge caution' : 'count')}
      </td>
      <td class="number minor">{count('running', countText(running))}</td>
      <td class="number">{count('waiting', waitingText(cursor))}</td>
      <td class="number minor">{oldestWaitingAt && ageText(oldestWaitingAt)}</td>
      {isPlain(cursor) ? <td class="minor none">plain cursor</td> : <Workers cursor={cursor} />}
      <td class="buttons minor">
        <ConsumerActions cursor={cursor} />
      </td>
    </tr>
  )
}
