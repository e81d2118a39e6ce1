/**
 * The runs of workflows, as text for people. A run is queued until a worker begins it, and suspended while no worker has
 * code that fits its stored operations. It is owing if it was stopped with undos left.
 */
import { formatDuration, readableJson } from '@goethe/core/internal/text'
import type {
  RunCounts,
  RunStateName,
  RunDescription,
  RunStatus,
  RunUndo,
  RunWait,
  StoredError,
  TimelineEntry,
  UndoCause,
} from '@goethe/workflows'
import { formatTime } from '../arguments/time.js'
import type { Colors } from '../output/colors.js'
import { escapeControls } from '../output/payload.js'
import { fieldLines, tableLines } from '../output/table.js'

/** Characters of a value in a table. --json prints all of it. */
const previewLength = 80

export function runListLines(runs: readonly RunStatus[], colors: Colors): Promise<string[]> {
  return tableLines(runs, runColumns, colors)
}

export function countLines(
  counts: RunCounts & { held?: number },
  workers: number | undefined,
): string[] {
  const textOf = (state: RunStateName, count = counts[state]): string =>
    // A plus says that the state may have more runs than were counted.
    `${count}${counts.partial?.includes(state) ? '+' : ''}`
  const queued =
    workers === undefined ? '' : `, of which ${textOf('running', counts.queued)} queued`
  const others = ['waiting', 'completed', 'failed', 'cancelled'] as const
  return fieldLines([
    ['running', textOf('running') + queued],
    ...(counts.held ? [['suspended', `${counts.held}; --held lists them`] as const] : []),
    ...others.map((state) => [state, textOf(state)] as const),
    ['workers', String(workers ?? 'unknown without the permission consume')],
  ])
}

/** The values of a run may have maps, sets and bytes, which JSON would lose. */
export function jsonOfRun(run: RunStatus): unknown {
  return JSON.parse(readableJson(run)!)
}

/** The operations that ran after the run's failure. */
export function aftermathText({ id, afterFailure = [] }: RunDescription): string {
  return afterFailure.map(({ run, name }) => (run === id ? name : `${name} in ${run}`)).join(', ')
}

/** The facts of a run, and its timeline. */
export async function runLines(
  run: RunDescription,
  colors: Colors,
  { stacks }: { stacks?: true },
): Promise<string[]> {
  const { workflow, version, endedAt, error } = run
  const fields: (readonly [string, string | undefined])[] = [
    ['run', run.id],
    ['workflow', workflow && `${workflow}, version ${version}`],
    ['state', stateText(run)],
    ['suspended because', run.heldBecause],
    ['parent', run.parent],
    ['tags', run.tags.join(' ')],
    ['started', formatTime(run.startedAt)],
    ['begun', run.begunAt && formatTime(run.begunAt)],
    ['ended', endedAt && `${formatTime(endedAt)}, after ${tookText(run)}`],
    ...run.waits.map((wait) => ['waits', `${wait.name}: ${waitText(wait)}`] as const),
    ['input', readableJson(run.input)],
    ['progress', readableJson(run.progress)],
    ['result', readableJson(run.result)],
    ...(error ? errorLines(error) : []).map((line, at) => [at === 0 ? 'error' : '', line] as const),
    ['after failure', aftermathText(run)],
    ['undo cause', run.undoCause && undoCauseText(run.undoCause)],
    ...(run.undos ?? []).map((undo) => ['undo', undoText(undo)] as const),
  ]
  const known = fields.flatMap(([name, text]) =>
    text ? [[name, escapeControls(text)] as const] : [],
  )
  const [header, ...rows] = await tableLines(run.timeline, timelineColumns, colors)
  const timeline = stacks
    ? rows.flatMap((row, at) => [row, ...stackLines(run.timeline[at]!)])
    : rows
  return [...fieldLines(known), '', header!, ...timeline]
}

const runColumns = [
  { title: 'RUN', cell: ({ id }: RunStatus) => escapeControls(id) },
  { title: 'WORKFLOW', cell: ({ workflow = '' }: RunStatus) => escapeControls(workflow) },
  { title: 'STATE', cell: stateText },
  { title: 'STARTED', cell: ({ startedAt }: RunStatus) => formatTime(startedAt) },
  { title: 'TOOK', cell: tookText, right: true },
  { title: 'DETAILS', cell: (run: RunStatus) => escapeControls(preview(summaryOf(run))) },
]

