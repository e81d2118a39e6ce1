import type { EventReference } from '../../contract/api/cursor-api.js'
import { allTopics } from '../../contract/arguments/cursor-topics.js'
import type { CheckedTopics } from '../../contract/arguments/position.js'
import type { CursorRecord } from '../../contract/format/cursor-record.js'
import { type StoredSpan, type WorkAhead, noWorkAhead } from '../../contract/format/work-ahead.js'
import { countAfter } from './count-after.js'
import { eventNotFoundError } from '../../contract/cursor/cursor-errors.js'
import type { Delivered, LagBound, Track, TrackContext } from './track.js'

/**
 * The positions and counts of a cursor over several topics, which stands at an id. Its record divides the ids beyond
 * that into spans (`ahead`). A span is open while its events are not handled, and then has their `attempts`.
 */
export class LogTrack implements Track {
  readonly #context: TrackContext
  readonly #selector: CheckedTopics

  constructor(context: TrackContext, selector: CheckedTopics) {
    this.#context = context
    this.#selector = selector
  }

  find({ id }: EventReference): () => void {
    // Every id up to the last one is a valid position, also if its event was trimmed meanwhile.
    return () => {
      const lastId = this.#context.lastId()
      if (id > 0n && id <= lastId) return
      throw eventNotFoundError(allTopics, { id, sequence: 0 }, { id: lastId, sequence: 0 })
    }
  }

  isPassed(record: CursorRecord, { id }: EventReference): boolean {
    return id <= record.id
  }

  moved(record: CursorRecord, event: EventReference): CursorRecord {
    const { spans, ...ahead } = record.ahead ?? noWorkAhead
    let { id } = event
    const left = spans.filter(({ to }) => to > id)
    while (left[0] !== undefined && left[0].attempts === undefined) id = left.shift()!.to
    // Some of the open events may be before the new position.
    return {
      ...record,
      id,
      ahead: { ...ahead, spans: left, open: left.some(isOpen) ? undefined : 0 },
    }
  }

  isAcknowledged({ ahead }: CursorRecord, { id }: EventReference): boolean {
    const span = ahead?.spans.find(({ to }) => to >= id)
    return span !== undefined && !isOpen(span)
  }

  delivered({ ahead }: CursorRecord): Promise<Delivered> {
    const spans = ahead?.spans ?? []
    const isDelivered = spans.some(({ attempts }) => (attempts ?? 0) > 0)
    // `countDelayed` counts the events in spans.
    const inFlight = isDelivered ? (ahead?.open ?? 0) : 0
    return Promise.resolve({ inFlight, retrying: 0, postponed: 0 })
  }

  acknowledgedAhead({ ahead }: CursorRecord): number {
    return (ahead?.spans ?? []).reduce((sum, { acknowledged }) => sum + acknowledged, 0)
  }

  async lag(record: CursorRecord | undefined, bound?: LagBound): Promise<number> {
    const { open, spans }: WorkAhead = record?.ahead ?? noWorkAhead
    const id = record?.id ?? 0n
    if (open !== undefined) return open + (await this.#countAfter(spans.at(-1)?.to ?? id, bound))
    const ahead = this.acknowledgedAhead(record!)
    return Math.max((await this.#countAfter(id, bound)) - ahead, 0)
  }

  async #countAfter(id: bigint, bound: LagBound | undefined): Promise<number> {
    const limit = { topicsMax: bound?.topicsMax ?? Infinity }
    const { count, isPartial } = await countAfter(this.#context, this.#selector, id, limit)
    if (isPartial) bound?.onPartial()
    return count
  }
}

function isOpen({ attempts }: StoredSpan): boolean {
  return attempts !== undefined
}
