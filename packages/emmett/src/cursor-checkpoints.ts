import type { Checkpointer } from '@event-driven-io/emmett'
import type { CursorApi, BasicLogApi, EventReader, EventReference, Position } from '@goethe/core'
import type { EventSource } from './event-subscription.js'
import type { GoetheReadEventMetadata } from './recorded-event.js'
import { topicOf } from './stream-topic.js'

/**
 * Keeps the position of a processor in a cursor over all topics. The processor reports each handled
 * event, and `commit` stores the position after the last one.
 */
export class CursorCheckpoints implements EventSource {
  readonly #cursor: CursorApi
  #checkpoint: bigint | undefined
  #handled: EventReference | undefined
  #handledBefore: EventReference | undefined

  constructor(
    log: BasicLogApi,
    processorId: string,
    types: readonly string[] | undefined,
    hold: boolean | undefined,
  ) {
    // Emmett's own ids have colons, which names of cursors cannot have either.
    this.#cursor = log.cursor('*', topicOf(processorId), {
      match: types && { types },
      hold: hold ?? 'bounded',
      skipTrimmed: hold === false,
    })
  }

  /** What Emmett's processor calls when it starts, and after each event. */
  readonly checkpointer: Checkpointer<any, GoetheReadEventMetadata, any, bigint> = {
    read: async () => {
      this.#checkpoint = (await this.#cursor.position())?.id
      return { lastCheckpoint: this.#checkpoint ?? null }
    },
    store: ({ message }) => {
      const { globalPosition, streamPosition } = message.metadata as GoetheReadEventMetadata
      this.#handledBefore = this.#handled
      this.#handled = { id: globalPosition, sequence: Number(streamPosition) }
      return Promise.resolve({ success: true, newCheckpoint: globalPosition })
    },
  }

  read(from: Position): EventReader {
    // A move would accept the loss of trimmed events.
    const continues = typeof from === 'object' && 'after' in from && from.after === this.#checkpoint
    return this.#cursor.read({ from: continues ? undefined : from, follow: true })
  }

  takeBack(): void {
    this.#handled = this.#handledBefore
  }

  async commit(): Promise<void> {
    const handled = this.#handled
    this.#handled = undefined
    if (handled !== undefined) await this.#cursor.commit(handled)
  }
}
