import type { JSX } from 'preact'
import { countText, plural } from '../parts/quantity.js'
import { linkTo } from '../parts/route.js'
import { useAnswer } from '../parts/use-answer.js'
import type { Projection } from '../server/answers.js'
import { type CursorList, cursorsPath, keyOf } from '../server/cursors.js'
import { ConsumerLink } from './consumer-link.js'
import { stateOf } from './projection-state.js'

const refresh = { everyMs: 10_000 }
const shownMax = 5

/** Tells on the first page which consumers and projections have failures or are paused. */
export function Attention(): JSX.Element | null {
  const listed = useAnswer<CursorList>(cursorsPath, refresh).result
  const reported = useAnswer<{ projections: Projection[] }>('v1/projections', refresh).result
  const cursors = (listed?.cursors ?? [])
    .filter(({ failed, retrying, paused }) => failed ?? retrying ?? paused)
    .sort((a, b) => (b.failed ?? 0) - (a.failed ?? 0))
  const states = (reported?.projections ?? []).map((projection) => stateOf(projection))
  const troubles = (['failed', 'stalled', 'retrying'] as const).filter((one) =>
    states.includes(one),
  )
  if (cursors.length === 0 && troubles.length === 0) return null
  return (
    <ul class="attention" aria-label="Needs attention">
      {cursors.slice(0, shownMax).map((cursor) => (
        <li key={keyOf(cursor)}>
          <span class="name">
            <ConsumerLink cursor={cursor} />
          </span>
          {cursor.failed && (
            <span class="badge failed">{plural(cursor.failed, 'dead letter')}</span>
          )}
          {cursor.retrying && (
            <span class="badge caution">{countText(cursor.retrying)} retrying</span>
          )}
          {cursor.paused && <span class="badge caution">Paused</span>}
        </li>
      ))}
      {cursors.length > shownMax && (
        <li>
          <a href={linkTo(['consumers'])}>{plural(cursors.length - shownMax, 'more consumer')}</a>
        </li>
      )}
      {troubles.length > 0 && (
        <li>
          <a href={linkTo(['projections'])}>Projections</a>
          {troubles.map((state) => (
            <span key={state} class={state === 'retrying' ? 'badge caution' : 'badge failed'}>
              {states.filter((one) => one === state).length} {state}
            </span>
          ))}
        </li>
      )}
    </ul>
  )
}
