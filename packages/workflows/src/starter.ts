import { ArgumentError, type ConflictingEvents, type ScheduleOptions } from '@goethe/core'
import {
  blankScheduledAfter,
  bytesOfText,
  checkOptions,
  crc32Of,
  describeValue,
  warn,
} from '@goethe/core/internal'
import type { Catalog } from './catalog.js'
import { checkDelay, checkId } from './checks.js'
import { delayed, unlessStarted, withDelayFlag } from './journal/delayed-start.js'
import { newUid } from './journal/identity.js'
import { type Journal, unlessConflict } from './journal/journal.js'
import type { RunState } from './journal/run-state.js'
import {
  type Draft,
  entryOf,
  format,
  strictFormat,
  timerKeyOf,
  useTag,
  withUse,
} from './journal/stored-form.js'
import type { StartOptions } from './workflows-api.js'

export type StartArguments = readonly [
  workflow: string,
  id: string,
  input?: unknown,
  options?: StartOptions | undefined,
]

export const startOptionNames = ['tags', 'delayMs', 'reuse'] as const

interface Transactional {
  within?(transaction: unknown): {
    schedule(topic: string, event: Draft, options: ScheduleOptions): Promise<unknown>
  }
}

/** Starts runs, each on the condition that its id is free. */
export class Starter {
  readonly #journal: Journal
  readonly #catalog: Catalog
  readonly #format: number

  constructor(journal: Journal, catalog: Catalog, isStrict: boolean) {
    this.#journal = journal
    this.#catalog = catalog
    this.#format = isStrict ? strictFormat : format
  }

  /**
   * Returns the id of the run's first event, or undefined if its id is in use. `causeId` is the event of a trigger. It
   * reuses the id only of a run that had ended before it, so that a repeated delivery starts nothing.
   */
  async start(run: StartArguments, causeId?: bigint): Promise<bigint | undefined> {
    const [workflow, id, input, options] = run
    const { log, topic } = this.#journal
    const { tags, delayMs, reuse } = checkStart(id, options)
    const earlier = reuse || delayMs > 0 ? await this.#journal.load(id) : undefined
    // After a restore, the event starts its run again, which must have the same idempotency keys.
    const uid = causeId === undefined ? newUid() : uidOfTrigger(topic, causeId)
    const start = this.#catalog.startOf(workflow, id, input, {
      format: this.#format,
      uid,
      tags,
      ...(causeId !== undefined && { since: String(causeId) }),
      ...(earlier?.end && { reusedAfter: String(earlier.end.id) }),
      ...(delayMs > 0 && { delayedMs: delayMs }),
      ...(earlier?.started && { generation: earlier.generation + 1 }),
    })
    const event = reuse ? withUse(start, useTag(uid)) : start
    if (earlier?.started === undefined || (reuse && hasEnded(earlier, causeId))) {
      const after = earlier?.lastPosition
      const { events, schedule } =
        delayMs > 0 ? delayed(id, event, { delayMs }, after) : { events: event }
      const unless = unlessStarted(id, after)
      const receipt = await unlessConflict(log.append(topic, events, { unless, schedule }))
      if (receipt !== undefined) return receipt.lastId
      // The conflict may have been a sweep's copy of the ended run.
      if (reuse) return this.start(run, causeId)
    }
    await this.#warnOfOtherWorkflow(this.#catalog.find(workflow).name, id)
    return undefined
  }

  /** The condition of a scheduled event only drops that event, so a used id fails nothing else. */
  starting(...[workflow, id, input, options = {}]: StartArguments): {
    topic: string
    event: Draft
    key: string
    delayMs: number
    unless: ConflictingEvents
  } {
    const { tags, delayMs, reuse } = checkStart(id, options)
    if (reuse) {
      throw new ArgumentError(
        "starting() and startWithin() cannot reuse an id. Append or schedule an event instead, and start the run from it with the option 'on' of work()",
      )
    }
    const start = this.#catalog.startOf(workflow, id, input, {
      format: this.#format,
      tags,
      ...(delayMs > 0 && { delayedMs: delayMs }),
    })
    const stamped = { metadata: blankScheduledAfter, ...start }
    const event = delayMs > 0 ? withDelayFlag(stamped) : stamped
    return {
      topic: this.#journal.topic,
      event,
      key: timerKeyOf(id, ''),
      delayMs,
      unless: unlessStarted(id),
    }
  }

  async startWithin(transaction: unknown, ...run: StartArguments): Promise<void> {
    const log = this.#journal.log as Transactional
    if (log.within === undefined) {
      throw new ArgumentError(
        'startWithin() needs a log in PostgreSQL; on other logs, use starting()',
      )
    }
    const { topic, event, ...options } = this.starting(...run)
    await log.within(transaction).schedule(topic, event, options)
  }

  async #warnOfOtherWorkflow(workflow: string, id: string): Promise<void> {
    const { match } = unlessStarted(id)
    const [event] = await this.#journal.read({ match, reverse: true, limit: 1 }).toArray()
    const start = event && entryOf(event)
    const owner = start?.type === 'Started' ? start.data?.workflow : undefined
    if (owner === undefined || owner === workflow) return
    warn(
      'GOETHE_RUN_ID_TAKEN',
      `The workflow '${workflow}' was not started, because the id '${id}' belongs to a run of '${owner}'. Give each workflow its own ids, such as '${workflow}-${id}'`,
      { scope: this.#journal, subject: JSON.stringify([workflow, owner]) },
    )
  }
}

function hasEnded({ end, isStoppedInDebt }: RunState, before: bigint | undefined): boolean {
  return end !== undefined && !isStoppedInDebt && (before === undefined || end.id < before)
}

function uidOfTrigger(topic: string, causeId: bigint): string {
  const name = bytesOfText(topic)
  return causeId.toString(36) + crc32Of(name, 0, name.length).toString(36)
}

function checkStart(
  id: string,
  options: StartOptions = {},
): { tags: readonly string[]; delayMs: number; reuse: boolean } {
  checkId(id)
  checkOptions(options, startOptionNames)
  const { tags = [], delayMs = 0, reuse } = options
  if (![undefined, 'ended'].includes(reuse))
    throw new ArgumentError(`'reuse' must be 'ended'; got ${describeValue(reuse)}`)
  return { tags, delayMs: checkDelay("'delayMs'", delayMs), reuse: reuse !== undefined }
}
