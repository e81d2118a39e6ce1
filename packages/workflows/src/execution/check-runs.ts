/** Replays the unfinished runs with the code of this process. It executes nothing and stores nothing. */
import { storedError } from '../errors.js'
import type { Journal } from '../journal/journal.js'
import type { RunState } from '../journal/run-state.js'
import { unfinishedRuns } from '../runs/unfinished-runs.js'
import { inventedResultsMax } from '../tuning.js'
import { placeholder } from '../values/placeholder.js'
import type { CheckedRun } from '../workflows-api.js'
import type { Settings } from './operation.js'
import { Compatibility } from './replay/compatibility.js'
import { type Call, Replay } from './replay/replay.js'
import { markReturningOperations } from './replay/returning-operations.js'
import { callOf } from './run-object.js'

type Verdict = Omit<CheckedRun, 'id' | 'workflow'>

export async function* checkRuns(
  journal: Journal,
  settings: Settings,
): AsyncIterableIterator<CheckedRun> {
  for await (const state of unfinishedRuns(journal)) {
    const start = state.started!.data!
    const definition = settings.catalog.definitionOf(start)
    const verdict: Verdict =
      'lacks' in definition
        ? {
            stop: `This code lacks ${definition.lacks}, so its workers would leave the run to others`,
            added: [],
          }
        : await checkRun(state, callOf(definition, state, journal.log, settings))
    if (verdict.stop !== undefined || verdict.added.length > 0)
      yield { id: state.id, workflow: start.workflow, ...verdict }
  }
}

/** A finding after an invented outcome is only a doubt, because nobody can see whether the function has compared that. */
async function checkRun(state: RunState, call: Call): Promise<Verdict> {
  await markReturningOperations(state, call)
  const replay = new Replay(call, () => state, { isDry: true })
  const compatibility = new Compatibility(replay, call)
  const added: string[] = []
  const giveUp = (finding: string): Verdict => ({
    doubt: `The check gave up, because it cannot know how or when '${added[0]}' ends. It let the added operations succeed at once, and found this: ${finding}`,
    added,
  })
  await replay.begin()
  for (;;) {
    await replay.catchUp()
    const stop = (await compatibility.mismatch(state)) ?? earlyEndOf(replay, state, added)
    if (stop !== undefined) return added.length > 0 ? giveUp(stop) : { stop, added }
    const unknown = [...replay.open.values()].filter(
      ({ name, isAdded }) => isAdded && !state.operations.has(name),
    )
    const next = unknown.find(({ operation }) => !operation.isWait) ?? unknown[0]
    if (replay.ending !== undefined || next === undefined) return { added }
    if (added.length === inventedResultsMax)
      return giveUp(`The function would add more than ${inventedResultsMax} operations`)
    added.push(next.name)
    await replay.pass(next, placeholder())
  }
}

/** An error or a result counts only at a place from which the run had gone on. */
function earlyEndOf(
  { ending, path }: Replay,
  { isFormat1, waits }: RunState,
  added: readonly string[],
): string | undefined {
  if (ending === undefined) return undefined
  if ('stop' in ending) return ending.stop.message
  const { recorded, cause } = path.turn
  const isPassed = isFormat1
    ? waits.some(({ name }) => !path.begun.has(name))
    : recorded !== undefined || added.includes(cause?.name ?? '')
  if (!isPassed) return undefined
  if (!('thrown' in ending))
    return 'The function would return at a place that the run has passed, and skip the rest of its work'
  const { name, message } = storedError(ending.thrown)
  return `The function would throw at a place that the run has passed: ${name}: ${message}`
}
