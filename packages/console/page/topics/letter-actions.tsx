import type { JSX } from 'preact'
import { Dialog, openDialog } from '../parts/dialog.js'
import { type Outcome, done, shortfall } from '../parts/outcome.js'
import { outcomeForWorkers } from '../parts/worker-outcome.js'
import type { DeadLetterOrigin, StoredEvent } from '../server/answers.js'
import { consumerOf } from '../server/dead-letter.js'
import { pathOf } from '../server/path.js'
import { call } from '../server/request.js'
import { may } from '../server/rights.js'

interface LetterActionsProps {
  readonly event: StoredEvent
  readonly origin: DeadLetterOrigin
}

const actions = ['Retry', 'Discard'] as const

/** The cell that retries or discards one dead letter. */
export function LetterActions(props: LetterActionsProps): JSX.Element {
  return (
    <td class="buttons">
      {may('admin', props.event.topic) &&
        actions.map((action) => (
          <button
            key={action}
            type="button"
            onClick={() => openDialog(<SettleDialog {...props} action={action} />)}
          >
            {action}
          </button>
        ))}
    </td>
  )
}

function SettleDialog({
  event,
  origin,
  action,
}: LetterActionsProps & { action: (typeof actions)[number] }): JSX.Element {
  const name = `${origin.topic} #${origin.sequence}`
  const settle = async (): Promise<Outcome> => {
    const body = { id: event.id, action: action.toLowerCase() }
    const path = pathOf(['v1', 'topics', event.topic, 'settle'])
    const { settled } = await call<{ settled: boolean }>(path, { method: 'POST', body })
    if (!settled) return shortfall(`${name} was already retried, discarded or removed.`)
    if (action === 'Discard') return done(`Discarded ${name}.`)
    return outcomeForWorkers(`${name} went back.`, [consumerOf(origin)])
  }
  return (
    <Dialog
      title={`${action} ${name}?`}
      action={action}
      isDangerous={action === 'Discard'}
      onAction={settle}
    >
      <p>
        <b>{origin.consumer}</b>{' '}
        {action === 'Retry'
          ? 'handles this event again, with all its attempts.'
          : `never gets this event back. Its copy stays in ${event.topic}.`}
      </p>
    </Dialog>
  )
}
