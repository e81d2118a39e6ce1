/**
 * Implements `erase`: it redacts the runs that are about a tag. A redaction alone would miss the result of a step that
 * is still running, so an erasure ends its runs first. An id can serve several runs, one after another, and their tag
 * `use:` tells them apart. The journal's events have `run:ID`, `about:TAG` for a tag that the run is about, and
 * `wait:TAG` for one that it waits for.
 */
import { GoetheError } from '@goethe/core'
import { checkLabel } from '@goethe/core/internal/arguments'
import { UnknownRunError, erasure } from '../errors.js'
import type { Journal } from '../journal/journal.js'
import {
  aboutTags,
  draft,
  entryOf,
  runIdOf,
  runTag,
  useOf,
  waitTag,
} from '../journal/stored-form.js'
import { endRun } from './cancel-and-retry.js'
import { runsPerRedaction } from '../tuning.js'
import { inParallel } from '../in-parallel.js'

const { message: reason } = erasure

/** Without `use`, it stands for all runs with the id. */
interface Target {
  readonly id: string
  readonly use?: string | undefined
}

interface Job {
  readonly journal: Journal
  readonly tag: string
  /** The runs that it has begun to erase. */
  readonly erased: Map<string, Target>
}

/** Returns the number of erased runs. Those with one id count once. */
export async function erase(journal: Journal, tag: string): Promise<number> {
  checkLabel('A tag', tag)
  const { log, topic } = journal
  const match = { tags: aboutTags([tag]) }
  const erased = new Map<string, Target>()
  // While a run is being erased, it may still pass the tag to its parent or to a new child.
  const eraseTagged = async (): Promise<void> => {
    const events = await journal.read({ match: [match, { tags: [waitTag(tag)] }] }).toArray()
    const targets = events.flatMap((event) => {
      const id = runIdOf(event)
      return id === undefined ? [] : { id, use: useOf(event) }
    })
    if (targets.every((target) => erased.has(nameOf(target)))) return
    await eraseRuns({ journal, tag, erased }, targets)
    await eraseTagged()
  }
  await eraseTagged()
  // This removes the scheduled starts. One of them may have become a run meanwhile.
  await log.redact(topic, { match, reason, keepTags: ['run', 'use', 'about'] })
  await eraseTagged()
  return new Set([...erased.values()].map(({ id }) => id)).size
}

/** Children go too, because their inputs come from the parent. A run loses its events only after its children have. */
async function eraseRuns(job: Job, found: readonly Target[]): Promise<void> {
  const { journal, tag, erased } = job
  const countBefore = erased.size
  for (const target of found) erased.set(nameOf(target), target)
  const targets = [...erased.values()].slice(countBefore)
  if (targets.length === 0) return
  await inParallel(
    targets.filter(({ use }) => use === undefined),
    ({ id }) => refuseReusedId(job, id),
  )
  const children = new Set<string>()
  await inParallel(targets, async (target) => {
    const { id, use } = target
    await endRun(journal, id, erasure, use).catch((error: unknown) => {
      if (!(error instanceof UnknownRunError)) throw error
    })
    for (const child of await informedChildren(journal, target, tag)) children.add(child)
  })
  await eraseRuns(
    job,
    [...children].map((id) => ({ id })),
  )
  await redactRuns(journal, targets)
}

function tagsOf({ id, use }: Target): string[] {
  return use === undefined ? [runTag(id)] : [runTag(id), use]
}

function nameOf(target: Target): string {
  return JSON.stringify(tagsOf(target))
}

/** Releases up to 0.13 store runs without the tag `use:`. A redaction finds one only by its id, and cannot spare a later run. */
async function refuseReusedId({ journal, tag }: Job, id: string): Promise<void> {
  const { use, entries, isErased } = await journal.load(id)
  if (use === undefined || isErased) return
  const tags = new Set([...aboutTags([tag]), waitTag(tag)])
  if (entries.some((entry) => useOf(entry) === use && entry.tags.some((own) => tags.has(own))))
    return
  throw new GoetheError(
    'GOETHE_CONFLICT',
    `The erasure would also erase the present run '${id}', which is not about the tag, because release 0.13 or earlier has stored a run with this id that was. ` +
      "Repeat the call after a sweep has removed that earlier run. To remove it now, call sweep() with a 'keepMs' below the time since its end, which also removes the other runs that have ended before",
  )
}

/**
 * The children that may have got data about the tag. If a run has the tag only from the outcome of a child, the
 * children that it started before that know nothing of it.
 */
async function informedChildren(journal: Journal, target: Target, tag: string): Promise<string[]> {
  const tags = new Set([...aboutTags([tag]), waitTag(tag)])
  // The earlier generations of the run have had children too.
  const tagged = [...tags].map((own) => ({ tags: [...tagsOf(target), own] }))
  const match = [{ types: ['Waiting'], tags: tagsOf(target) }, ...tagged]
  const entries = (await journal.read({ match }).toArray()).map(entryOf)
  entries.sort((one, other) => Number(one.id - other.id))
  const first = entries.findIndex((entry) => entry.tags.some((own) => tags.has(own)))
  return entries
    .slice(entries[first]?.type === 'Woken' ? first : 0)
    .flatMap((entry) => (entry.type === 'Waiting' ? (entry.data?.child ?? []) : []))
}

/**
 * The tag of the run stays, because it fences the workers that still execute the run. The other tags go after the
 * data, so that a repeated call finds what an interrupted one has left.
 * A sweep may have read a run before the first redaction. The wake-up between the two fails its copy, unless that is
 * stored in time for the second.
 */
async function redactRuns({ log, topic }: Journal, targets: readonly Target[]): Promise<void> {
  for (let at = 0; at < targets.length; at += runsPerRedaction) {
    const batch = targets.slice(at, at + runsPerRedaction)
    const match = batch.map((target) => ({ tags: tagsOf(target) }))
    const wakeUps = batch.map(({ id }) => draft(id, 'Woken', { name: '' }))
    await log.redact(topic, { match, reason, keepTags: ['run', 'use', 'about', 'wait'] })
    await log.append(topic, wakeUps)
    await log.redact(topic, { match, reason, keepTags: ['run', 'use'] })
  }
}
