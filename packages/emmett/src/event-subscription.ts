import type { CurrentMessageProcessorPosition, MessageProcessor } from '@event-driven-io/emmett'
import type { EventReader, Position } from '@goethe/core'
import { originOf } from '@goethe/core/internal/format'
import { type ReplaceRedacted, readEventOf } from './recorded-event.js'
import type { TrimCheck } from './trim-check.js'

/** A processor of any kind of messages. */
export type AnyProcessor = MessageProcessor<any, any, any, any>

/** How a subscription reads events, and remembers how far its processor has come. */
export interface EventSource {
  /** Reads events from a position on, and waits for new ones. */
  read(from: Position): EventReader
  /** Stores the position after the last handled event. Missing if the processor does that itself. */
  commit?(): Promise<void>
  /** Takes back the last event that the processor has reported as handled. */
  takeBack?(): void
}

interface SubscriptionOptions {
  /** True if the processor names no types, and so gets the events of other programs too. */
  readonly takesAny: boolean
  /** Undefined if the processor may go on without trimmed events. */
  readonly trimCheck: TrimCheck | undefined
}

/** Passes the events of a source to a processor. */
export class EventSubscription {
  readonly processor: AnyProcessor
  readonly #source: EventSource
  readonly #takesAny: boolean
  readonly #trimCheck: TrimCheck | undefined
  #reader: EventReader | undefined
  #isStopped = false

  constructor(processor: AnyProcessor, source: EventSource, options: SubscriptionOptions) {
    this.#takesAny = options.takesAny
    this.#trimCheck = options.trimCheck
    this.processor = processor
    this.#source = source
  }

  /** Resolves when `stop` is called, or the processor says that it is done. */
  async run(context: object, replaceRedacted: ReplaceRedacted | undefined): Promise<void> {
    this.#isStopped = false
    const from = positionOf(await this.processor.start(context))
    try {
      if (from === 'start') await this.#trimCheck?.beforeStart()
      if (this.#isStopped) return
      this.#reader = this.#source.read(from)
      for await (const events of this.#reader.batches()) {
        await this.#trimCheck?.beforeBatch(events[0]!.id)
        // Dead letters are copies of other events.
        const originals = events.filter((event) => originOf(event) === undefined)
        await this.#handle(
          originals.flatMap((event) => readEventOf(event, replaceRedacted, this.#takesAny) ?? []),
          context,
        )
        if (!this.processor.isActive) return
      }
    } catch (error) {
      throw this.#trimCheck?.explain(error) ?? error
    } finally {
      await this.processor.close(context)
    }
  }

  async stop(): Promise<void> {
    this.#isStopped = true
    await this.#reader?.close()
  }

  async #handle(messages: readonly unknown[], context: object): Promise<void> {
    try {
      const result = await this.processor.handle(messages as never, context)
      if (result?.type === 'STOP' && result.error) {
        // Emmett also reports the event for which a handler returns an error.
        this.#source.takeBack?.()
        throw result.error
      }
    } finally {
      await this.#source.commit?.()
    }
  }
}

function positionOf(start: CurrentMessageProcessorPosition<bigint> | undefined): Position {
  if (start === 'END') return 'end'
  return start === undefined || start === 'BEGINNING' ? 'start' : { after: start.lastCheckpoint }
}
