/** Decides which function of a projection gets an event. */
import { GoetheError, type LogEvent } from '@goethe/core'
import { isErased } from '@goethe/core/internal'
import type { CheckedProjection, RedactedEvent } from './projection-options.js'
import type { ProjectionChange } from './projection-store.js'

/** The steps that apply events, in their order. */
export function stepsFor<Transaction>(
  events: readonly LogEvent[],
  { apply, applyRedacted, onError }: CheckedProjection<Transaction>,
): ProjectionChange<Transaction>['steps'] {
  const runs: { isRedacted: boolean; events: LogEvent[] }[] = []
  for (const event of events) {
    const { redacted } = event
    if (redacted?.lost === true && applyRedacted === undefined) {
      onError(lostError(event), { attempts: 0, delayMs: 0, event })
      continue
    }
    if (applyRedacted === undefined && isErased(event)) continue
    const isRedacted = redacted !== undefined && applyRedacted !== undefined
    const run = runs.at(-1)
    if (run?.isRedacted === isRedacted) run.events.push(event)
    else runs.push({ isRedacted, events: [event] })
  }
  return runs.map(
    (run) => (transaction) =>
      run.isRedacted
        ? applyRedacted!(run.events as RedactedEvent[], transaction)
        : apply(run.events, transaction),
  )
}

function lostError({ topic, sequence }: LogEvent): GoetheError {
  return new GoetheError(
    'GOETHE_EVENT_NOT_FOUND',
    `Damage destroyed event ${sequence} of topic '${topic}', so the read model lacks it; set ` +
      "'applyRedacted' to handle such events",
    { details: { topic } },
  )
}
