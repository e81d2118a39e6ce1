import type { JSX } from 'preact'
import { CopyButton } from './copy-button.js'
import { beginningOf } from './cut-text.js'
import { indented, jsonText } from './json-text.js'
import { countText } from './quantity.js'

/** A browser needs seconds to lay out each megabyte, and the tab is frozen meanwhile. */
export const shownLengthMax = 50_000

interface TextBlockProps {
  readonly text: string
  /** How the text is shown, if not as it is. It may end anywhere after `shownLengthMax`. */
  readonly shown?: string | undefined
}

/** A text of any length, of which it shows the beginning. */
export function TextBlock({ text, shown = text }: TextBlockProps): JSX.Element {
  return (
    <>
      <pre tabIndex={0}>{beginningOf(shown, shownLengthMax)}</pre>
      {shown.length > shownLengthMax && (
        <p class="quiet">
          These are only the first {countText(shownLengthMax)} characters.{' '}
          <CopyButton text={text} label="Copy all" />
        </p>
      )}
    </>
  )
}

export function JsonBlock({ value }: { value: unknown }): JSX.Element {
  const text = jsonText(value) ?? ''
  return <TextBlock text={text} shown={indented(text, shownLengthMax)} />
}
