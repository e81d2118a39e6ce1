/** The parent's record and the child's start are one write. So are the child's end and the parent's prompt. */
import { ArgumentError } from '@goethe/core'
import { checkId } from '../checks.js'
import { storedError } from '../errors.js'
import { type Change, done, merged, retried, waiting } from '../journal/changes.js'
import { type RunState, type Wait, outcomeOf } from '../journal/run-state.js'
import type { Draft } from '../journal/stored-form.js'
import { storableValue } from '../values/value.js'
import type { Operation, Scope, Settings } from './operation.js'

export function child({ catalog }: Settings, workflow: unknown, given: unknown): Operation {
  const input = storableValue(`The input of '${catalog.find(workflow).name}'`, given)
  return {
    kind: 'child',
    isWait: true,
    async advance(scope) {
      const { name, writer } = scope
      const { id, started, operations } = writer.state
      const wait = operations.get(name)?.wait
      if (wait !== undefined) return endOfChild(scope, wait)
      const origin = { tags: started!.data!.tags, parent: { id, name } }
      try {
        return await begin(scope, (childId) =>
          catalog.startOf(workflow, childId, input, origin, writer.state.subjects),
        )
      } catch (error) {
        if (!(error instanceof ArgumentError)) throw error
        return done(writer.state, { name, kind: 'child', error: storedError(error) })
      }
    },
  }
}

/** A retried parent continues its child. If that was cancelled, or the id belongs to another run, the id gets a counter. */
async function begin(scope: Scope, startOf: (id: string) => Draft): Promise<Change> {
  const { name, writer } = scope
  const { id } = writer.state
  for (let count = 1; ; count++) {
    const childId = count === 1 ? `${id}/${name}` : `${id}/${name}~${count}`
    checkId(childId)
    const wait = waiting(id, { name, kind: 'child', child: childId })
    const earlier = await writer.journal.load(childId)
    if (!earlier.exists) return merged([wait, { events: [startOf(childId)] }])
    if (await canContinue(scope, earlier)) {
      return earlier.end?.type === 'Failed' ? merged([wait, retried(earlier)]) : wait
    }
  }
}

async function canContinue({ name, writer }: Scope, earlier: RunState): Promise<boolean> {
  const { id, retries } = writer.state
  const parent = earlier.started?.data?.parent
  if (retries === 0 || parent?.id !== id || parent.name !== name || earlier.isErased) return false
  const { end, cancellation } = earlier
  if (end?.type === 'Completed') return true
  if (end?.type === 'Cancelled' || cancellation !== undefined) return false
  return end === undefined || end.position >= ((await writer.journal.lastSweep())?.before ?? 0n)
}

async function endOfChild({ name, writer }: Scope, wait: Wait): Promise<Change | undefined> {
  let { outcome } = wait
  // A child from before the retry may have ended before this wait was stored.
  if (outcome === undefined && writer.state.retries > 0) {
    const { end } = await writer.journal.load(wait.child!)
    outcome = end && outcomeOf(end)
  }
  if (outcome === undefined) return undefined
  return { ...done(writer.state, { name, kind: 'child', ...outcome }), causeId: wait.outcomeAt }
}
