/** What the last action has done. The notice is outside the page's content, because the action may remove its own row. */
import type { JSX } from 'preact'
import { Store } from '../store.js'

export interface Outcome {
  /** Whole sentences. */
  readonly text: string
  readonly isComplete: boolean
}

export function done(text: string): Outcome {
  return { text, isComplete: true }
}

/** The action has done less than the user wanted. The text says what it has done, and why not more. */
export function shortfall(text: string): Outcome {
  return { text, isComplete: false }
}

const shown = new Store<(Outcome & { readonly address: string }) | undefined>(undefined)

addEventListener('hashchange', () => {
  if (shown.value?.address !== location.hash) showOutcome(undefined)
})

/** The notice stays until the next action, or until the user goes elsewhere. */
export function showOutcome(outcome: Outcome | undefined): void {
  shown.set(outcome && { ...outcome, address: location.hash })
}

export function OutcomeNotice(): JSX.Element {
  const outcome = shown.use()
  return (
    <div class="outcome" role="status">
      {outcome && (
        <div class={outcome.isComplete ? 'success' : 'problem'}>
          <p role={outcome.isComplete ? undefined : 'alert'}>{outcome.text}</p>
          <button type="button" onClick={() => showOutcome(undefined)}>
            Dismiss
          </button>
        </div>
      )}
    </div>
  )
}
