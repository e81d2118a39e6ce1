/**
 * Wakes the runs that wait for the events of a watched topic. Events that arrive together share one lookup.
 *
 * A `Waiting` record in the journal opens a wait, and a `Done` with its name ends it. `since` is the id of that record,
 * and `use` is the tag that tells the run from others with its id.
 */
import type { EventQueryItem, LogEvent } from '@goethe/core'
import { literally } from '@goethe/core/internal/read'
import { nextTurn } from '@goethe/core/internal/support'
import type { Journal } from '../journal/journal.js'
import {
  type Draft,
  type RunData,
  draft,
  entryOf,
  runIdOf,
  useOf,
  withUse,
} from '../journal/stored-form.js'
import { routedEventsMax, routedTagsMax } from '../tuning.js'
import type { Member } from './consumer-set.js'
import { WaitSearch } from './wait-search.js'

type OpenWait = RunData['Waiting'] & { readonly since: string; readonly use: string | undefined }

type OpenWaits = Map<string, Map<string, OpenWait>>

/**
 * Returns the router's consumer in a topic. Each topic has its own, so that a change of `watch` loses no position. It
 * holds the topic against trims, because no later event would tell a run that it has missed one.
 */
export async function routerOf(journal: Journal, topic: string, firstId: bigint): Promise<Member> {
  const { log } = journal
  const name = `${journal.topic}-router`
  const cursor = await journal.cursorOf(topic, name)
  const from = { after: cursor?.id ?? firstId }
  // The consumer leaves this hold without bounds as it is. If another worker has got further meanwhile, some events are routed twice.
  if (!cursor?.hold) await log.cursor(literally(topic), name, { hold: true }).seek(from)
  const router = new Router(journal)
  return {
    consumer: log.consumer(literally(topic), name, {
      from,
      maxInFlight: 2 * routedEventsMax,
      maxAttempts: Infinity,
    }),
    handler: (event) => router.route(event),
    options: { concurrency: routedEventsMax },
  }
}

class Router {
  readonly #journal: Journal
  readonly #search: WaitSearch
  #batch: { readonly events: LogEvent[]; readonly routed: Promise<void> } | undefined

  constructor(journal: Journal) {
    this.#journal = journal
    this.#search = new WaitSearch(journal)
  }

  /** Resolves when the wake-ups for this event are stored. */
  route(event: LogEvent): Promise<void> | undefined {
    if (event.tags.length === 0) return undefined
    this.#batch ??= { events: [], routed: this.#routeBatch() }
    this.#batch.events.push(event)
    return this.#batch.routed
  }

  async #routeBatch(): Promise<void> {
    await nextTurn()
    const { events } = this.#batch!
    this.#batch = undefined
    const tags = [...new Set(events.flatMap((event) => event.tags))]
    for (let at = 0; at < tags.length; at += routedTagsMax) {
      const records = await this.#search.recordsFor(tags.slice(at, at + routedTagsMax), events)
      const wakeUps = wakeUpsFor(openWaitsIn(records), events)
      if (wakeUps.length > 0) await this.#journal.log.append(this.#journal.topic, wakeUps)
    }
  }
}

/** A wait and the record that ends it have the same tags. A failed run keeps its waits for a retry. */
function openWaitsIn(records: readonly LogEvent[]): OpenWaits {
  const runs: OpenWaits = new Map()
  for (const event of records) {
    const id = runIdOf(event)
    const { type, data, id: since } = entryOf(event)
    if (id === undefined || data === undefined) continue
    if (type === 'Waiting')
      runs.set(
        id,
        (runs.get(id) ?? new Map()).set(data.name, {
          since: String(since),
          use: useOf(event),
          ...data,
        }),
      )
    else if (type === 'Done') runs.get(id)?.delete(data.name)
    else runs.delete(id)
  }
  return runs
}

function wakeUpsFor(runs: OpenWaits, events: readonly LogEvent[]): Draft[] {
  const isAnswered = ({ match = [], after = '0' }: RunData['Waiting']): boolean =>
    events.some((event) => match.some((item) => fits(event, item)) && event.id > BigInt(after))
  // During an update, the wake-up may reach a worker that does not watch this topic yet.
  const { topic } = events[0]!
  const wakeUpFor = (id: string, { name, since, use, in: topics = [] }: OpenWait): Draft =>
    withUse(
      draft(id, 'Woken', topics.includes(topic) ? { name, since } : { name, since, topic }),
      use,
    )
  return [...runs].flatMap(([id, waits]) =>
    [...waits.values()].filter(isAnswered).map((wait) => wakeUpFor(id, wait)),
  )
}

function fits(event: LogEvent, { types, tags = [] }: EventQueryItem): boolean {
  const hasType = types === undefined || types.includes(event.type ?? '')
  return hasType && tags.every((tag) => event.tags.includes(tag))
}
