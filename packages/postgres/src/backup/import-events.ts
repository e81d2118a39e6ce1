/** Stores the commits of an export, in steps of a bounded size. */
import type { ImportOptions, LogEvent } from '@goethe/core/internal/api'
import { GoetheError } from '@goethe/core/internal/basics'
import { type Block, isRedacted, originOf, topicsOf } from '@goethe/core/internal/format'
import { Payloads, rowOf } from '../database/event-rows.js'
import { callBytesMax, importedRowsMax, postgresEventBytesMax } from '../limits.js'
import type { ImportSteps } from './import-steps.js'

class Batch {
  readonly topics = new Map<string, unknown[]>()
  readonly payloads = new Payloads()
  count = 0
  bytes = 0

  add({ id, sequence, topic, payload, attributes }: LogEvent): void {
    // `import_events` in import-topics.sql describes this row.
    const row = [String(id), sequence, rowOf(attributes, this.payloads.length, payload.length)]
    const origin = originOf({ attributes })
    // A dead letter also names the consumer that has failed, and that consumer's topics.
    if (origin !== undefined) row.push(origin.consumer, topicsOf(origin))
    if (this.topics.get(topic)?.push(row) === undefined) this.topics.set(topic, [row])
    this.payloads.add(payload)
    this.count++
    this.bytes += payload.length + (attributes?.size ?? 0)
  }
}

export class EventImport {
  /** The events and the bytes that the log has stored. */
  events = 0
  bytes = 0
  readonly #steps: ImportSteps
  readonly #onProgress: ImportOptions['onProgress']
  /** The last id of the log before the import. */
  readonly #startId: bigint
  /** The last id in the batch, and the last one in the log. */
  #lastId: bigint
  #storedId: bigint
  #batch = new Batch()

  constructor(steps: ImportSteps, startId: bigint, onProgress: ImportOptions['onProgress']) {
    this.#steps = steps
    this.#onProgress = onProgress
    this.#startId = this.#lastId = this.#storedId = startId
  }

  async commit(id: bigint, blocks: readonly Block[]): Promise<void> {
    const events = blocks.flatMap((block) => block.events())
    for (const event of events.sort((one, other) => (one.id < other.id ? -1 : 1))) {
      if (event.id > this.#startId) this.#add(event)
      else if (isRedacted(event.attributes)) await this.#redact(event)
      const { count, bytes } = this.#batch
      if (count >= importedRowsMax || bytes >= callBytesMax) await this.flush()
    }
    if (id > this.#lastId) this.#lastId = id
  }

  async flush(): Promise<void> {
    const lastId = this.#lastId
    if (lastId === this.#storedId) return
    const { topics, payloads } = this.#batch
    this.#batch = new Batch()
    const stored = await this.#steps.take('import_events', {
      lastId: String(lastId),
      topics: [...topics],
      payloads: Buffer.from(payloads.joined()).toString('base64'),
    })
    this.#storedId = lastId
    this.events += stored.count
    this.bytes += stored.bytes
    this.#onProgress?.({ events: this.events, bytes: this.bytes, lastId })
  }

  #add(event: LogEvent): void {
    const { id, topic, payload } = event
    if (id <= this.#lastId) {
      const message = `Event ${id} is in the wrong place in the export; use an intact backup`
      throw new GoetheError('GOETHE_CORRUPT', message, { details: { topic } })
    }
    if (payload.length > postgresEventBytesMax) {
      const message =
        `Event ${id} of topic '${topic}' has ${payload.length} bytes, but the log in PostgreSQL takes at most ` +
        `${postgresEventBytesMax}; trim or redact it, and import a new export`
      throw new GoetheError('GOETHE_LIMIT', message, { details: { topic } })
    }
    this.#batch.add(event)
    this.#lastId = id
  }

  /** The log has the event already, perhaps with its content. */
  async #redact({ id, payload, attributes, redacted }: LogEvent): Promise<void> {
    // An event with a payload is not redacted. If the exported log has lost the event, this log has a good copy.
    if (payload.length > 0 || redacted?.lost === true) return
    const row = [String(id), attributes!.storedTags.join('\t'), attributes!.metadataJson]
    // `add` collects rows, and sends them when they are many, or before the next step that `take` sends.
    await this.#steps.add('import_redactions', 'rows', row, attributes!.size)
  }
}
