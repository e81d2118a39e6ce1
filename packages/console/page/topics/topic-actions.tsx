import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { TopicDialogProps } from '../parts/topic-dialog-props.js'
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
export function TopicActions(props: Omit<TopicDialogProps, 'onClose'>): JSX.Element {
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
