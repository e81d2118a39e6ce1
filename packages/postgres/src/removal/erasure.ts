/** Takes the steps of one redaction or deletion. erasure.sql explains its stages. */
import {
  type CheckedRedaction,
  type RedactOptions,
  type RedactedTags,
  type TopicSelector,
  checkRedact,
  checkSelector,
  redactorOfLetters,
  redactorOfMatches,
} from '@goethe/core/engine'
import type { Database } from '../database/database.js'
import { idMax } from '../database/ids.js'
import { searchOf } from '../database/search.js'
import type { Search } from '../operations/fields.js'
import type { ErasureProgress, ErasureState, ErasureTask } from '../operations/removals.js'
import { removeScheduled } from '../schedule/remove-scheduled.js'
import { type Walk, erasurePage } from './erasure-page.js'

export class Erasure {
  /** The number of scheduled events that this process has removed. */
  scheduledCount = 0
  readonly #database: Database
  readonly #name: string
  readonly #task: ErasureTask
  readonly #isCaller: boolean

  /** `isCaller` is false for a process that continues the erasure of another call. */
  constructor(database: Database, name: string, task: ErasureTask, isCaller: boolean) {
    this.#database = database
    this.#name = name
    this.#task = task
    this.#isCaller = isCaller
  }

  async step(progress: ErasureProgress): Promise<ErasureState> {
    const { stage, beganAt, throughId, afterId } = progress
    const [database, isCaller] = [this.#database, this.#isCaller]
    const request = { name: this.#name, stage, afterId }
    if (stage === 'waiting') {
      const throughMs = isCaller ? undefined : Number(BigInt(beganAt) / 1_000_000n)
      this.scheduledCount += await removeScheduled(database, scheduledSearchOf(this.#task), {
        throughMs,
      })
      return database.change('pass_waiting', { isCaller, ...request })
    }
    if (stage === 'events') return database.change('delete_events', { isCaller, ...request })
    const walk = walkOf(this.#task, BigInt(throughId), BigInt(beganAt))
    const { events, isLast, afterId: nextId } = await erasurePage(database, walk, afterId)
    if (isLast && events.length === 0) return database.change('end_erasure', request)
    return database.change('redact_events', { events, nextId, ...request })
  }
}

/** Counts what a redaction would change now. */
export async function countRedactions(
  database: Database,
  task: ErasureTask,
  tags: RedactedTags | undefined,
): Promise<number> {
  await database.catchUp()
  let count = await removeScheduled(database, scheduledSearchOf(task), { dryRun: true })
  const walk = walkOf(task, idMax, 0n, tags)
  for (let afterId = '0'; ;) {
    const page = await erasurePage(database, walk, afterId)
    count += page.events.length
    if (page.isLast) return count
    afterId = page.afterId
  }
}

export function selectorOf({ topics }: ErasureTask): TopicSelector {
  return 'topic' in topics ? topics.topic : topics
}

function redactionOf(task: ErasureTask): CheckedRedaction | undefined {
  if (task.options === undefined) return undefined
  return checkRedact(selectorOf(task), JSON.parse(task.options) as RedactOptions)
}

function scheduledSearchOf(task: ErasureTask): Search {
  return searchOf(checkSelector(selectorOf(task)), redactionOf(task)?.query, false)
}

function walkOf(task: ErasureTask, throughId: bigint, now: bigint, tags?: RedactedTags): Walk {
  const topics = selectorOf(task)
  const redaction = redactionOf(task)
  if (redaction === undefined) {
    const origin = topics as string
    return { source: { origin }, redact: redactorOfLetters(origin, throughId, now) }
  }
  const redact = redactorOfMatches(topics, redaction, throughId, now)
  return {
    // Dead letters have the type and the tags of their events, and may be in any topic.
    source: { search: searchOf(checkSelector('*'), redaction.query, false), topics: task.topics },
    redact: tags?.watch(redact) ?? redact,
  }
}
