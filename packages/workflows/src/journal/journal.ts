/**
 * Reads and writes the topic that stores all runs. Every read is linearizable, because a run must never miss its own
 * records.
 *
 * A run has two kinds of events. A wake-up makes a worker execute the run, and anybody may append one. A record stores
 * progress, such as the result of a step, and is appended only on the condition that its writer knows the whole run.
 */
import {
  type AppendEntry,
  type BasicLogApi,
  type CursorDescription,
  type EventQuery,
  type EventReader,
  type LogEvent,
  type ReadOptions,
  type WaitingEvent,
  isGoetheError,
} from '@goethe/core'
import { checkReadable, nameBytes } from '@goethe/core/internal/arguments'
import { runsPerRead, shortRunEvents } from '../tuning.js'
import type { Change } from './changes.js'
import { RunState } from './run-state.js'
import {
  type Entry,
  delayName,
  entryOf,
  timerKeyOf,
  wakeUpTypes,
  recordTypes,
  runIdOf,
  runTag,
  startTypes,
  sweptTag,
  withQuiet,
  withUse,
} from './stored-form.js'

/** The consumer that gets the wake-ups. */
export const executorName = 'executor'

/** How much a writer knows of a run. */
export interface View {
  /** It knows all wake-ups and records of the run up to this id. */
  readonly fence: bigint
  /** It has loaded the run after the event with this id was stored. */
  readonly loadedAfter: bigint
}

/** The view of a run that was loaded after the event with this id was stored. */
export function viewOf({ lastPosition }: RunState, id: bigint): View {
  const fence = lastPosition > id ? lastPosition : id
  return { fence, loadedAfter: fence }
}

export class Journal {
  readonly log: BasicLogApi
  readonly topic: string

  constructor(log: BasicLogApi, topic = 'workflows') {
    checkReadable(log)
    nameBytes('topic', topic)
    this.log = log
    this.topic = topic
  }

  read(options: ReadOptions): EventReader {
    return this.log.read(this.topic, { consistency: 'linearizable', ...options })
  }

  async load(id: string, { withProgress = false } = {}): Promise<RunState> {
    const match = withProgress ? { tags: [runTag(id)] } : wakeUpsAndRecordsOf(id)
    return new RunState(id, (await this.eventsOf(id, match)).map(entryOf))
  }

  /** The matching events of a run. However many runs have had this id before, it reads only a few of their events. */
  async eventsOf(id: string, match: EventQuery): Promise<LogEvent[]> {
    const first = await this.read({ match, limit: shortRunEvents }).toArray()
    if (first.length < shortRunEvents) return first
    const starts = { types: startTypes, tags: [runTag(id)] }
    const [start] = await this.read({ match: starts, reverse: true, limit: 1 }).toArray()
    return this.read({ match, from: start?.id }).toArray()
  }

  /** Loads several runs with their progress. */
  async loadAll(ids: readonly string[]): Promise<Map<string, RunState>> {
    const entries = new Map(ids.map((id): [string, Entry[]] => [id, []]))
    const unique = [...entries.keys()]
    const matchOf = (id: string): { tags: string[] } => ({ tags: [runTag(id)] })
    const limit = runsPerRead * shortRunEvents
    for (let at = 0; at < unique.length; at += runsPerRead) {
      const batch = unique.slice(at, at + runsPerRead)
      let events = await this.read({ match: batch.map(matchOf), limit }).toArray()
      if (events.length === limit)
        events = (await Promise.all(batch.map((id) => this.eventsOf(id, matchOf(id))))).flat()
      for (const event of events) entries.get(runIdOf(event)!)?.push(entryOf(event))
    }
    return new Map([...entries].map(([id, own]) => [id, new RunState(id, own)]))
  }

  /** The start that `starting` or `startWithin` has scheduled, or that of a delayed run, until the log appends it. */
  async scheduledStart(id: string): Promise<WaitingEvent | undefined> {
    for (const name of ['', delayName]) {
      const options = { key: timerKeyOf(id, name), consistency: 'linearizable' } as const
      const [event] = await this.log.scheduled(this.topic, options)
      if (event?.type === 'Started') return event
    }
    return undefined
  }

