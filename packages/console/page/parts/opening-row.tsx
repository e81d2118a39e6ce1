import type { ComponentChildren, JSX } from 'preact'
import { useEffect, useRef } from 'preact/hooks'

interface OpeningRowProps {
  readonly onToggle: () => void
  /** A marked row scrolls into view. */
  readonly isMarked?: boolean
  /** The cells. One of them must have a button with `aria-expanded`, which serves the keyboard. */
  readonly children: ComponentChildren
}

/** A row whose details a click opens and closes. */
export function OpeningRow({ onToggle, isMarked, children }: OpeningRowProps): JSX.Element {
  const row = useRef<HTMLTableRowElement>(null)
  useEffect(() => {
    if (isMarked) row.current?.scrollIntoView({ block: 'nearest' })
  }, [isMarked])
  return (
    <tr
      class="opens"
      aria-current={isMarked || undefined}
      ref={row}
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
  const control = (target as Element).closest('a, button')
  return control === null ? getSelection()?.type !== 'Range' : control.hasAttribute('aria-expanded')
}
