import type { JSX } from 'preact'
import { useAnswer } from '../parts/use-answer.js'
import { useVisibility } from '../parts/use-visibility.js'
import type { Cursor } from '../server/answers.js'
import { type ConsumerWork, workPath } from '../server/consumer-work.js'
import { purposeOf } from './trouble.js'

const refreshMs = 5000

/** How many workers a consumer has. Each row costs a request, so only those on the screen ask. */
export function Workers({ cursor }: { cursor: Cursor }): JSX.Element {
  const { ref, isVisible } = useVisibility()
  const { result, problem } = useAnswer<ConsumerWork>(isVisible ? workPath(cursor, 0) : undefined, {
    everyMs: refreshMs,
  })
  const shown = problem === undefined ? result?.instances : '?'
  const { waiting, retrying = 0 } = cursor
  const hasWork = waiting + retrying > 0 && purposeOf(cursor) === undefined
  return (
    <td ref={ref} class="minor" title={problem}>
      {shown === 0 ? <span class={hasWork ? 'badge caution' : 'none'}>none</span> : shown}
    </td>
  )
}
