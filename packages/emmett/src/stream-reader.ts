/**
 * Reads one stream of Emmett, which is a topic, and folds it into a state. A trim or a deletion may overtake the read:
 * it removes events while the read is in flight. The state and the version would then not belong together, so such a
 * read is repeated.
 */
import { type Event, type ReadStreamOptions, upcastRecordedMessage } from '@event-driven-io/emmett'
import {
  type Consistency,
  type BasicLogApi,
  GoetheError,
  type LogEvent,
  type Reader,
  isGoetheError,
} from '@goethe/core'
import { literally } from '@goethe/core/internal/read'
import { checkVersion, versionOfNoStream } from './expected-version.js'
import { type GoetheReadEvent, type ReplaceRedacted, readEventOf } from './recorded-event.js'
import { topicOf } from './stream-topic.js'

/** A stream as a read has seen it. */
interface StreamState {
  /** The position of the last event that was read, or if none was, of the stream's last one up to `to`. */
  readonly version: bigint
  /** The id of the last event that was read, or else of the stream's last one; undefined if the stream does not exist. */
  readonly lastId: bigint | undefined
}

interface RangeEnd {
  /** The position at which the state begins; undefined if the range has no event. */
  readonly firstSequence: number | undefined
  /** Undefined if the range has no event. */
  readonly last: LogEvent | undefined
  /** True if it is known that no removal has overtaken the read. */
  readonly isWhole: boolean
  /** True if retention has redacted an event of the range. */
  readonly hasExpired: boolean
}

const overtakenReadsMax = 3

/** Reads the streams of a log. */
export class StreamReader {
  readonly #log: BasicLogApi
  readonly #consistency: Consistency
  readonly #replaceRedacted: ReplaceRedacted | undefined

  constructor(
    log: BasicLogApi,
    consistency: Consistency,
    replaceRedacted: ReplaceRedacted | undefined,
  ) {
    this.#replaceRedacted = replaceRedacted
    this.#log = log
    this.#consistency = consistency
  }

