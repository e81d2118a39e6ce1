/** Makes appends in their order, each with its own outcome. */
import {
  type AppendAllOptions,
  type AppendEntry,
  type Clock,
  type EventLogApi,
  type Receipt,
  isGoetheError,
} from '@goethe/core'
import { elapsedMsOf } from '@goethe/core/internal/basics'

export const seriesMax = 100

/** The first caller waits for the whole series, so a slow log leaves the rest to the next request. */
const seriesMsMax = 1000

interface Append {
  readonly entries: readonly AppendEntry[]
  readonly options: AppendAllOptions
}

/**
 * Resolves with the outcomes of the appends that it has tried. Appends to different topics share a commit. The series
 * ends after an error other than a lasting conflict, because the caller may retry that append, and no later one of its topic may overtake it.
 */
export async function appendSeries(
  log: Pick<EventLogApi, 'appendAll'>,
  appends: readonly Append[],
  clock: Clock,
): Promise<PromiseSettledResult<Receipt[]>[]> {
  const elapsedMs = elapsedMsOf(clock)
  const endMs = elapsedMs() + seriesMsMax
  const outcomes: PromiseSettledResult<Receipt[]>[] = []
  for (const group of groupsOf(appends)) {
    const calls = group.map(async ({ entries, options }) => log.appendAll(entries, options))
    outcomes.push(...(await Promise.allSettled(calls)))
    const hasFailed = outcomes.some(
      (one, at) => one.status === 'rejected' && !isLastingConflict(one.reason, appends[at]!),
    )
    if (hasFailed || elapsedMs() > endMs) break
  }
  return outcomes
}

/**
 * Whether a retry of the append would conflict again. That is not certain if the topic lacks events that the append
 * expects: later appends of the series may add them, and a retry after a lost response would then succeed.
 */
function isLastingConflict(error: unknown, { entries }: Append): boolean {
  if (!isGoetheError(error, 'GOETHE_CONFLICT')) return false
  const { topic, lastId = 0n, lastSequence } = error.details
  if (lastSequence === undefined) return true
  return !entries.some(({ topic: own, expect }) => {
    if (own !== topic || expect === undefined || expect === 'empty') return false
    if (expect === 'exists') return lastSequence === 0
    return expect > (typeof expect === 'bigint' ? lastId : lastSequence)
  })
}

/** Splits the appends before each one whose topic is already in its group. */
function* groupsOf(appends: readonly Append[]): Generator<Append[]> {
  let group: Append[] = []
  const topics = new Set<string>()
  for (const append of appends) {
    if (append.entries.some(({ topic }) => topics.has(topic))) {
      yield group
      group = []
      topics.clear()
    }
    group.push(append)
    for (const { topic } of append.entries) topics.add(topic)
  }
  yield group
}
