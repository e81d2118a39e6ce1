import type { ComponentChildren, JSX } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { Store } from '../store.js'
import { Problem } from './notice.js'
import { type Outcome, shortfall, showOutcome } from './outcome.js'
import { refreshAnswers } from './use-answer.js'

interface DialogProps {
  readonly title: string
  /** What the button says that does it. */
  readonly action: string
  /** What the button says that leaves everything as it is. Default: 'Cancel'. */
  readonly dismissal?: string
  /** True for what cannot be taken back. */
  readonly isDangerous?: boolean
  /** False while something is missing. */
  readonly isReady?: boolean
  /** The dialog closes when this resolves, and stays to show why it rejects. */
  readonly onAction: () => Promise<Outcome>
  readonly children: ComponentChildren
}

const opened = new Store<JSX.Element | undefined>(undefined)

/**
 * Shows a component that renders a `Dialog`. It is outside the page's content, so a refresh neither closes it nor
 * changes its properties.
 */
export function openDialog(dialog: JSX.Element): void {
  opened.set(dialog)
}

function closeDialog(): void {
  opened.set(undefined)
}

/** The dialog stays until the user closes it, goes elsewhere, or must log in again. */
export function OpenedDialog(): JSX.Element {
  useEffect(() => {
    addEventListener('hashchange', closeDialog)
    return () => {
      removeEventListener('hashchange', closeDialog)
      closeDialog()
    }
  }, [])
  return <>{opened.use()}</>
}

/**
 * Every action goes through this. It asks first, and Escape and 'Cancel' leave everything as it is. Afterwards it reports
 * the outcome, and refreshes the page.
 */
export function Dialog(props: DialogProps): JSX.Element {
  const { title, action, isDangerous = false, isReady = true, onAction, children } = props
  const dialog = useRef<HTMLDialogElement>(null)
  const [problem, setProblem] = useState<string>()
  const [isBusy, setIsBusy] = useState(false)
  useEffect(() => {
    showOutcome(undefined)
    dialog.current?.showModal()
  }, [])
  const act = async (event: Event): Promise<void> => {
    event.preventDefault()
    if (isBusy) return
    setIsBusy(true)
    setProblem(undefined)
    try {
      showOutcome(await onAction())
      if (dialog.current) closeDialog()
    } catch (error) {
      const { message } = error as Error
      if (dialog.current) setProblem(message)
      else showOutcome(shortfall(message))
      setIsBusy(false)
    }
    // An action that fails may have done a part of its work.
    refreshAnswers()
  }
  return (
    <dialog ref={dialog} aria-labelledby="dialog-title" onClose={closeDialog}>
      <form onSubmit={(event) => void act(event)}>
        <h2 id="dialog-title">{title}</h2>
        {children}
        <Problem text={problem} />
        <footer>
          <button type="button" onClick={closeDialog}>
            {props.dismissal ?? 'Cancel'}
          </button>
          {/* A disabled button would lose the focus, which it needs if the action fails. */}
          <button
            class={isDangerous ? 'dangerous' : 'main'}
            disabled={!isReady}
            aria-disabled={isBusy}
          >
            {action}
          </button>
        </footer>
      </form>
    </dialog>
  )
}
