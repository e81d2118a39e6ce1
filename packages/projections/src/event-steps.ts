/** Decides which function of a projection gets an event. */
import { GoetheError, type LogEvent } from '@goethe/core'
import { isErased } from '@goethe/core/internal/format'
import type { CheckedProjection, RedactedEvent } from './projection-options.js'
import type { ProjectionChange } from './projection-store.js'

/** The calls that apply these events, in their order. Adjacent events for the same function share a call. */
export function stepsFor<Transaction>(
  events: readonly LogEvent[],
  { apply, applyRedacted, onError }: CheckedProjection<Transaction>,
): ProjectionChange<Transaction>['steps'] {
  const groups: { isRedacted: boolean; events: LogEvent[] }[] = []
  for (const event of events) {
    const { redacted } = event
    if (redacted?.lost === true && applyRedacted === undefined) {
      onError(lostError(event), { attempts: 0, delayMs: 0, event })
      continue
    }
    if (applyRedacted === undefined && isErased(event)) continue
    const isRedacted = redacted !== undefined && applyRedacted !== undefined
    const group = groups.at(-1)
    if (group?.isRedacted === isRedacted) group.events.push(event)
    else groups.push({ isRedacted, events: [event] })
  }
  return groups.map(
    (group) => (transaction) =>
      group.isRedacted
        ? applyRedacted!(group.events as RedactedEvent[], transaction)
        : apply(group.events, transaction),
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
