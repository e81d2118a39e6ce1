/**
 * The cursor `dead-letter-replay` notes which dead letters of its topic were retried or discarded. A note lasts as
 * long as its dead letter, unless the consumer loses its cursor before it has handled the retry.
 *
 * A note is an acknowledgement in that cursor: the dead letter is up to its position, or in an acknowledged range. A
 * retried dead letter also goes into the `replays` of its consumer's cursor. Those divide the dead letters' sequences
 * into spans, and a span has `attempts` while its letters are not handled.
 */
import type { EventReference } from '../../contract/api/cursor-api.js'
import type { DeadLetterOrigin } from '../../contract/api/dead-letter-api.js'
import { replayConsumer } from '../../contract/arguments/dead-letter-options.js'
import type { CursorRecord } from '../../contract/format/cursor-record.js'
import { isOf, originOf } from '../../contract/format/dead-letter-origin.js'
import { EventSpans } from '../format/event-spans.js'
import type { StoredReplays } from '../../contract/format/replay-record.js'
import type { SequenceRange } from '../../contract/format/sequence-ranges.js'
import type { CursorContext } from './cursor-context.js'

export interface LetterReference extends EventReference {
  readonly origin: Pick<DeadLetterOrigin, 'topic' | 'consumer' | 'consumerTopics'>
}

/** Dead letters of one topic, in their order. */
export interface TopicLetters {
  readonly topic: string
  readonly letters: readonly LetterReference[]
}

/** True for notes whose cursor was deleted. They are not listed and hold no trim, until the next replay. */
export function areReleased(consumer: string, { updatedAt }: CursorRecord): boolean {
  return consumer === replayConsumer && updatedAt === 0n
}

/** What the deletion of that cursor leaves. The higher session fences its readers. */
export function releasedNotes(notes: CursorRecord): CursorRecord {
  return { ...notes, updatedAt: 0n, hold: false, session: notes.session + 1 }
}

/**
 * Takes the dead letters from a consumer that went back to it and are not handled, and returns them. They count as
 * failed again. This fences the consumer's workers, because they must not acknowledge such a letter any more.
 */
export async function withdrawLetters(
  context: CursorContext,
  topics: string,
  consumer: string,
): Promise<TopicLetters[]> {
  for (;;) {
    const { replays } = (await context.cursors.read(topics, consumer)) ?? {}
    if (replays === undefined) return []
    const candidates: TopicLetters[] = []
    for (const one of replays) candidates.push(await lettersIn(context, one, topics, consumer))
    const notesNames = candidates.map(({ topic }) => ({ topic, consumer: replayConsumer }))
    let open: TopicLetters[] | undefined
    await context.cursors.changeAll([{ topic: topics, consumer }, ...notesNames], (records) => {
      const [ofConsumer, ...notes] = records as [CursorRecord, ...CursorRecord[]]
      // More dead letters may have gone back since the read.
      if (extentOf(ofConsumer.replays) !== extentOf(replays)) return records
      open = candidates.map(({ topic, letters }, index) => {
        const spans = new EventSpans(0n, ofConsumer.replays![index]!.ahead, 0n, 0)
        const isOpen = ({ sequence }: EventReference): boolean =>
          spans.at(BigInt(sequence))?.attempts !== undefined
        return { topic, letters: letters.filter(isOpen) }
      })
      return [
        { ...ofConsumer, replays: undefined, session: ofConsumer.session + 1 },
        ...open.map(({ letters }, index) => withoutNotes(notes[index]!, letters)),
      ]
    })
    if (open !== undefined) return open
  }
}

/** The consumer's dead letters within the spans, whether they are handled or not. */
async function lettersIn(
  { readFrom }: CursorContext,
  { topic, firstId, ahead }: StoredReplays,
  topics: string,
  consumer: string,
): Promise<TopicLetters> {
  const last = ahead.spans.at(-1)?.to ?? 0n
  const begin = () => Promise.resolve({ type: 'id', id: firstId } as const)
  const letters: LetterReference[] = []
  for await (const event of readFrom({ type: 'topic', topic }, begin, {})) {
    if (event.sequence > last) break
    if (isOf(event, topics, consumer))
      letters.push({ id: event.id, sequence: event.sequence, origin: originOf(event)! })
  }
  return { topic, letters }
}

/** A text that changes when more dead letters go back to the consumer. */
function extentOf(replays: readonly StoredReplays[] = []): string {
  return replays.map(({ topic, firstId, ahead }) => [topic, firstId, ahead.spans.at(-1)?.to]).join()
}

/** Takes these letters out of the acknowledged ranges. That may move the position back before the first of them. */
function withoutNotes(notes: CursorRecord, letters: readonly EventReference[]): CursorRecord {
  if (letters.length === 0) return notes
  const ranges: SequenceRange[] = []
  let at = 0
  for (const range of [{ from: 1, to: notes.sequence, toId: notes.id }, ...notes.acknowledged]) {
    let { from } = range
    for (; at < letters.length && letters[at]!.sequence <= range.to; at++) {
      const { id, sequence } = letters[at]!
      if (sequence > from) ranges.push({ from, to: sequence - 1, toId: id - 1n })
      from = Math.max(from, sequence + 1)
    }
    if (from <= range.to) ranges.push({ ...range, from })
  }
  const first = ranges[0]?.from === 1 ? ranges.shift() : undefined
  return { ...notes, id: first?.toId ?? 0n, sequence: first?.to ?? 0, acknowledged: ranges }
}
