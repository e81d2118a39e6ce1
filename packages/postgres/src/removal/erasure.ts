/**
 * Takes the steps of one erasure, which is a redaction or the deletion of a topic. Each step is a short transaction, and
 * the database stores the progress, so any process can continue. erasure.sql explains the stages. A walk is the search for
 * the events to redact, with the function that computes their redacted form.
 *
 * The stage 'waiting' removes the scheduled events. 'events' removes those of a deleted topic, and 'content' redacts
 * the matching events and dead letters. A task without `options` is a deletion.
 */
import type { RedactOptions, TopicSelector } from '@goethe/core/internal/api'
import {
  type CheckedRedaction,
  type RedactedPeriod,
  checkRedact,
  checkSelector,
  wholeLog,
  withLetters,
} from '@goethe/core/internal/arguments'
import { nanoseconds } from '@goethe/core/internal/basics'
import {
  type RedactedTags,
  redactorOfLetters,
  redactorOfMatches,
} from '@goethe/core/internal/removal'
import { beginOfTime, endOfTime, placeOfTime } from '@goethe/core/internal/time'
import type { Database } from '../database/database.js'
import { idMax } from '../database/ids.js'
import { searchOf } from '../database/search.js'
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
  /** The `throughId` of the stage 'content' stays, so one walk serves all its steps. */
  #walk: Walk | undefined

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
      // A process that continues much later must spare the events that were scheduled since the erasure began.
      const throughMs = isCaller ? undefined : Number(BigInt(beganAt) / 1_000_000n)
      this.scheduledCount += await removeWaiting(database, this.#task, { throughMs })
      return database.change('pass_waiting', { isCaller, ...request })
    }
    if (stage === 'events') return database.change('delete_events', { isCaller, ...request })
    const walk = (this.#walk ??= await walkOf(
      database,
      this.#task,
      BigInt(throughId),
      BigInt(beganAt),
    ))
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
  let count = await removeWaiting(database, task, { dryRun: true })
  const walk = await walkOf(database, task, idMax, 0n, tags)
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

/** Scheduled events have no time yet, so a period leaves them alone. */
async function removeWaiting(
  database: Database,
  task: ErasureTask,
  options: Parameters<typeof removeScheduled>[2],
): Promise<number> {
  const { query, period } = redactionOf(task) ?? {}
  if (period !== undefined) return 0
  const search = searchOf(withLetters(checkSelector(selectorOf(task))), query, false)
  return await removeScheduled(database, search, options)
}

async function walkOf(
  database: Database,
  task: ErasureTask,
  throughId: bigint,
  now: bigint,
  tags?: RedactedTags,
): Promise<Walk> {
  const topics = selectorOf(task)
  const redaction = redactionOf(task)
  if (redaction === undefined) {
    const origin = topics as string
    return { source: { origin }, redact: redactorOfLetters(origin, throughId, now) }
  }
  const redact = redactorOfMatches(topics, redaction, throughId, now)
  // Dead letters have the type and the tags of their events, and may be in any topic.
  const source = {
    search: searchOf(wholeLog(), redaction.query, false),
    topics: task.topics,
  }
  const ids = redaction.period && (await idsOfPeriod(database, topics, redaction.period))
  return { source: { ...source, ...ids }, redact: tags?.watch(redact) ?? redact }
}

/** The range of ids that has the events of a period. */
async function idsOfPeriod(
  database: Database,
  topics: TopicSelector,
  { since, until }: RedactedPeriod,
): Promise<{ periodAfter: string; periodThrough: string }> {
  // The search sees only the events up to the last mark.
  await database.catchUp()
  const request = {
    search: searchOf(withLetters(checkSelector(topics)), undefined, false),
    after: '0',
    through: String(idMax),
    low: String(since === undefined ? beginOfTime : placeOfTime(nanoseconds(since))),
    high: String(until === undefined ? endOfTime : placeOfTime(nanoseconds(until))),
  }
  const first = await database.ask('next_in_period', { backwards: false, ...request })
  const last = await database.ask('next_in_period', { backwards: true, ...request })
  return { periodAfter: String(BigInt(first ?? 1) - 1n), periodThrough: last ?? '0' }
}
