/** What `goethe workflows` does with many runs. */
import { ArgumentError } from '@goethe/core'
import { plural } from '@goethe/core/internal/text'
import type { RunStateName, RunStatus, WorkflowRuns } from '@goethe/workflows'
import { confirm } from '../removal/confirm.js'
import { type LogCommandOptions, isJson } from '../opening/log-command.js'
import { escapeControls } from '../output/payload.js'
import type { Shell } from '../shell.js'
import { countLines, jsonOfRun, runListLines } from './run-view.js'

export interface ListOptions extends LogCommandOptions {
  state?: RunStateName | 'queued'
  workflow?: string
  tag?: string
  /** Only the stopped runs that have undos left. */
  owing?: true
  /** Only the runs that wait because no worker has code that fits them. Their state is `running`. */
  held?: true
  limit?: number
  yes?: true
}

/** The rows of a table without --limit. A table is in memory as a whole, and a log may have millions. */
export const rowsDefault = 100
const pageMax = 1000

/** A retry of many runs prints the errors of at most this many refused ones. */
const namedRunsMax = 10

export async function list(shell: Shell, runs: WorkflowRuns, options: ListOptions): Promise<void> {
  const { output, notes } = shell
  if (isJson(options, output)) {
    for await (const run of listed(shell, runs, options)) await output.json(jsonOfRun(run))
    return
  }
  const { state, owing, held, limit = rowsDefault } = options
  const rows = await Array.fromAsync(listed(shell, runs, { ...options, limit: limit + 1 }))
  if (rows.length === 0 && owing) return notes.line('no stopped runs that owe an undo')
  if (rows.length === 0 && held) return notes.line('no suspended runs')
  if (rows.length === 0) return notes.line(state === undefined ? 'no runs' : `no ${state} runs`)
  await output.lines(await runListLines(rows.slice(0, limit), output.colors))
  if (rows.length > limit) await notes.line('There are more runs; --limit or --json lists them')
}

/** `workers` is undefined if the caller may not see them. */
export async function count(
  { output, notes }: Shell,
  runs: WorkflowRuns,
  options: ListOptions,
  workers: number | undefined,
): Promise<void> {
  const { workflow, owing, held, limit } = options
  const counts = await runs.counts({ workflow, owing, held, limit })
  const { running } = owing || held ? counts : await runs.counts({ workflow, held: true, limit })
  const marked = { ...counts, ...(running > 0 && { held: running }) }
  if (isJson(options, output)) return output.json({ ...marked, workers })
  await output.lines(countLines(marked, workers))
  if (counts.isPartial) await notes.line('A count with + has stopped early; --limit counts further')
}

/** It lists the runs first, so that one which fails again is not retried twice. */
export async function retryAll(
  shell: Shell,
  runs: WorkflowRuns,
  options: ListOptions,
): Promise<void> {
  const { output, notes, signal } = shell
  const { ids, children, undone } = await failedRuns(shell, runs, options)
  if (undone > 0) await notes.line(`This leaves out ${plural(undone, 'undone run')}.`)
  if (children > 0)
    await notes.line(
      `This leaves out ${plural(children, 'child run')}. Retry their parents, which retries both.`,
    )
  if (ids.length > 0) await confirm(shell, `Retry ${plural(ids.length, 'failed run')}?`, options)
  let [retried, refused] = [0, 0]
  for (const id of ids) {
    signal.throwIfAborted()
    try {
      if (await runs.retry(id).catch(unlessRemoved)) retried++
    } catch (error) {
      if (!(error instanceof ArgumentError)) throw error
      if (++refused <= namedRunsMax) await notes.line(escapeControls(error.message))
    }
  }
  if (refused > 0)
    await notes.line(`This has left out ${plural(refused, 'run')} that you must check.`)
  if (isJson(options, output)) return output.json({ retried, ...(refused > 0 && { refused }) })
  await output.line(`${plural(retried, 'run')} will be continued by a worker`)
}

/**
 * Finds the runs to retry, the oldest failure first. It leaves out a child run, because its retry would do work that
 * the parent has given up. A child that only has undos left is included.
 */
async function failedRuns(
  shell: Shell,
  runs: WorkflowRuns,
  options: ListOptions,
): Promise<{ ids: string[]; children: number; undone: number }> {
  const ids: string[] = []
  let children = 0
  let undone = 0
  for await (const run of listed(shell, runs, { ...options, state: 'failed' })) {
    // A run that has undone its work cannot be retried, and neither can one with a redacted event (`isErased`).
    if (run.isUndone) undone++
    else if (run.parent !== undefined && !run.isUndoing) children++
    else if (!run.isErased) ids.push(run.id)
  }
  return { ids: ids.reverse(), children, undone }
}

/** A sweep may remove a run after the list has found it. */
function unlessRemoved(error: Error): undefined {
  if (error.name !== 'UnknownRunError') throw error
}

async function* listed(
  { signal }: Shell,
  runs: WorkflowRuns,
  { state, workflow, tag, owing, held, limit = Infinity }: ListOptions,
): AsyncGenerator<RunStatus> {
  const search = {
    state: state === 'queued' ? 'running' : state,
    workflow,
    tag,
    owing,
    held,
  } as const
  let after: string | undefined
  let left = limit
  do {
    signal.throwIfAborted()
    const page = await runs.list({ ...search, after, limit: Math.min(left, pageMax) })
    const wanted = page.runs.filter(({ isQueued }) => state !== 'queued' || isQueued)
    yield* wanted
    left -= wanted.length
    after = page.next
  } while (left > 0 && after !== undefined)
}