  /**
   * Folds the events from position `from` to position `to`, both included. Rejects with
   * ExpectedVersionConflictError if the stream does not have the expected version there. `isTrimmed` says
   * that the first events of that range are gone, or that retention has redacted one of them.
   */
  async read<State, EventType extends Event, StoredType extends Event>(
    streamName: string,
    options: ReadStreamOptions<bigint, EventType, StoredType> = {},
    initialState: () => State,
    evolve: (state: State, event: GoetheReadEvent<EventType>) => State,
  ): Promise<StreamState & { state: State; isTrimmed: boolean }> {
    let before: StreamState | undefined
    for (let overtaken = 0; ;) {
      let state = initialState()
      let hadGap = false
      const { firstSequence, last, isWhole, hasExpired } = await this.#readEvents(
        streamName,
        options,
        {
          add(event) {
            state = evolve(state, event)
          },
          reset() {
            state = initialState()
            hadGap = true
          },
        },
      )
      let stream: StreamState
      if (last !== undefined) {
        before = undefined
        if (hadGap || !(isWhole || (await this.#stillHas(streamName, last.id)))) {
          if (await this.#mustRepeat(streamName, stateAt(last), ++overtaken)) continue
        }
        stream = stateAt(last)
      } else if (before !== undefined) {
        stream = before
        before = undefined
        const isGone = await this.#isGone(streamName, stream)
        if (isGone && (await this.#mustRepeat(streamName, stream, ++overtaken))) continue
      } else {
        // The version may be that of an event that came after the read. A second read finds that event.
        stream = before = await this.current(streamName)
        if (stream.version >= (options.from ?? 1n)) continue
      }
      const version = smallest(stream.version, atLeastZero(options.to ?? lastPosition))
      checkVersion(version, options.expectedStreamVersion)
      const { from = 1n, maxCount } = options
      const start = from > 1n ? from : 1n
      const isTrimmed =
        firstSequence === undefined ? version >= start && maxCount !== 0n : firstSequence > start
      return { state, version, lastId: stream.lastId, isTrimmed: isTrimmed || hasExpired }
    }
  }

  /**
   * Whether to repeat an overtaken read. Steady trims overtake each read, so the repetitions are limited, unless the
   * stream's version has gone down. Only a deletion does that.
   */
  async #mustRepeat(streamName: string, seen: StreamState, overtaken: number): Promise<boolean> {
    return overtaken < overtakenReadsMax || (await this.current(streamName)).version < seen.version
  }

  async #readEvents<EventType extends Event, StoredType extends Event>(
    streamName: string,
    options: ReadStreamOptions<bigint, EventType, StoredType>,
    fold: { add(event: GoetheReadEvent<EventType>): void; reset(): void },
  ): Promise<RangeEnd> {
    const { from = 1n, to = lastPosition, maxCount = lastPosition } = options
    const topic = topicOf(streamName)
    const reader = this.#log.read(literally(topic), {
      from: from > 1n ? Number(from) : 'start',
      limit: Number(smallest(maxCount, atLeastZero(to - from + 1n))),
      skipTrimmed: true,
      consistency: this.#consistency,
    })
    // An embedded log tells of removals without a second read.
    const { removals } = reader as Partial<Reader>
    const mark = removals?.mark() ?? 0
    let last: LogEvent | undefined
    let firstSequence: number | undefined
    let hasExpired = false
    for await (const stored of reader) {
      // If the first events were removed, the limit alone would let later ones through.
      if (stored.sequence > to) break
      // The stream was deleted and has begun again.
      if (last !== undefined && stored.sequence <= last.sequence) break
      // A trim has overtaken the read. The events before the gap and those after it make no state together.
      if (
        last !== undefined &&
        stored.sequence > last.sequence + 1 &&
        !(await this.#stillHas(streamName, last.id))
      ) {
        fold.reset()
        firstSequence = undefined
      }
      firstSequence ??= stored.sequence
      last = stored
      if (stored.redacted?.expired) {
        hasExpired = true
        continue
      }
      if (this.#replaceRedacted === undefined && stored.redacted?.lost) throw lostError(stored)
      const event = readEventOf<StoredType>(stored, this.#replaceRedacted)
      if (event) fold.add(upcastRecordedMessage(event, options.schema?.versioning))
    }
    const isWhole =
      removals?.isSettled === true && !removals.hasSince(mark, { type: 'topic', topic })
    return { firstSequence, last, isWhole, hasExpired }
  }

  /** A deletion ends a read early and without an error. `describe` may learn of it later than a read. */
  async #stillHas(streamName: string, id: bigint): Promise<boolean> {
    const options = { from: id, limit: 1, consistency: this.#consistency }
    const [event] = await this.#log.read(literally(topicOf(streamName)), options).toArray()
    return event?.id === id
  }

  /** A stream keeps its version if a trim has removed all its events. */
  async #isGone(streamName: string, { lastId }: StreamState): Promise<boolean> {
    if (lastId === undefined || (await this.current(streamName)).lastId === lastId) return false
    return !(await this.#stillHas(streamName, lastId))
  }

  /** Returns the state of a stream without reading its events. */
  async current(streamName: string): Promise<StreamState> {
    try {
      const options = { consistency: this.#consistency }
      return stateAt((await this.#log.describe(topicOf(streamName), options)).last)
    } catch (error) {
      if (isGoetheError(error, 'GOETHE_TOPIC_NOT_FOUND')) return noStream
      throw error
    }
  }
}

const lastPosition = BigInt(Number.MAX_SAFE_INTEGER)
const noStream: StreamState = { version: versionOfNoStream, lastId: undefined }

function stateAt({ id, sequence }: { id: bigint; sequence: number }): StreamState {
  return { version: BigInt(sequence), lastId: id }
}

function lostError({ topic, sequence }: LogEvent): GoetheError {
  return new GoetheError(
    'GOETHE_EVENT_NOT_FOUND',
    `Damage destroyed event ${sequence} of topic '${topic}', so the state of its stream is unknown; set ` +
      "the option 'replaceRedacted' to replace or skip the event",
    { details: { topic } },
  )
}

function smallest(first: bigint, second: bigint): bigint {
  return first < second ? first : second
}

function atLeastZero(count: bigint): bigint {
  return count < 0n ? 0n : count
}
