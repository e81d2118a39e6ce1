import type { ComponentChildren, JSX } from 'preact'
import { changeQuery, numberIn, route } from './route.js'

const pageSize = 50

/** The page that the address names, or else the last one. */
function pageIn(count: number): { page: number; wanted: number; last: number } {
  const wanted = numberIn(route.value.query['page']) ?? 1
  const last = Math.max(Math.ceil(count / pageSize), 1)
  return { page: Math.min(wanted, last), wanted, last }
}

/** The rows of the present page. */
export function pageOf<Row>(rows: readonly Row[]): Row[] {
  const { page } = pageIn(rows.length)
  return rows.slice((page - 1) * pageSize, page * pageSize)
}

interface PagerProps {
  readonly label: string
  /** The number of rows on all pages. */
  readonly count: number
  /** What stands between the buttons. */
  readonly children: ComponentChildren
}

/** Changes the parameter `page` of the address. */
export function Pager({ label, count, children }: PagerProps): JSX.Element {
  const { page, wanted, last } = pageIn(count)
  const turnTo = (to: number) => () => {
    changeQuery({ page: to === 1 ? undefined : String(to) })
  }
  return (
    <nav class="pager" aria-label={label}>
      <button type="button" disabled={page === 1} onClick={turnTo(page - 1)}>
        Previous
      </button>
      <span>
        {children}
        {wanted > last && `. There is no page ${wanted}, so this is the last one.`}
      </span>
      <button type="button" disabled={page === last} onClick={turnTo(page + 1)}>
        Next
      </button>
    </nav>
  )
}
