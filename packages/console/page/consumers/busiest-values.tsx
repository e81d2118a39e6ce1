import type { JSX } from 'preact'
import { Empty } from '../parts/notice.js'
import { countText } from '../parts/quantity.js'
import { linkTo } from '../parts/route.js'
import type { Cursor } from '../server/answers.js'
import type { LimitEach } from '../server/consumer-work.js'
import { mayInAll } from '../server/cursors.js'
import { textOfTags } from '../topics/tag-list.js'
import { linkToEventsOf } from './consumer-link.js'
import { SlotUsage } from './limit-table.js'

/** The tenants, or other values of `limitEach`, that have the most jobs. */
export function BusiestValues({
  cursor,
  limit,
}: {
  cursor: Cursor
  limit: LimitEach | undefined
}): JSX.Element {
  if (limit === undefined) return <Empty>No running worker has the option limitEach.</Empty>
  const { by, busiest, concurrency, isPartial } = limit
  if (!mayInAll('read', cursor))
    return <Empty>To see these, you need the permission read for the consumer's topics.</Empty>
  if (busiest.length === 0) return <Empty>No job is running or waiting.</Empty>
  const waitingMax = Math.max(...busiest.map(({ waiting }) => waiting), 1)
  const linkOf = (value: string): string =>
    by === 'topic'
      ? linkTo(['topics', value])
      : linkToEventsOf(cursor, { tags: textOfTags([value]) })
  return (
    <>
      <table class="busiest">
        <caption class="hidden">The busiest values of {by}</caption>
        <thead>
          <tr>
            <th scope="col">{by}</th>
            <th scope="col">Running</th>
            <th scope="col">Waiting</th>
          </tr>
        </thead>
        <tbody>
          {busiest.map(({ value, running, waiting }) => (
            <tr key={value}>
              <th scope="row">
                {value === '' ? (
                  valueText(value, by)
                ) : (
                  <a href={linkOf(value)}>{valueText(value, by)}</a>
                )}
              </th>
              <td class="number">
                <SlotUsage running={running} concurrency={concurrency} />
              </td>
              <td class="number">
                <span class="figure">{countText(waiting)}</span>
                <progress class="minor share" aria-hidden value={waiting} max={waitingMax} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {isPartial && (
        <p class="quiet">More jobs wait. This table counts only about the oldest 1,000.</p>
      )}
    </>
  )
}

/** A tag without its name, or a topic. */
export function valueText(value: string, by: string): string {
  if (value === '') return `(no ${by})`
  return by === 'topic' ? value : value.slice(by.length + 1)
}
