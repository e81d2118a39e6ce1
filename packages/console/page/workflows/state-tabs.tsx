import type { RunCounts, RunStateName } from '@goethe/workflows'
import type { JSX } from 'preact'
import { countText } from '../parts/quantity.js'
import { type Answer, useAnswer } from '../parts/use-answer.js'
import { runsOf } from './journals.js'
import { capitalized } from './run-parts.js'

/**
 * 'owing' has the stopped runs with undos left, which also count as failed. 'held' has the runs for which no worker has
 * fitting code, which also count as running.
 */
type Tab = RunStateName | 'owing' | 'held'

interface TabCounts {
  readonly all: RunCounts
  readonly owing: RunCounts
  readonly held: RunCounts
}

export const tabs: readonly Tab[] = [
  'running',
  'held',
  'waiting',
  'failed',
  'owing',
  'completed',
  'cancelled',
]

const refreshMs = 3000

export function useCounts(topic: string, workflow: string | undefined): Answer<TabCounts> {
  return useAnswer(JSON.stringify([topic, workflow]), {
    async load() {
      const runs = await runsOf(topic)
      const all = await runs.counts({ workflow })
      const owing = await runs.counts({ workflow, owing: true })
      const held = await runs.counts({ workflow, held: true })
      return { all, owing, held }
    },
    everyMs: refreshMs,
    isCostly: true,
  })
}

interface StateTabsProps {
  readonly chosen: Tab | undefined
  readonly counts: TabCounts | undefined
  readonly linkOf: (tab: Tab | undefined) => string
}

export function StateTabs({ chosen, counts, linkOf }: StateTabsProps): JSX.Element {
  return (
    <nav class="tabs" aria-label="States">
      {[undefined, ...tabs].map((tab) => (
        <span key={tab}>
          <a href={linkOf(tab)} aria-current={tab === chosen ? 'page' : undefined}>
            {tab === 'owing'
              ? 'Owes undos'
              : tab === 'held'
                ? 'Suspended'
                : capitalized(tab ?? 'all')}
          </a>{' '}
          {tab && counts && <Count counts={counts} tab={tab} />}
        </span>
      ))}
    </nav>
  )
}

function Count({ counts, tab }: { counts: TabCounts; tab: Tab }): JSX.Element {
  const own = tab === 'owing' || tab === 'held' ? counts[tab] : counts.all
  const state = tab === 'owing' ? 'failed' : tab === 'held' ? 'running' : tab
  const isBad = (state === 'failed' || tab === 'held') && own[state] > 0
  return <span class={isBad ? 'bad' : 'quiet'}>{textOf(own, state)}</span>
}

function textOf(counts: RunCounts, state: RunStateName): string {
  const more = counts.partial?.includes(state) ? '+' : ''
  const hasQueue = state === 'running' && counts.queued > 0
  return `${countText(counts[state])}${more}${hasQueue ? ` (${countText(counts.queued)}${more} queued)` : ''}`
}
