/**
 * Replaces the content of events, and of their dead letters, by a mark that says when and why. Ids,
 * sequences and types stay, so that readers and cursors notice nothing. Each step rewrites many blocks in one
 * atomic batch, so a crash between two steps leaves some events for the next call.
 */
import type { LogEvent } from '../../../../contract/api/log-event.js'
import type { TopicSelector } from '../../../../contract/api/read-api.js'
import type { RedactOptions, RedactResult } from '../../../../contract/api/upkeep-api.js'
import {
  type CheckedRedaction,
  checkRedact,
} from '../../../../contract/arguments/erasure-options.js'
import {
  type CheckedSelector,
  checkSelector,
  covers,
  wholeLog,
  withLetters,
} from '../../../../contract/arguments/position.js'
import { isGoetheError } from '../../../../contract/errors.js'
import type { Redactor } from '../../../../contract/format/redaction-mark.js'
import type { Reader } from '../../../../contract/read/reader.js'
import { redactedBlocksMax } from '../tuning.js'
import type { LetterIndex } from './letter-index.js'
import { type EventName, redactStored } from './redact-block.js'
import { redactorOfMatches } from '../../../../contract/removal/redactors.js'
import { type SearchContext, eventsToRedact } from './redaction-search.js'
import { eraseTrimmedRemains } from './trimmed-remains.js'
import { eraseFormerWaiting, redactWaiting } from './waiting-events.js'
import { RedactedTags } from '../../../../contract/removal/redacted-tags.js'

export interface RedactContext extends SearchContext {
  letterIndex: LetterIndex
  /** Erases the error messages that projections of these topics have reported, because they may quote events. */
  eraseMessages(topics: CheckedSelector): Promise<void>
  /** Deletes the stored rates of `limitEach` for these tags, because their hashes could confirm a guess. */
  eraseStarts(tags: Iterable<string>): Promise<void>
  /** Does the same for all values of these consumers. */
  eraseStartsOf(names: readonly string[]): Promise<void>
  /** Redacts the events that consumers have in memory: all consumers, or those that read one of these topics. */
  redactInMemory(redact: Redactor, topics?: readonly string[]): void
  /** Takes redacted jobs out of the orders of the tags that they have lost. `keptTags` has the other tags by id. */
  untagJobs(redact: Redactor, keptTags: ReadonlyMap<bigint, readonly string[]>): void
}

/**
 * Redacts the matching events, and counts them. It goes through the scheduled events, the stored ones, and their copies
 * in consumers and dead letters. It then erases the traces in reports and limits, and the bytes that trims have left.
 */
export async function redactEvents(
  context: RedactContext,
  topics: TopicSelector,
  options: RedactOptions,
): Promise<RedactResult> {
  const checked = checkRedact(topics, options)
  const { query, period, dryRun } = checked
  if (options.keepTags === undefined) await checkOtherTags(context, topics, checked)
  // Scheduled events come first: one that the log appends meanwhile is then among the stored events.
  // They have no time yet, so a period leaves them alone.
  const mayWait = context.format.has('schedules') && query !== undefined && period === undefined
  let count = mayWait ? await redactWaiting(context, topics, query, dryRun) : 0
  const throughId = context.lastId()
  // The events with the query's own tags may have been trimmed.
  const erasedTags = new Set(query?.items.flatMap(({ tags }) => tags.map(({ text }) => text)))
  const redact = notingTags(
    redactorOfMatches(topics, checked, throughId, context.now()),
    erasedTags,
  )
  const everywhere = (afterId: bigint): Reader => context.read(wholeLog(), query, afterId)
  if (dryRun) {
    for await (const events of eventsToRedact(context, topics, checked))
      count += events.filter(redact).length
    return { count }
  }
  // Damage must not keep the content of the other events.
  let damage: Error | undefined
  const noteDamage = (error: unknown): number => {
    // Damage may stop the store, and then explains each later error.
    if (!isGoetheError(error, 'GOETHE_CORRUPT')) throw damage ?? error
    damage ??= error
    return 0
  }
  count += await redactAll(context, eventsToRedact(context, topics, checked), redact).catch(
    noteDamage,
  )
  count += await redactCopies(context, redact, throughId, (afterId) =>
    redactFound(context, everywhere(afterId), redact),
  ).catch(noteDamage)
  await context.eraseMessages(withLetters(checkSelector(topics)))
  await context.eraseStarts(erasedTags).catch(noteDamage)
  await eraseTrimmedRemains(context, (topic) => covers(topics, topic))
  if (context.format.has('schedules')) await eraseFormerWaiting(context, topics)
  if (damage !== undefined) throw damage
  return { count }
}

