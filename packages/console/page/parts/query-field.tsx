import type { JSX } from 'preact'
import { changeQuery, route } from './route.js'
import { useDrafts } from './use-drafts.js'

interface QueryFieldProps {
  readonly name: string
  readonly label: string
  readonly hint: string
}

/** A costly search, which waits for Enter. It sets the parameter `name` of the address, and goes back to the first page. */
export function QueryField({ name, label, hint }: QueryFieldProps): JSX.Element {
  const value = route.use().query[name] ?? ''
  const field = useDrafts(value)
  return (
    <input
      {...field(name, value)}
      type="search"
      aria-label={label}
      placeholder={hint}
      onChange={({ currentTarget }) =>
        changeQuery({ [name]: currentTarget.value, after: undefined })
      }
    />
  )
}
