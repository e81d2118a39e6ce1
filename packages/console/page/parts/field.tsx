import type { ParsedText } from '@goethe/core/internal/text'
import type { JSX } from 'preact'
import { mistakeText } from './typed-values.js'

interface FieldProps {
  readonly label: string
  readonly hint: string
  readonly value: string
  /** What the text means, if it must have a certain form. */
  readonly parsed?: ParsedText<unknown> | undefined
  readonly onChange: (value: string) => void
}

/** A line of text in a dialog. It shows a mistake at once. */
export function Field({ label, hint, value, parsed, onChange }: FieldProps): JSX.Element {
  const mistake = parsed && 'expected' in parsed && mistakeText(label, value, parsed)
  return (
    <>
      <label>
        {label}
        <input
          value={value}
          placeholder={hint}
          aria-invalid={Boolean(mistake)}
          onInput={(event) => {
            onChange(event.currentTarget.value)
          }}
        />
      </label>
      <div class="bad" aria-live="polite">
        {mistake}
      </div>
    </>
  )
}
