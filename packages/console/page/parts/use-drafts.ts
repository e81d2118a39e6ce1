import { useLayoutEffect, useState } from 'preact/hooks'

interface DraftProps {
  readonly name: string
  readonly value: string
  readonly onInput: (event: { currentTarget: { value: string } }) => void
}

/**
 * Returns the properties for fields that show a value of the address until the user edits them. Their edits stay until
 * `applied` changes.
 */
export function useDrafts(applied: string): (name: string, value?: string) => DraftProps {
  const [drafts, setDrafts] = useState<Readonly<Record<string, string>>>({})
  useLayoutEffect(() => setDrafts({}), [applied])
  return (name, value = '') => ({
    name,
    value: drafts[name] ?? value,
    onInput: ({ currentTarget: { value: text } }) =>
      setDrafts((others) => ({ ...others, [name]: text })),
  })
}
