import type { Expectation } from '../api/append-api.js'
import { GoetheError } from '../errors.js'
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
  const actual =
    lastSequence === 0 ? 'it is empty' : `its last event is ${lastId} (sequence ${lastSequence})`
  return new GoetheError(
    'GOETHE_CONFLICT',
    `Topic '${topic}' was expected ${describeExpectation(expect)}, but ${actual}; read the topic and decide again`,
    { details: { topic, lastId: lastSequence === 0 ? undefined : lastId, lastSequence } },
  )
}

function describeExpectation(expect: Expectation): string {
  if (expect === 'empty') return 'to be empty'
  if (expect === 'exists') return 'to exist'
  return typeof expect === 'number' ? `at sequence ${expect}` : `at event ${expect}`
}