/** Rejects if the redaction would remove tags that its query does not name. */
async function checkOtherTags(
  context: RedactContext,
  topics: TopicSelector,
  redaction: CheckedRedaction,
): Promise<void> {
  const tags = new RedactedTags(redaction.query)
  const redact = tags.watch(redactorOfMatches(topics, redaction, context.lastId(), context.now()))
  try {
    for await (const events of eventsToRedact(context, topics, redaction)) events.forEach(redact)
  } catch (error) {
    // The redaction reports damage after it has done the intact events.
    if (!isGoetheError(error, 'GOETHE_CORRUPT')) throw error
  }
  tags.check()
}

/** Adds the tags that the redactor removes to a set. */
function notingTags(redact: Redactor, removed: Set<string>): Redactor {
  return (event) => {
    const redacted = redact(event)
    for (const tag of event.tags) if (redacted?.tags.includes(tag) === false) removed.add(tag)
    return redacted
  }
}

/**
 * Redacts what consumers hold, and the dead letters after an id. A consumer may copy a dead letter while
 * this goes on, so it searches the end of the log until it finds nothing. `redactAfter` resolves with the number of its changes.
 */
export async function redactCopies(
  context: RedactContext,
  redact: Redactor,
  afterId: bigint,
  redactAfter: (afterId: bigint) => Promise<number>,
): Promise<number> {
  await redactInMemory(context, redact)
  const lastId = context.lastId()
  const count = await redactAfter(afterId)
  return count === 0 ? 0 : count + (await redactCopies(context, redact, lastId, redactAfter))
}

/** Also waits for the dead letters that are in the queue, so that a search finds them. */
export async function redactInMemory(
  context: RedactContext,
  redact: Redactor,
  topics?: readonly string[],
): Promise<void> {
  context.redactInMemory(redact, topics)
  await context.committer.change(async () => [])
}

/** An ordered consumer passes over all its waiting jobs each time that it hears of redacted events. */
const untaggedPerSweep = 10_000

/** Redacts the events of a reader, and resolves with the number of changed ones. */
export function redactFound(
  context: RedactContext,
  reader: Reader,
  redact: Redactor,
): Promise<number> {
  return redactAll(context, reader.batches(), redact)
}

async function redactAll(
  context: RedactContext,
  batches: AsyncIterable<readonly LogEvent[]>,
  redact: Redactor,
): Promise<number> {
  let count = 0
  const found: EventName[] = []
  const keptTags = new Map<bigint, readonly string[]>()
  try {
    for await (const events of batches) {
      for (const event of events) {
        const redacted = redact(event)
        if (redacted === undefined) continue
        found.push({ topic: event.topic, id: event.id })
        keptTags.set(event.id, redacted.tags)
      }
      if (found.length < redactedBlocksMax) continue
      count += await redactStored(context, found.splice(0), redact)
      if (keptTags.size < untaggedPerSweep) continue
      context.untagJobs(redact, keptTags)
      keptTags.clear()
    }
  } finally {
    // The reader reports damage after the intact events, which must not keep their content.
    count += await redactStored(context, found, redact)
    if (keptTags.size > 0) context.untagJobs(redact, keptTags)
  }
  return count
}

/** As `redactFound`, for events of a topic whose ids are known. */
export async function redactByIds(
  context: RedactContext,
  topic: string,
  ids: readonly bigint[],
  redact: Redactor,
): Promise<number> {
  const tagsById = new Map<bigint, readonly string[]>()
  const noting: Redactor = (event) => {
    const redacted = redact(event)
    if (redacted !== undefined) tagsById.set(event.id, redacted.tags)
    return redacted
  }
  try {
    return await redactStored(
      context,
      ids.map((id) => ({ topic, id })),
      noting,
    )
  } finally {
    if (tagsById.size > 0) context.untagJobs(redact, tagsById)
  }
}
