/**
 * Checks the option `expect` of an append. A draft is the state of its topic within the planned commit:
 * `plannedSequence` counts all accepted events, and `lastSequence` only those that have their ids.
 */
import type { Expectation } from '../../contract/api/append-api.js'
import type { GoetheError } from '../../contract/errors.js'
import { unmetExpectation } from '../../contract/append/refusals.js'
import type { TopicDraft } from './topic-draft.js'

/**
 * Whether a topic meets an expectation. No caller can know an id that is not assigned yet, so an
 * expected id fails if earlier appends of the same commit go to the topic.
 */
export function meets(expect: Expectation, draft: TopicDraft): boolean {
  if (expect === 'empty') return draft.plannedSequence === 0
  if (expect === 'exists') return draft.plannedSequence > 0
  if (typeof expect === 'number') return draft.plannedSequence === expect
  return draft.plannedSequence === draft.lastSequence && draft.lastId === expect && expect > 0n
}

/** Creates the error that names the expected and the actual state of a topic. */
export function conflict(expect: Expectation, draft: TopicDraft): GoetheError {
  const { topic } = draft.state
  const { lastId } = draft
  // A later append of the same commit may have created the topic.
  const lastSequence = expect === 'exists' ? 0 : draft.lastSequence
  return unmetExpectation(topic, expect, lastId, lastSequence)
}
