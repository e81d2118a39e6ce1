/** Counts the dead letters that retention removes before anybody has retried or discarded them. */
import type { LogEvent } from '../../../../contract/api/log-event.js'
import { replayConsumer } from '../../../../contract/arguments/dead-letter-options.js'
import { isGoetheError } from '../../../../contract/errors.js'
import { newCursorRecord } from '../../../../contract/format/cursor-record.js'
import { originOf } from '../../../../contract/format/dead-letter-origin.js'
import { isRedacted } from '../../../../contract/format/redaction-mark.js'
import { SequenceRanges } from '../../../../contract/format/sequence-ranges.js'
import { ownerOf } from '../../consumer/dead-letters/letter-owners.js'
import { SameNameCursors } from '../../../cursor/same-name-cursors.js'
import type { TrimContext } from '../trim-context.js'

interface LostLetters {
  /** The name of the consumer's topics. */
  readonly topics: string
  readonly consumer: string
  count: number
}

/** Counts those after an id and up to another one, for the consumers that show them as failed. */
export async function lostLetters(
  context: TrimContext,
  topic: string,
  afterId: bigint,
  endId: bigint,
): Promise<LostLetters[]> {
  const losses = new Map<string, LostLetters>()
  const sameNameCursors = new SameNameCursors(context)
  try {
    const isOpen = await openLetterTest(context, topic)
    for await (const event of context.readUpToDamage(topic, undefined, afterId)) {
      if (event.id > endId) break
      if (!isOpen(event)) continue
      const origin = originOf(event)
      const topics = origin && (await ownerOf(sameNameCursors, origin))
      if (origin === undefined || topics === undefined) continue
      const name = `${topics}:${origin.consumer}`
      losses.getOrInsert(name, { topics, consumer: origin.consumer, count: 0 }).count++
    }
  } catch (error) {
    // Damage must not prevent the trim that removes it.
    if (!isGoetheError(error, 'GOETHE_CORRUPT')) throw error
  }
  return [...losses.values()]
}

/** Tells whether a dead letter of the topic is neither retried, discarded nor redacted. */
export async function openLetterTest(
  { cursors }: TrimContext,
  topic: string,
): Promise<(letter: LogEvent) => boolean> {
  const notes = (await cursors.read(topic, replayConsumer)) ?? newCursorRecord
  const settled = new SequenceRanges(notes.acknowledged)
  return ({ sequence, attributes }) =>
    sequence > notes.sequence && !settled.has(sequence) && !isRedacted(attributes)
}
