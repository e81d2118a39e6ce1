import type { RunStatus } from '@goethe/workflows'
import type { JSX } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { Dialog, openDialog } from '../parts/dialog.js'
import { Problem } from '../parts/notice.js'
import { type Outcome, shortfall } from '../parts/outcome.js'
import { countText, plural } from '../parts/quantity.js'
import { useAnswer } from '../parts/use-answer.js'
import { outcomeForRuns, runsOf } from './journals.js'

interface RetryAllProps {
  readonly topic: string
  readonly tag: string | undefined
  /** The failed runs that the page shows. */
  readonly runs: readonly RunStatus[]
}

interface DialogProps {
  readonly topic: string
  readonly workflow: string
  readonly tag: string | undefined
}

interface FailedRuns {
  /** The oldest failure comes first. */
  readonly ids: string[]
  /** The runs that have gone on after their failures. */
  cleanedUp: number
  /** The operations that these runs ran after their failures, without counters. */
  readonly cleanUps: Set<string>
  children: number
  undone: number
}

const namedOperationsMax = 10

/** A button for each workflow among the runs. */
export function RetryAll({ topic, tag, runs }: RetryAllProps): JSX.Element {
  // An undone run cannot be retried. A child is retried through its parent, unless it has stopped among its own undos.
  const workflows = new Set(
    runs.flatMap(({ workflow, parent, isUndone, isUndoing }) =>
      (parent && !isUndoing) || isUndone ? [] : (workflow ?? []),
    ),
  )
  return (
    <div class="actions">
      {[...workflows].map((workflow) => (
        <button
          key={workflow}
          type="button"
          onClick={() => openDialog(<RetryAllDialog topic={topic} workflow={workflow} tag={tag} />)}
        >
          Retry all of {workflow}
        </button>
      ))}
    </div>
  )
}

/** It lists the runs first, so that one which fails again is not retried twice. */
function RetryAllDialog(props: DialogProps): JSX.Element {
  const { topic, workflow, tag } = props
  const [progress, setProgress] = useState({ tried: 0, retried: 0 })
  const { result, problem } = useAnswer(workflow, {
    load: (_, { signal }) => failedRuns(props, signal),
    ignoresActions: true,
  })
  const { ids = [], cleanedUp = 0, cleanUps = [], children = 0, undone = 0 } = result ?? {}
  const isOpen = useRef(true)
  useEffect(() => () => (isOpen.current = false), [])
  async function retry(): Promise<Outcome> {
    const journal = await runsOf(topic)
    let { tried, retried } = progress
    while (tried < ids.length && isOpen.current) {
      if (await journal.retry(ids[tried]!).catch(unlessRefused)) retried++
      setProgress({ tried: ++tried, retried })
    }
    if (retried === ids.length) return outcomeForRuns(`Retried ${plural(retried, 'run')}.`, topic)
    const reason =
      tried < ids.length
        ? 'The dialog was closed before the end.'
        : 'The others must be forced on their own pages, or were retried or removed meanwhile.'
    return shortfall(`Retried ${countText(retried)} of ${plural(ids.length, 'run')}. ${reason}`)
  }
  return (
    <Dialog
      title={`Retry the failed runs of ${workflow}${tag ? ` with the tag ${tag}` : ''}?`}
      action={result ? `Retry ${plural(ids.length, 'run')}` : 'Searching…'}
      isReady={ids.length > 0}
      onAction={retry}
    >
      <p>A worker continues each run at the operation that failed. All other results stay.</p>
      {cleanedUp > 0 && (
        <p class="notice">
          After the failure, {plural(cleanedUp, 'run')} ran{' '}
          <b class="name">{[...cleanUps].slice(0, namedOperationsMax).join(', ')}</b>. Such a run
          may stay failed or stop, until you force it on its own page.
        </p>
      )}
      {children > 0 && (
        <p>
          This leaves out {plural(children, 'child run')}. Retry their parents, which retries both.
        </p>
      )}
      {undone > 0 && <p>This leaves out {plural(undone, 'undone run')}.</p>}
      {progress.tried > 0 && <p role="status">{countText(progress.retried)} retried so far.</p>}
      <Problem text={problem} />
    </Dialog>
  )
}

async function failedRuns(
  { topic, workflow, tag }: DialogProps,
  signal?: AbortSignal,
): Promise<FailedRuns> {
  const journal = await runsOf(topic)
  const found: FailedRuns = { ids: [], cleanedUp: 0, cleanUps: new Set(), children: 0, undone: 0 }
  let after: string | undefined
  do {
    const page = await journal.list({ state: 'failed', workflow, tag, after })
    const described = page.runs.map(({ id }) => journal.describe(id).catch(unlessRemoved))
    for (const run of await Promise.all(described)) {
      if (run?.isUndone) found.undone++
      else if (run?.parent !== undefined && !run.isUndoing) found.children++
      else if (run !== undefined && !run.isErased) {
        found.ids.unshift(run.id)
        if (run.afterFailure !== undefined) found.cleanedUp++
        for (const { name } of run.afterFailure ?? [])
          found.cleanUps.add(name.replace(/~\d+$/u, ''))
      }
    }
    after = page.next
  } while (after !== undefined && !signal?.aborted)
  return found
}

/** A sweep may remove a run after the list has found it. */
function unlessRemoved(error: Error): undefined {
  if (error.name !== 'UnknownRunError') throw error
}

/** A run that needs `force` stays in the list. */
function unlessRefused(error: Error): undefined {
  if (error.name !== 'ArgumentError') unlessRemoved(error)
}
