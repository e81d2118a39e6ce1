/**
 * A release may have added steps before the `try` in which a run waits. If a cancellation rejected these, the function
 * would skip its clean-up. But the release may also have removed the run's resume point, and going on would then do what was
 * cancelled. A dry run tells the two apart: it executes nothing and stores nothing.
 */
import type { RunState } from '../../journal/run-state.js'
import { placeholder } from '../../values/placeholder.js'
import { stops } from './stops.js'
import { type Begun, originalTurnOf } from './path.js'
import { type Call, Replay } from './replay.js'
import { lostOperations } from './unfinished-clean-up.js'

/** Returns the steps that the function must pass to get back to the run's resume point, or none if that is not known. */
export async function addedSteps(
  state: RunState,
  actual: Replay,
  call: Call,
): Promise<Set<string>> {
  const places =
    state.cancelledOperations.length > 0
      ? lostOperations(state, actual)
      : [state.lastOperation ?? [], state.waits.map(({ name }) => name)].flat()
  const resumePoints = places.filter((name) => !actual.hasReached(name))
  if (resumePoints.length === 0) return new Set()
  // A function that tests a result may need an empty one, and one that reads its fields needs a placeholder.
  const steps = await stepsTo(resumePoints, state, call)
  return steps.size > 0 ? steps : stepsTo(resumePoints, state, call, placeholder)
}

async function stepsTo(
  resumePoints: readonly string[],
  state: RunState,
  call: Call,
  invent?: () => unknown,
): Promise<Set<string>> {
  const passed = new Set<string>()
  const dryRun = new Replay(call, () => state, { isDry: true })
  await dryRun.begin()
  for (;;) {
    await dryRun.catchUp()
    if (resumePoints.some((name) => dryRun.hasReached(name)))
      return [...passed].some((name) => isNewWork(state, dryRun, name)) ? new Set() : passed
    // An added wait could delay the cancellation forever.
    const next =
      dryRun.awaited ?? [...dryRun.open.values()].find(({ operation }) => !operation.isWait)
    if (next === undefined || dryRun.isOver) return new Set()
    // A retry takes a run back before its open waits. The steps on the way to them are ordinary work, as are those after a cancellation.
    if ((state.rewinds.length > 0 || dryRun.path.firstCancellation) && !next.isAdded) break
    passed.add(next.name)
    await dryRun.pass(next, invent?.())
  }
  return new Set()
}

/** True if the step follows the removed resume point of its own branch, and does not lead back to the run's past. */
function isNewWork({ operations }: RunState, { path, awaited }: Replay, name: string): boolean {
  const step = path.begun.get(name)!
  const leadsBack = (one: Begun): boolean =>
    !one.isAdded || one === awaited || one.ended?.began.some(leadsBack) === true
  const isResumePoint = (other: string): boolean =>
    path.missing.has(other) && !operations.get(other)?.done
  return originalTurnOf(step).recorded?.some(isResumePoint) === true && !leadsBack(step)
}

/** Returns a message if these open operations are not where the run was cancelled. */
export function mismatchOfCancellation(
  { lastOperation, operations, cancelledOperations }: RunState,
  actual: Replay,
  open: readonly string[],
): string | undefined {
  if (cancelledOperations.length > 0) return undefined
  if (lastOperation === undefined || actual.hasReached(lastOperation)) return undefined
  if (open.some((name) => operations.has(name))) return undefined
  return stops.movedCancellation(lastOperation, open[0]!)
}
