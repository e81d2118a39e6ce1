/** Groups the timeline of a run: one row for each operation, and one for each thing that happened to the whole run. */
import type { RunDescription, RunUndo, TimelineEntry } from '@goethe/workflows'

export type RowState =
  | 'waiting'
  | 'retrying'
  | 'completed'
  | 'timed out'
  | 'failed'
  | 'cancelled'
  | 'dropped'
  | RunUndo['state']

/** A part of a row's bar. Times are milliseconds since 1970. */
export interface Span {
  readonly tone: 'work' | 'wait' | 'failure'
  readonly from: number
  readonly to: number
}

export interface OperationRow {
  readonly name: string
  readonly entries: readonly TimelineEntry[]
  readonly state: RowState
  readonly spans: readonly Span[]
}

export type Row = OperationRow | { readonly notice: string; readonly time: Date }

const notices: Partial<Record<TimelineEntry['type'], string>> = {
  CancelRequested: 'A cancellation was requested',
  Resumed: 'A worker resumed the run after an interruption',
  Failed: 'The run failed',
  Retried: 'The run was retried',
}

/** `until` is the end of the run, or the present time. */
export function rowsOf(
  { timeline, endedAt, undos = [] }: Pick<RunDescription, 'timeline' | 'endedAt' | 'undos'>,
  until: number,
): Row[] {
  const groups: TimelineEntry[][] = []
  const open = new Map<string, TimelineEntry[]>()
  /** When a retry of the run has begun an operation anew. */
  const replacedAt = new Map<TimelineEntry[], number>()
  for (const entry of timeline) {
    const { type, name } = entry
    if (name === undefined) {
      if (type in notices) groups.push([entry])
      continue
    }
    let group = open.get(name)
    if (group === undefined || type === 'Waiting') {
      if (group !== undefined) replacedAt.set(group, entry.time.getTime())
      groups.push((group = []))
      open.set(name, group)
    }
    group.push(entry)
    if (type === 'Done') open.delete(name)
  }
  return groups.map((entries) => {
    const { name, type, time } = entries[0]!
    if (name === undefined) return { notice: notices[type]!, time }
    const own = stateOf(entries.at(-1)!, endedAt !== undefined || replacedAt.has(entries))
    const undo = undos.find(({ child }) => child !== undefined && child === entries[0]!.child)
    const state = undo ? stateOfUndo(undo, own, replacedAt.has(entries)) : own
    return { name, entries, state, spans: spansOf(entries, replacedAt.get(entries) ?? until) }
  })
}

function stateOf({ type, kind, value, error }: TimelineEntry, isOver: boolean): RowState {
  if (type !== 'Done') {
    if (isOver) return 'dropped'
    return type === 'Retrying' ? 'retrying' : 'waiting'
  }
  if (error !== undefined) return error.name === 'Cancelled' ? 'cancelled' : 'failed'
  return kind === 'waitFor' && value === null ? 'timed out' : 'completed'
}

/** The wait for an undo that fails gets no entry for its end, so only the run's undos tell what became of it. */
function stateOfUndo({ state }: RunUndo, own: RowState, isRetried: boolean): RowState {
  if (isRetried) return 'failed'
  return own === 'dropped' || state === 'skipped' ? state : own
}

/** An entry ends an attempt or a wait. Unless it is the last one of its operation, a wait follows it. */
function spansOf(entries: readonly TimelineEntry[], until: number): Span[] {
  const beginOf = ({ time, durationMs = 0 }: TimelineEntry): number => time.getTime() - durationMs
  return entries.flatMap((entry, at) => {
    const [time, next] = [entry.time.getTime(), entries[at + 1]]
    const own: Span = { tone: entry.error ? 'failure' : 'work', from: beginOf(entry), to: time }
    if (entry.type === 'Done') return [own]
    const wait: Span = {
      tone: 'wait',
      from: time,
      to: Math.max(time, next ? beginOf(next) : until),
    }
    return entry.type === 'Waiting' ? [wait] : [own, wait]
  })
}
