/** Tells the users of a cursor in this process what others do to it. */
import type { EventReference } from '../../contract/api/cursor-api.js'
import type { EventPlace } from '../format/event-spans.js'

/** Dead letters that go back to the consumer of a cursor. */
export interface GivenBack {
  /** The dead-letter topic. */
  readonly topic: string
  readonly letters: readonly GivenLetter[]
  /** False while the change is being written. */
  readonly isStored: boolean
}

export interface GivenLetter extends EventReference {
  /** Between this sequence and the dead letter, there is none of the same consumer. */
  readonly after: number
}

/** Events whose delays `retryNow` ends. Listeners hear of them synchronously with the change of the record. */
export interface EndedDelays {
  /** Undefined for the consumer's own events, and otherwise the topic of these replayed dead letters. */
  readonly letterTopic: string | undefined
  readonly events: readonly EventPlace[]
}

/** What others do to a cursor: `seek` moves it, for example. */
export type CursorNews =
  | 'moved'
  | 'taken'
  | 'deleted'
  | 'paused'
  | 'resumed'
  | 'lost'
  | GivenBack
  | EndedDelays
export type CursorListener = (news: CursorNews) => void

export class CursorListeners {
  readonly #byName = new Map<string, Set<CursorListener>>()

  /** The cursors that have listeners, each as `topic:consumer`. */
  names(): Iterable<string> {
    return this.#byName.keys()
  }

  /** Returns the function that removes the listener. */
  add(topic: string, consumer: string, listener: CursorListener): () => void {
    const name = `${topic}:${consumer}`
    const listeners = this.#byName.getOrInsertComputed(name, () => new Set()).add(listener)
    return () => {
      listeners.delete(listener)
      if (listeners.size === 0) this.#byName.delete(name)
    }
  }

  tell(topic: string, consumer: string, news: CursorNews): void {
    for (const listener of this.#byName.get(`${topic}:${consumer}`) ?? []) listener(news)
  }

  tellAll(news: CursorNews): void {
    for (const listeners of this.#byName.values()) {
      for (const listener of listeners) listener(news)
    }
  }
}