const timelineColumns = [
  { title: 'TIME', cell: ({ time }: TimelineEntry) => time.toISOString() },
  { title: 'OPERATION', cell: ({ name = '' }: TimelineEntry) => escapeControls(name) },
  { title: 'KIND', cell: ({ kind }: TimelineEntry) => escapeControls(kind ?? '') },
  { title: 'EVENT', cell: eventText },
  { title: 'ATTEMPT', cell: ({ attempt }: TimelineEntry) => String(attempt ?? ''), right: true },
  {
    title: 'TOOK',
    cell: ({ durationMs }: TimelineEntry) =>
      durationMs === undefined ? '' : formatDuration(durationMs),
    right: true,
  },
  { title: 'DETAILS', cell: (entry: TimelineEntry) => escapeControls(detailsOf(entry)) },
]

function stateText({
  state,
  isQueued,
  heldBecause,
  isCancelling,
  isCancelIgnored,
  isErased,
  isUndoing,
  isOwing,
  isUndone,
}: RunStatus): string {
  const name = isQueued ? (state === 'waiting' ? 'delayed' : 'queued') : state
  const marks = [
    heldBecause !== undefined && 'suspended',
    isCancelling && 'cancelling',
    isCancelIgnored && 'despite cancellation',
    isOwing ? 'owes undos' : isUndoing && 'undoing',
    isUndone && 'undone',
    isErased && 'erased',
  ]
  return [name, ...marks].filter(Boolean).join(', ')
}

function undoCauseText({ reason, error }: UndoCause): string {
  if (error !== undefined) return errorText(error)
  return reason === 'cancelled'
    ? 'the run was cancelled'
    : 'the function has returned with failed or unfinished operations'
}

function undoText({ name, state, workflow, child }: RunUndo): string {
  return `${name}: ${state}, workflow ${workflow}${child === undefined ? '' : `, run ${child}`}`
}

function tookText({ startedAt, endedAt }: RunStatus): string {
  return endedAt === undefined ? '' : formatDuration(endedAt.getTime() - startedAt.getTime())
}

function summaryOf({ heldBecause, error, waits, endedAt, result, progress }: RunStatus): string {
  if (heldBecause !== undefined) return heldBecause
  if (error !== undefined) return errorText(error)
  if (waits.length > 0) return waits.map((wait) => `${wait.name}: ${waitText(wait)}`).join('; ')
  return readableJson(endedAt === undefined ? progress : result) ?? ''
}

const eventTexts: Record<TimelineEntry['type'], string> = {
  Started: 'run started',
  CancelRequested: 'cancellation requested',
  Retried: 'run retried',
  Resumed: 'run resumed after an interruption',
  Waiting: 'waits',
  Retrying: 'attempt failed',
  Done: 'done',
  Completed: 'run completed',
  Failed: 'run failed',
  Cancelled: 'run cancelled',
}

function eventText({ type, kind, value, error }: TimelineEntry): string {
  if (type !== 'Done') return eventTexts[type]
  if (error !== undefined) return error.name === 'Cancelled' ? 'cancelled' : 'failed'
  return kind === 'waitFor' && value === null ? 'timed out' : eventTexts.Done
}

function detailsOf(entry: TimelineEntry): string {
  const { type, kind, value, error } = entry
  if (type === 'Waiting') return waitText(entry)
  if (error !== undefined) return errorText(error) + (entry.until ? `; ${waitText(entry)}` : '')
  if (kind !== 'waitFor') return preview(readableJson(value) ?? '')
  const event = value as { topic: string; sequence: number; type?: string } | null
  return event ? `${event.topic} #${event.sequence} ${event.type ?? ''}` : ''
}

function waitText({ kind, until, match, after, skip, child }: Partial<RunWait>): string {
  const time = until && formatTime(until)
  if (kind === 'step') return `next attempt at ${time}`
  const events = match?.map(({ types = [], tags = [] }) =>
    [types.join('|'), ...tags].join(' ').trim(),
  )
  const parts = [
    child && `child ${child}`,
    events?.join(' or '),
    after && `after id ${after}`,
    skip && `match number ${skip + 1}`,
    time && `until ${time}`,
  ]
  return parts.filter(Boolean).join(', ')
}

/** An error and its causes, each with its fields. */
function errorLines(error: StoredError, prefix = ''): string[] {
  const { name, message, stack: _, cause, ...fields } = error
  const facts = Object.entries(fields).map(([field, value]) => `${field} ${String(value)}`)
  const line = `${prefix}${name}: ${message}${facts.length > 0 ? ` (${facts.join(', ')})` : ''}`
  return [line, ...(cause ? errorLines(cause, 'caused by ') : [])]
}

function errorText(error: StoredError): string {
  return errorLines(error).join(', ')
}

function stackLines({ error }: TimelineEntry): string[] {
  return error?.stack?.split('\n').map((line) => `    ${escapeControls(line)}`) ?? []
}

function preview(text: string): string {
  const characters = Array.from(text.slice(0, 2 * previewLength + 1))
  return characters.length > previewLength
    ? `${characters.slice(0, previewLength).join('')}…`
    : text
}
