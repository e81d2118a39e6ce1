import type { RunCounts, RunStateName } from '@goethe/workflows'
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { countText } from '../parts/quantity.js'
import { type Answer, useAnswer } from '../parts/use-answer.js'
import { runsOf } from './journals.js'
import { capitalized } from './run-parts.js'

export const states: readonly RunStateName[] = [
  'running',
  'waiting',
  'failed',
  'completed',
  'cancelled',
]

/** A count reads its runs. So the page counts less often if that takes long. */
const refreshMs = 3000
const pausePerCountMs = 20

export function useCounts(topic: string, workflow: string | undefined): Answer<RunCounts> {
  const [tookMs, setTookMs] = useState(0)
  return useAnswer(JSON.stringify([topic, workflow]), {
    async load() {
      const runs = await runsOf(topic)
      const beganMs = performance.now()
      const counts = await runs.counts({ workflow })
      setTookMs(performance.now() - beganMs)
      return counts
    },
    everyMs: Math.max(refreshMs, tookMs * pausePerCountMs),
  })
}

interface StateTabsProps {
  readonly chosen: RunStateName | undefined
  readonly counts: RunCounts | undefined
  readonly linkOf: (state: RunStateName | undefined) => string
}

export function StateTabs({ chosen, counts, linkOf }: StateTabsProps): JSX.Element {
  return (
    <nav class="tabs" aria-label="States">
      {[undefined, ...states].map((state) => (
        <span key={state}>
          <a href={linkOf(state)} aria-current={state === chosen ? 'page' : undefined}>
            {capitalized(state ?? 'all')}
          </a>{' '}
          {state && counts && (
            <span class={state === 'failed' && counts.failed > 0 ? 'bad' : 'quiet'}>
              {textOf(counts, state)}
            </span>
          )}
        </span>
      ))}
    </nav>
  )
}

function textOf(counts: RunCounts, state: RunStateName): string {
  const more = counts.partial?.includes(state) ? '+' : ''
  const hasQueue = state === 'running' && counts.queued > 0
  return `${countText(counts[state])}${more}${hasQueue ? ` (${countText(counts.queued)}${more} queued)` : ''}`
}
