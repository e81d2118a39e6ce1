/** A cancelled run passes that on to its children, and waits for them. So it cleans up only when their work is over. */
import { type Change, cancellingChildren, done, merged } from '../journal/changes.js'
import type { Wait } from '../journal/run-state.js'
import { type ChildEnd, endOfChild } from './child.js'
import type { RunWriter } from './run-writer.js'

/** Asks the children among these operations to cancel. Returns false if all have been asked or have ended. */
export async function tellChildren(writer: RunWriter, names: readonly string[]): Promise<boolean> {
  const waits = childWaits(writer, names)
  if (waits.every(({ isCancelled, outcome }) => isCancelled || outcome !== undefined)) return false
  await writer.write(() => cancellingChildren(writer.state, childWaits(writer, names)))
  return true
}

function childWaits({ state }: RunWriter, names: readonly string[]): Wait[] {
  return state.waits.filter(({ name, child }) => child !== undefined && names.includes(name))
}

/**
 * Does the next thing for the children among these open operations. Once they have 'ended', the function may get the
 * cancellation. If the run has 'changed', the caller must look at it again.
 */
export async function cancelChildren(
  writer: RunWriter,
  names: readonly string[],
): Promise<'changed' | 'waiting' | 'ended'> {
  if (await tellChildren(writer, names)) return 'changed'
  const completed: (ChildEnd & { wait: Wait })[] = []
  for (const wait of childWaits(writer, names)) {
    const end = await endOfChild(writer, wait)
    if (end === undefined) return 'waiting'
    if (end.outcome.error === undefined) completed.push({ wait, ...end })
  }
  const results: Change[] = []
  // Like a step, a child that has done all its work keeps its result. One that has caught its cancellation does not.
  for (const { wait, outcome } of completed.sort((one, other) => Number(one.id - other.id))) {
    const { cancelledOperations } = await writer.journal.load(wait.child!)
    if (cancelledOperations.length === 0)
      results.push(done(writer.state, { name: wait.name, kind: 'child', ...outcome }))
  }
  if (results.length === 0) return 'ended'
  await writer.write(merged(results))
  return 'changed'
}
