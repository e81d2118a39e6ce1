import type { JSX } from 'preact'
import { linkTo } from '../parts/route.js'
import { agoText, timeText } from '../parts/time.js'
import { Labels } from '../topics/labels.js'
import { previewsOf } from '../topics/previews.js'
import { ScheduledActions } from './scheduled-actions.js'
import { type ScheduledEvent, conditionText, recurrenceText } from './scheduled-event.js'
import { isSweepTimer } from './sweep-timer.js'

/** A table of scheduled events, with the dialogs that run or remove one. */
export function ScheduledEvents({
  events,
}: {
  events: readonly ScheduledEvent[]
}): JSX.Element | null {
  if (events.length === 0) return null
  const previews = previewsOf(events)
  return (
    <table class="scheduled">
      <caption class="hidden">Scheduled events</caption>
      <thead>
        <tr>
          <th scope="col">Due</th>
          <th scope="col">Topic</th>
          <th scope="col">Key</th>
          <th scope="col">Type and tags</th>
          <th scope="col">Unless</th>
          <th scope="col">Payload</th>
          <th scope="col">
            <span class="hidden">Actions</span>
          </th>
        </tr>
      </thead>
      <tbody>
        {events.map((event, at) => (
          <tr key={event.position}>
            <td class="time">
              {timeText(event.at)}
              <br />
              {agoText(event.at)}
            </td>
            <td class="name">
              <a href={linkTo(['scheduled'], { topic: event.topic })}>{event.topic}</a>
            </td>
            <td class="name">
              {event.key}
              <div class="quiet">{recurrenceText(event)}</div>
              {isSweepTimer(event) && <div class="quiet">removes finished runs</div>}
            </td>
            <td class="labels">
              <Labels event={event} />
            </td>
            <td class="name">{conditionText(event)}</td>
            <td class="preview">
              <div>{previews[at]}</div>
            </td>
            <ScheduledActions event={event} />
          </tr>
        ))}
      </tbody>
    </table>
  )
}
