/** Replays the unfinished runs with the code of this process. It executes nothing and stores nothing. */
import { storedError } from '../errors.js'
import type { Journal } from '../journal/journal.js'
import type { RunState } from '../journal/run-state.js'
import { entryOf, runIdOf, startTypes } from '../journal/stored-form.js'
import { operationsMax } from '../limits.js'
import { runsPerRead } from '../tuning.js'
import { placeholder } from '../values/placeholder.js'
import type { CheckedRun } from '../workflows-api.js'
import type { Settings } from './operation.js'
import { Compatibility } from './replay/compatibility.js'
import { type Call, Replay } from './replay/replay.js'
import { markReturningOperations } from './replay/returning-operations.js'
import { callOf } from './run-object.js'

export async function* checkRuns(
  journal: Journal,
  settings: Settings,
): AsyncIterableIterator<CheckedRun> {
  for await (const state of unfinishedRuns(journal)) {
    const start = state.started!.data!
    const definition = settings.catalog.definitionOf(start)
    const { stop, added } =
      'lacks' in definition
        ? {
            stop: `This code lacks ${definition.lacks}, so its workers would leave the run to others`,
            added: [],
          }
        : await checkRun(state, callOf(definition, state, journal.log, settings))
    if (stop !== undefined || added.length > 0)
      yield { id: state.id, workflow: start.workflow, ...(stop !== undefined && { stop }), added }
  }
}

/** It reads forwards, because a sweep moves runs to the journal's end. It skips later starts, so that it comes to an end. */
async function* unfinishedRuns(journal: Journal): AsyncGenerator<RunState> {
  const [last] = await journal.read({ reverse: true, limit: 1 }).toArray()
  if (last === undefined) return
  const match = { types: startTypes }
  for (let after = 0n; ;) {
    const page = await journal.read({ match, from: { after }, limit: runsPerRead }).toArray()
    const starts = page.filter((start) => entryOf(start).id <= last.id)
    if (starts.length === 0 && page.length < runsPerRead) return
    const positions = new Set(starts.map(({ id }) => id))
    for (const run of (
      await journal.loadAll(starts.flatMap((start) => runIdOf(start) ?? []))
    ).values())
      if (run.started && positions.has(run.started.position) && !run.end && !run.isErased) yield run
    after = page.at(-1)!.id
  }
}

async function checkRun(
  state: RunState,
  call: Call,
): Promise<{ stop: string | undefined; added: string[] }> {
  await markReturningOperations(state, call)
  const replay = new Replay(call, () => state, { isDry: true })
  const compatibility = new Compatibility(replay, call)
  const added: string[] = []
  await replay.begin()
  for (;;) {
    await replay.catchUp()
    const stop = (await compatibility.mismatch(state)) ?? failureOf(replay, added.length > 0)
    const unknown = [...replay.open.values()].filter(
      ({ name, isAdded }) => isAdded && !state.operations.has(name),
    )
    const next = unknown.find(({ operation }) => !operation.isWait) ?? unknown[0]
    if (stop !== undefined || replay.ending !== undefined || next === undefined)
      return { stop, added }
    added.push(next.name)
    await replay.pass(next, placeholder())
  }
}

/** An error counts only at a place from which the run had gone on, and not after an invented result. */
function failureOf({ ending, path }: Replay, hasInvented: boolean): string | undefined {
  if (ending === undefined || (hasInvented && path.begun.size > operationsMax)) return undefined
  if ('stop' in ending) return ending.stop.message
  if (hasInvented || !('thrown' in ending) || path.turn.recorded === undefined) return undefined
  const { name, message } = storedError(ending.thrown)
  return `The function would throw at a place that the run has passed: ${name}: ${message}`
}
