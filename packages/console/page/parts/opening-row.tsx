import type { ComponentChildren, JSX } from 'preact'

interface OpeningRowProps {
  readonly onToggle: () => void
  /** The cells. One of them must have a button with `aria-expanded`, which serves the keyboard. */
  readonly children: ComponentChildren
}

/** A row whose details a click opens and closes. */
export function OpeningRow({ onToggle, children }: OpeningRowProps): JSX.Element {
  return (
    <tr
      class="opens"
      onClick={(click) => {
        if (isForRow(click)) onToggle()
      }}
    >
      {children}
    </tr>
  )
}

/** A click may also follow a link, start an action, or end the selection of a text. */
function isForRow({ target }: MouseEvent): boolean {
  const control = (target as Element).closest('a, button, dialog')
  return control === null ? getSelection()?.type !== 'Range' : control.hasAttribute('aria-expanded')
}
