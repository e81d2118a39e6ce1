/**
 * Releases up to 0.13 could store a dead letter as a bare payload, in a log without the feature `attributes`. The
 * log knows in which topic it is, but cannot tell it from the other events there.
 */
import type { LogEvent } from '../../../../contract/api/log-event.js'
import { type CheckedSelector, checkSelector } from '../../../../contract/arguments/position.js'
import { GoetheError } from '../../../../contract/errors.js'
import { bareLettersPrefix } from '../../../store/erasure-records.js'
import { within } from '../../../store/keyspace.js'
import type { SharedScans } from '../../../store/shared-scans.js'
import type { Store } from '../../../store/store.js'
import { textOfBytes } from '../../../../contract/text/utf8.js'

interface LetterContext {
  store: Store
  scans: SharedScans
  read(topics: CheckedSelector, match: undefined, afterId: bigint): AsyncIterable<LogEvent>
}

/** Rejects with GOETHE_CONFLICT while such dead letters of a topic may be left. Resolves with the topics that had some. */
export async function checkBareLetters(
  context: LetterContext,
  topic: string,
): Promise<Set<string>> {
  const prefix = bareLettersPrefix(context.store, topic)
  const letterTopics = new Set<string>()
  for (const key of await context.scans.keys(within(prefix))) {
    letterTopics.add(textOfBytes(key, prefix.length, key.length))
  }
  for (const letterTopic of letterTopics) {
    let lastSequence = 0
    for await (const event of context.read(checkSelector(letterTopic), undefined, 0n)) {
      if (event.attributes === undefined && event.payload.length > 0) lastSequence = event.sequence
    }
    if (lastSequence === 0) continue
    throw new GoetheError(
      'GOETHE_CONFLICT',
      `The events of topic '${topic}' are removed but not erased, because '${letterTopic}' may have dead letters ` +
        `of them without an origin; trim '${letterTopic}' before sequence ${lastSequence + 1}, and delete '${topic}' again`,
      { details: { topic } },
    )
  }
  return letterTopics
}
