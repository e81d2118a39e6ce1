import type { JSX } from 'preact'
import { openDialog } from '../parts/dialog.js'
import { DeleteDialog } from '../removal/delete-dialog.js'
import { RetentionDialog } from '../removal/retention-dialog.js'
import { TrimDialog } from '../removal/trim-dialog.js'
import { may } from '../server/rights.js'
import { AppendDialog } from './append-dialog.js'

const actions = [
  { name: 'Append', right: 'append', Dialog: AppendDialog },
  { name: 'Retention', right: 'admin', Dialog: RetentionDialog },
  { name: 'Trim', right: 'admin', Dialog: TrimDialog },
  { name: 'Delete', right: 'admin', Dialog: DeleteDialog },
] as const

/** What the user may do with a topic. */
export function TopicActions({ topic }: { topic: string }): JSX.Element {
  const allowed = actions.filter(({ right }) => may(right, topic))
  return (
    <div class="actions">
      {allowed.map(({ name, Dialog }) => (
        <button key={name} type="button" onClick={() => openDialog(<Dialog topic={topic} />)}>
          {name}
        </button>
      ))}
    </div>
  )
}
