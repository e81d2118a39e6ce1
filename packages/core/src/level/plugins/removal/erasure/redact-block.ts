/** Redacts the events that a search has found, in their stored blocks. */
import type { LogEvent } from '../../../../contract/api/log-event.js'
import type { Redactor } from '../../../../contract/format/redaction-mark.js'
import type { TrimContext } from '../trim-context.js'
import { blockFrom, rewriteInSteps } from './rewrite-steps.js'

export type EventName = Pick<LogEvent, 'topic' | 'id'>

/**
 * Stores redacted events. `redact` gets each of them as it is stored now, and returns undefined to keep it.
 * Returns the number of changed events.
 */
export async function redactStored(
  context: TrimContext,
  found: readonly EventName[],
  redact: Redactor,
): Promise<number> {
  const { store, states } = context
  const left = new Set(found.map(({ id }) => id))
  let count = 0
  await rewriteInSteps(context, found, async (step, { topic, id }) => {
    // Each block takes its ids out of the set, so no step gets a block twice.
    if (!left.has(id)) return
    const state = await states.load(topic)
    const block = await blockFrom(store, state, id)
    if (block === undefined) return
    const before = count
    const events = block.events().map((event) => {
      const redacted =
        left.delete(event.id) && event.id > state.trimmed.id ? redact(event) : undefined
      if (redacted !== undefined) count++
      return redacted ?? event
    })
    if (count > before) step.add(block, events, { isRedaction: true })
  })
  return count
}
