import {
  type DefaultEventStoreOptions,
  type Event,
  type ReadStreamOptions,
  type ReadStreamResult,
  downcastRecordedMessages,
  tryPublishMessagesAfterCommit,
} from '@event-driven-io/emmett'
import type { BasicLogApi, Consistency } from '@goethe/core'
import {
  checkBoolean,
  checkConsistencyOptions,
  checkOptions,
} from '@goethe/core/internal/arguments'
import { trimmedHistory } from '@goethe/core/internal/decide'
import { EventConsumer } from './event-consumer.js'
import { appendExpecting } from './expected-version.js'
import {
  type GoetheReadEvent,
  type GoetheReadEventMetadata,
  type ReplaceRedacted,
  appendedEvents,
  newEventOf,
} from './recorded-event.js'
import { StreamReader } from './stream-reader.js'
import { topicOf } from './stream-topic.js'
import type { GoetheEventStore } from './event-store-api.js'

/** Options of `getGoetheEventStore`. */
export interface GoetheEventStoreOptions extends DefaultEventStoreOptions<GoetheEventStore> {
  /** Returns the tags by which readers of the log find an event. Default: no tags. */
  tags?: ((event: Event, streamName: string) => readonly string[]) | undefined
  /**
   * How recent a read is if the log is on a cluster. Default: 'linearizable', so that a stream shows
   * every event that was appended before.
   */
  consistency?: Consistency | undefined
  /**
   * Returns the event that takes the place of a redacted or a lost one, or undefined to leave it out.
   * Default: a redacted event comes without `data`, and the read of a stream with a lost one rejects.
   */
  replaceRedacted?: ReplaceRedacted | undefined
  /**
   * Says that the remaining events of a trimmed stream are enough for its state. Otherwise `aggregateStream` rejects
   * with GOETHE_EVENT_NOT_FOUND. Default: false.
   */
  skipTrimmed?: boolean | undefined
}

/**
 * Returns an event store for Emmett on an open log, embedded or remote. The log stays open until
 * you close it.
 */
export function getGoetheEventStore(
  log: BasicLogApi,
  options: GoetheEventStoreOptions = {},
): GoetheEventStore {
  checkOptions(options, ['tags', 'consistency', 'hooks', 'replaceRedacted', 'skipTrimmed'])
  const skipTrimmed = checkBoolean('skipTrimmed', options.skipTrimmed)
  const { tags, consistency = 'linearizable', hooks, replaceRedacted } = options
  const reader = new StreamReader(log, checkConsistencyOptions({ consistency }), replaceRedacted)

  // Functions of a plain object, as in Emmett's own stores: some of its tools copy a store with
  // `{ ...store }`.
  const store: GoetheEventStore = {
    async aggregateStream(streamName, { evolve, initialState, read }) {
      const stream = await reader.read(streamName, read, initialState, evolve)
      const { state, version, lastId, isTrimmed } = stream
      if (isTrimmed && !skipTrimmed) throw trimmedHistory([topicOf(streamName)])
      const result = { state, currentStreamVersion: version }
      return lastId === undefined
        ? { ...result, streamExists: false }
        : { ...result, streamExists: true, lastEventGlobalPosition: lastId }
    },

    async readStream<EventType extends Event, StoredType extends Event>(
      streamName: string,
      readOptions?: ReadStreamOptions<bigint, EventType, StoredType>,
    ): Promise<ReadStreamResult<EventType, GoetheReadEventMetadata>> {
      const { state, version, lastId } = await reader.read(
        streamName,
        readOptions,
        (): GoetheReadEvent<EventType>[] => [],
        (events, event) => {
          events.push(event)
          return events
        },
      )
      return { events: state, currentStreamVersion: version, streamExists: lastId !== undefined }
    },

    async appendToStream(streamName, events, { expectedStreamVersion, schema } = {}) {
      const stored = downcastRecordedMessages(events, schema?.versioning)
      const payloads = stored.map((event) => newEventOf(event, tags?.(event, streamName)))
      const currentVersion = async () => (await reader.current(streamName)).version
      const receipt = await appendExpecting(expectedStreamVersion, currentVersion, (expect) =>
        log.append(topicOf(streamName), payloads, { expect }),
      )
      await tryPublishMessagesAfterCommit<GoetheEventStore>(
        appendedEvents(events, streamName, receipt),
        hooks,
      )
      return {
        nextExpectedStreamVersion: BigInt(receipt.lastSequence),
        lastEventGlobalPosition: receipt.lastId,
        createdNewStream: receipt.firstSequence === 1,
      }
    },

    async streamExists(streamName) {
      return (await reader.current(streamName)).lastId !== undefined
    },

    consumer: (consumerOptions) => new EventConsumer(log, store, consumerOptions, replaceRedacted),
  }
  return store
}
