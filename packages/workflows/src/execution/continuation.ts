/** `continueWith`: a new start under the same id replaces the run's end. */
import type { Catalog } from '../catalog.js'
import { type Change, continued, endedByCancellation } from '../journal/changes.js'
import type { RunState } from '../journal/run-state.js'
import type { RunData } from '../journal/stored-form.js'

export function continuation(
  catalog: Catalog,
  state: RunState,
  continues: NonNullable<RunData['Started']['continues']>,
  input: unknown,
): Change {
  // Otherwise a function that ignores the error would go on forever.
  if (state.cancellation === 'delivered' || state.cancellation === 'repeated')
    return endedByCancellation(state)
  const { id, data } = state.started!
  const { workflow, tags, parent, parentUse, format, reusedAfter } = data!
  const origin = {
    tags,
    ...(state.isStrict && { format }),
    ...(state.mayRepeatNames && { mayRepeatNames: state.mayRepeatNames }),
    ...(reusedAfter && { reusedAfter }),
    ...(parent && { parent }),
    ...(parentUse && { parentUse }),
    // A random one would change the idempotency keys if a restore made the run continue once more.
    uid: state.uid ?? id.toString(36),
    generation: state.generation + 1,
    continues,
  }
  // If the subjects do not all fit, the input is most likely to come from the latest.
  return continued(
    state,
    catalog.startOf(workflow, state.id, input, origin, state.subjects.reverse()),
  )
}
