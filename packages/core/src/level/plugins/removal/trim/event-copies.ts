/** Erases the copies of a deleted topic's events: dead letters, what consumers have in memory, and the values of their limits. */
import { checkSelector } from '../../../../contract/arguments/position.js'
import { isGoetheError } from '../../../../contract/errors.js'
import type { Redactor } from '../../../../contract/format/redaction-mark.js'
import { redactorOfLetters } from '../../../../contract/removal/redactors.js'
import { checkBareLetters } from '../legacy/bare-letters.js'
import { earlierLetterNotes } from '../legacy/earlier-letters.js'
import { deadLetterTopics } from '../../../store/erasure-records.js'
import { within } from '../../../store/keyspace.js'
import {
  type RedactContext,
  redactByIds,
  redactCopies,
  redactFound,
  redactInMemory,
} from '../erasure/redact.js'
import { eraseTrimmedRemains } from '../erasure/trimmed-remains.js'

export class EventCopies {
  readonly #context: RedactContext
  readonly #topic: string

  constructor(context: RedactContext, topic: string) {
    this.#context = context
    this.#topic = topic
  }

  /**
   * Erases the copies of the events up to an id, before the topic goes. The topic still has the event `keptId`. Consumers keep
   * it too, because a new hold may yet prevent the deletion.
   */
  async erase(throughId: bigint, keptId: bigint | undefined): Promise<void> {
    const context = this.#context
    const topic = this.#topic
    const ofAll = redactorOfLetters(topic, throughId, context.now())
    const redact: Redactor = (event) => (event.id === keptId ? undefined : ofAll(event))
    await redactInMemory(context, redact, [topic])
    // Releases up to 0.13 could store a dead letter as a bare payload, which no search finds. This rejects while one
    // may be left, and otherwise names the topics that had some.
    const bare = await checkBareLetters(context, topic)
    if (bare.size > 0) await eraseTrimmedRemains(context, (name) => bare.has(name))
    await context.eraseMessages({ type: 'topic', topic })
    // A note names a topic that has dead letters of another. Earlier versions wrote none, so a log gets them here once.
    const notes = await earlierLetterNotes(context.store)
    if (notes !== undefined) {
      // No search finds trimmed dead letters.
      // The function selects the topics whose damage makes the call reject.
      await eraseTrimmedRemains(context, () => false)
      await context.committer.change(async () => notes)
    }
    await this.#redactLetters(redact, [])
    await this.#eraseStarts()
  }

  /** Erases the copies of the events that went in the last batch. The deletion has removed the notes that named `letterTopics`. */
  async eraseLate(throughId: bigint, letterTopics: Iterable<string>): Promise<void> {
    const redact = redactorOfLetters(this.#topic, throughId, this.#context.now())
    await redactInMemory(this.#context, redact, [this.#topic])
    await this.#redactLetters(redact, letterTopics)
  }

  async #redactLetters(redact: Redactor, known: Iterable<string>): Promise<void> {
    const context = this.#context
    const letterTopics = new Set(known)
    const findLetterTopics = async (): Promise<string[]> => {
      for (const letterTopic of await deadLetterTopics(context.store, context.scans, this.#topic))
        letterTopics.add(letterTopic)
      return [...letterTopics]
    }
    if ((await findLetterTopics()).length === 0) return
    await redactCopies(context, redact, 0n, async (afterId) => {
      let count = 0
      for (const topic of await findLetterTopics())
        count += await this.#redactIn(topic, redact, afterId)
      return count
    })
    await eraseTrimmedRemains(context, () => true, letterTopics)
  }

  /** Resolves with the number of dead letters after an id that it has redacted in a topic. */
  async #redactIn(letterTopic: string, redact: Redactor, afterId: bigint): Promise<number> {
    const context = this.#context
    // `rest` reads the events that the index has left out, because it is full or they are damaged.
    const { ids, rest } = await context.letterIndex.find(context, letterTopic, this.#topic, afterId)
    const count = await redactByIds(context, letterTopic, ids, redact).catch(
      async (error: unknown) => {
        // Damage must not keep the content of the other dead letters, and a reader passes it.
        if (isGoetheError(error, 'GOETHE_CORRUPT'))
          await redactFound(
            context,
            context.read(checkSelector(letterTopic), undefined, afterId),
            redact,
          )
        throw error
      },
    )
    return rest === undefined ? count : count + (await redactFound(context, rest, redact))
  }

  /** Erases the values of `limitEach` that the consumers of the topic have stored. */
  async #eraseStarts(): Promise<void> {
    const { store, scans, eraseStartsOf } = this.#context
    const { cursors } = store.keyspaces
    const keys = await scans.keys(within(cursors.topicPrefix(this.#topic)))
    if (keys.length > 0) await eraseStartsOf(keys.map((key) => cursors.text(key)))
  }
}