  /** The cursor of one of the workers' consumers, in the journal or in a watched topic. */
  async cursorOf(topic: string, consumer: string): Promise<CursorDescription | undefined> {
    const cursors = await this.log.cursors({ topic })
    return cursors.find((cursor) => cursor.topic === topic && cursor.consumer === consumer)
  }

  /** The wake-ups and records of a run after this id. */
  async entriesAfter(id: string, after: bigint): Promise<Entry[]> {
    return (await this.read({ match: wakeUpsAndRecordsOf(id), from: { after } }).toArray()).map(
      entryOf,
    )
  }

  /**
   * Stores a change and the entries for other topics in one write, unless the writer's view is outdated.
   * Returns the id of the change's first event, or undefined after a conflict.
   */
  async write(
    { id, use }: RunState,
    view: View,
    change: Change,
    others: readonly AppendEntry[] = [],
  ): Promise<bigint | undefined> {
    const { events, schedule = [], unschedule } = change
    const unless = { match: wakeUpsAndRecordsOf(id), after: view.fence }
    // The tag `use` tells this run's events from those of other runs with the same id.
    const payloads = events.map((event) => (runIdOf(event) === id ? withUse(event, use) : event))
    const timers = schedule.map((timer) => ({ ...timer, event: withUse(timer.event, use) }))
    const own = { topic: this.topic, payloads, unless, schedule: timers, unschedule }
    const hasEffects =
      others.length > 0 ||
      schedule.length > 0 ||
      events.some(
        (event) => runIdOf(event) !== id || wakeUpTypes.some((type) => type === event.type),
      )
    const guards = hasEffects ? [this.#unlessSwept(view.loadedAfter)] : []
    const receipts = await unlessConflict(this.log.appendAll([own, ...guards, ...others]))
    return receipts?.[0]!.firstId
  }

  /** The last sweep that has begun: the id of its event, and the id before which it removes finished runs. */
  async lastSweep(): Promise<{ id: bigint; before: bigint } | undefined> {
    const [event] = await this.read({
      match: { tags: [sweptTag] },
      reverse: true,
      limit: 1,
    }).toArray()
    return (
      event && { id: event.id, before: cutOf(event.id, event.json<{ keepMs: number }>().keepMs) }
    )
  }

  /**
   * While a worker was paused, another may have ended its run, and a sweep may have removed that end. A plain record
   * does no harm then, and saves the cost of this condition. An entry without events must unschedule something.
   */
  #unlessSwept(after: bigint): AppendEntry {
    const unless = { match: { tags: [sweptTag] }, after }
    return { topic: this.topic, payloads: [], unschedule: [{ key: 'none' }], unless }
  }
}

/** The id before which a sweep removes finished runs. */
export function cutOf(sweepId: bigint, keepMs: number): bigint {
  const cut = sweepId - BigInt(keepMs) * 1_000_000n
  return cut > 0n ? cut : 0n
}

/** Resolves to undefined if a condition of the write has failed. */
export async function unlessConflict<Result>(write: Promise<Result>): Promise<Result | undefined> {
  try {
    return await write
  } catch (error) {
    if (isGoetheError(error, 'GOETHE_CONFLICT')) return undefined
    throw error
  }
}

/** Resolves to undefined if the caller has no permission for this call. */
export async function ifAllowed<Result>(call: Promise<Result>): Promise<Result | undefined> {
  try {
    return await call
  } catch (error) {
    if (isGoetheError(error, 'GOETHE_FORBIDDEN')) return undefined
    throw error
  }
}

/** No worker needs the reports of progress. A quiet wake-up means the same to its run, but no worker gets it. */
const loadedTypes = [...withQuiet(wakeUpTypes), ...recordTypes]

function wakeUpsAndRecordsOf(id: string): EventQuery {
  return { types: loadedTypes, tags: [runTag(id)] }
}
