/** Takes the steps of one redaction or deletion. erasure.sql explains its stages. */
import {
  type CheckedRedaction,
  type RedactOptions,
  type TopicSelector,
  checkRedact,
  checkSelector,
  redactorOfLetters,
  redactorOfMatches,
} from '@goethe/core/engine'
import type { Database } from '../database/database.js'
import { idMax } from '../database/ids.js'
import { type Search, searchOf } from '../database/search.js'
import { removeWaiting } from '../schedule/remove-waiting.js'
import { type Walk, erasurePage } from './erasure-page.js'

/** What an erasure covers, as the table `erasures` has it. */
export interface Task {
  readonly topics: { readonly topic: string } | { readonly prefix: string }
  /** `RedactOptions` as JSON. A deletion has none. */
  readonly options?: string | null | undefined
}

/** The answers of `erasure_state` in erasure.sql. */
export type State = Progress | Result

interface Progress {
  readonly stage: 'waiting' | 'events' | 'content'
  readonly beganAt: string
  readonly throughId: string
  readonly afterId: string
}

export interface Result {
  readonly stage: 'done'
  readonly count: number
  readonly isWhole: boolean
  readonly heldBy: string | null
}

export class Erasure {
  /** The number of scheduled events that this process has removed. */
  waitingCount = 0
  readonly #database: Database
  readonly #name: string
  readonly #task: Task
  readonly #isCaller: boolean

  /** `isCaller` is false for a process that continues the erasure of another call. */
  constructor(database: Database, name: string, task: Task, isCaller: boolean) {
    this.#database = database
    this.#name = name
    this.#task = task
    this.#isCaller = isCaller
  }

  async step(progress: Progress): Promise<State> {
    const { stage, beganAt, throughId, afterId } = progress
    const database = this.#database
    const request = { name: this.#name, isCaller: this.#isCaller, stage, afterId }
    if (stage === 'waiting') {
      const throughMs = this.#isCaller ? undefined : Number(BigInt(beganAt) / 1_000_000n)
      this.waitingCount += await removeWaiting(database, waitingOf(this.#task), { throughMs })
      return database.change('pass_waiting', request)
    }
    if (stage === 'events') return database.change('delete_events', request)
    const walk = walkOf(this.#task, BigInt(throughId), BigInt(beganAt))
    const { events, isLast, afterId: nextId } = await erasurePage(database, walk, afterId)
    if (isLast && events.length === 0) return database.change('end_erasure', request)
    return database.change('redact_events', { events, nextId, ...request })
  }
}

/** Counts what a redaction would change now. */
export async function countRedactions(database: Database, task: Task): Promise<number> {
  let count = await removeWaiting(database, waitingOf(task), { dryRun: true })
  const walk = walkOf(task, idMax, 0n)
  for (let afterId = '0'; ;) {
    const page = await erasurePage(database, walk, afterId)
    count += page.events.length
    if (page.isLast) return count
    afterId = page.afterId
  }
}

export function selectorOf({ topics }: Task): TopicSelector {
  return 'topic' in topics ? topics.topic : topics
}

function redactionOf(task: Task): CheckedRedaction | undefined {
  if (task.options == null) return undefined
  return checkRedact(selectorOf(task), JSON.parse(task.options) as RedactOptions)
}

function waitingOf(task: Task): Search {
  return searchOf(checkSelector(selectorOf(task)), redactionOf(task)?.query, false)
}

function walkOf(task: Task, throughId: bigint, now: bigint): Walk {
  const topics = selectorOf(task)
  const redaction = redactionOf(task)
  if (redaction === undefined) {
    const origin = topics as string
    return { source: { origin }, redact: redactorOfLetters(origin, throughId, now) }
  }
  return {
    // Dead letters have the type and the tags of their events, and may be in any topic.
    source: { search: searchOf(checkSelector('*'), redaction.query, false) },
    redact: redactorOfMatches(topics, redaction, throughId, now),
  }
}
