/**
 * An index in memory, by which the deletion of a topic finds the dead letters of its events among those of other
 * topics. The store knows only which topics have them, and an earlier release would not keep a stored index up to date.
 * So the first deletion reads such a topic, and later ones read only its new events.
 */
import { type CheckedSelector, checkSelector } from '../../../../contract/arguments/position.js'
import { originsOf } from '../../../../contract/format/dead-letter-origin.js'
import type { Reader } from '../../../../contract/read/reader.js'
import { isGoetheError } from '../../../../contract/errors.js'
import { Serial } from '../../../../contract/support/serial.js'
import type { TopicState, TopicStates } from '../../../state/topic-state.js'
import { indexedLettersMax } from '../tuning.js'

interface Context {
  states: TopicStates
  read(topics: CheckedSelector, match: undefined, afterId: bigint): Reader
}

/** What the index knows of a topic with dead letters. */
interface TopicIndex {
  /** The topic's `createdId` and trimmed id when its index began. */
  readonly createdId: bigint | undefined
  readonly trimmedId: bigint
  /** The ids of the dead letters, by the topics of their origins. */
  readonly ids: Map<string, bigint[]>
  count: number
  throughId: bigint
}

export interface FoundLetters {
  readonly ids: readonly bigint[]
  /** Reads the events that the index has left out, because it is full or they are damaged. */
  readonly rest?: Reader
}

export class LetterIndex {
  readonly #countMax: number
  readonly #searches = new Serial()
  readonly #indexes = new Map<string, TopicIndex>()

  constructor(countMax: number = indexedLettersMax) {
    this.#countMax = countMax
  }

  /** The dead letters of `topic` that `letterTopic` has after an id. */
  find(
    context: Context,
    letterTopic: string,
    topic: string,
    afterId: bigint,
  ): Promise<FoundLetters> {
    return this.#searches.run(async () => {
      const state = await context.states.load(letterTopic)
      const index = this.#indexOf(state)
      const isComplete =
        index.throughId >= state.lastId || (await this.#extend(context, letterTopic, index))
      const goneId = later(afterId, state.trimmed.id)
      const ids = index.ids.get(topic)?.filter((id) => id > goneId) ?? []
      if (isComplete) return { ids }
      return {
        ids,
        rest: context.read(checkSelector(letterTopic), undefined, later(afterId, index.throughId)),
      }
    })
  }

  #indexOf({ topic, record, trimmed }: TopicState): TopicIndex {
    const createdId = record?.createdId
    let index = this.#indexes.get(topic)
    if (this.#room() <= 0) {
      // Other topics, and trimmed dead letters, must not keep this topic out for ever.
      this.#indexes.clear()
      if (index?.trimmedId !== trimmed.id) index = undefined
    }
    if (index === undefined || index.createdId !== createdId)
      index = { createdId, trimmedId: trimmed.id, ids: new Map(), count: 0, throughId: 0n }
    this.#indexes.set(topic, index)
    return index
  }

  /** Resolves with false unless it reaches the end of the topic. */
  async #extend({ read }: Context, letterTopic: string, index: TopicIndex): Promise<boolean> {
    const countMax = index.count + this.#room()
    const { throughId } = index
    try {
      for await (const ranges of read(checkSelector(letterTopic), undefined, throughId).blocks()) {
        for (const event of ranges.flatMap((range) => range.events())) {
          if (index.count >= countMax) return false
          for (const { topic } of originsOf(event)) {
            const ids = index.ids.get(topic)
            if (ids === undefined) index.ids.set(topic, [event.id])
            else ids.push(event.id)
            index.count++
          }
          index.throughId = event.id
        }
      }
      return true
    } catch (error) {
      // The reader has passed the damage, and each deletion must report it.
      this.#indexes.delete(letterTopic)
      index.throughId = throughId
      if (isGoetheError(error, 'GOETHE_CORRUPT')) return false
      throw error
    }
  }

  /** How many more ids fit. Each topic counts as one too, so that the number of topics has a limit. */
  #room(): number {
    let room = this.#countMax
    for (const { count } of this.#indexes.values()) room -= count + 1
    return room
  }
}

function later(one: bigint, other: bigint): bigint {
  return one > other ? one : other
}
