import type { ComponentChildren, JSX } from 'preact'
import { Moment } from '../parts/moment.js'
import type { DeadLetterOrigin, StoredEvent } from '../server/answers.js'
import { JobHeaders, JobRow } from './job-row.js'
import { LetterActions } from './letter-actions.js'
import { previewsOf } from './previews.js'

interface LetterTableProps {
  readonly letters: readonly { event: StoredEvent; origin: DeadLetterOrigin }[]
  /** Names the consumer of each dead letter. */
  readonly hasConsumers?: boolean
  /** The caption. */
  readonly children: ComponentChildren
}

/** Dead letters under the names of their original events, with the buttons that settle them. */
export function LetterTable({ letters, hasConsumers, children }: LetterTableProps): JSX.Element {
  const previews = previewsOf(letters.map(({ event }) => event))
  return (
    <table class="jobs">
      {children}
      <thead>
        <tr>
          <JobHeaders />
          <th scope="col" class="attempts">
            Attempts
          </th>
          <th scope="col" class="moment minor">
            Time
          </th>
          <th scope="col">Error</th>
          <th scope="col">
            <span class="hidden">Actions</span>
          </th>
        </tr>
      </thead>
      <tbody>
        {letters.map(({ event, origin }, at) => (
          <JobRow key={event.id} job={origin} letter={event} preview={previews[at]} columns={6}>
            <td class="attempts">{origin.attempts}</td>
            <td class="minor">
              <Moment time={event.time} />
            </td>
            <td class="name error">
              {origin.error}
              {hasConsumers && <div class="quiet">in {origin.consumer}</div>}
            </td>
            <LetterActions event={event} origin={origin} />
          </JobRow>
        ))}
      </tbody>
    </table>
  )
}
