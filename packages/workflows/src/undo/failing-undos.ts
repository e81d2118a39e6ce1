/** The steps of an undo retry for a day before their run stops. This warning tells an operator much earlier. */
import { dateOf } from '@goethe/core/internal/basics'
import { BoundedMap } from '@goethe/core/internal/support'
import { warn } from '@goethe/core/internal/warnings'
import type { RunState } from '../journal/run-state.js'
import type { Entry, RunData } from '../journal/stored-form.js'
import { undoWarningMs } from '../limits.js'
import { warnedDaysMax } from '../tuning.js'

export class FailingUndos {
  /** A scope of warnings falls silent when it is full. With one for each day, a large outage does not hide the next one. */
  readonly #scopesByDay = new BoundedMap<string, object>(warnedDaysMax)

  /** Call it before the failed attempt is stored. The times come from the journal, so a restart does not reset them. */
  warnIfLate(
    run: RunState,
    { name, attempt, durationMs, error }: Omit<RunData['Retrying'], 'delayMs'>,
  ): void {
    const dueAt = run.operations.get(name)?.wait?.dueAt
    const since = firstFailureOf(run, name)
    if (dueAt === undefined || since === undefined) return
    const failingMs = dateOf(dueAt).getTime() + durationMs - since.getTime()
    if (failingMs < undoWarningMs) return
    warn(
      'GOETHE_UNDO_FAILING',
      `Step '${name}' of the undo '${run.id}' has failed ${attempt} times in ${Math.floor(failingMs / 60_000)} minutes, and any further undos of its run must wait: ${error.name}: ${error.message}. Remove the cause; the worker retries the step. describe(id) of the workflows shows its attempts`,
      { scope: this.#scopeOf(since), subject: `${run.id}#${name}#${run.uid}` },
    )
  }

  #scopeOf(firstFailure: Date): object {
    const [scopes, day] = [this.#scopesByDay, firstFailure.toDateString()]
    return scopes.getOrInsert(day, {})
  }
}

/** A retry of the run counts the attempts from 1 again. The copy of a large run may lack the early ones. */
function firstFailureOf({ entries }: RunState, name: string): Date | undefined {
  const failures = entries.filter(
    (entry): entry is Entry<'Retrying'> => entry.type === 'Retrying' && entry.data?.name === name,
  )
  const first = failures.findLast(({ data }) => data?.attempt === 1) ?? failures[0]
  return first && dateOf(first.id)
}
