import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { may } from '../server/rights.js'
import type { TopicActionsProps } from './action-props.js'
import { AppendDialog } from './append-dialog.js'
import { DeleteDialog, RetentionDialog, TrimDialog } from './keep-dialogs.js'

const actions = [
  { name: 'Append', right: 'append', Dialog: AppendDialog },
  { name: 'Retention', right: 'admin', Dialog: RetentionDialog },
  { name: 'Trim', right: 'admin', Dialog: TrimDialog },
  { name: 'Delete', right: 'admin', Dialog: DeleteDialog },
] as const

/** What the user may do with a topic. */
export function TopicActions(props: TopicActionsProps): JSX.Element {
  const [open, setOpen] = useState<string>()
  const allowed = actions.filter(({ right }) => may(right, props.topic))
  const Shown = allowed.find(({ name }) => name === open)?.Dialog
  return (
    <div class="actions">
      {allowed.map(({ name }) => (
        <button
          key={name}
          type="button"
          onClick={() => {
            setOpen(name)
          }}
        >
          {name}
        </button>
      ))}
      {Shown && (
        <Shown
          {...props}
          onClose={() => {
            setOpen(undefined)
          }}
        />
      )}
    </div>
  )
}
