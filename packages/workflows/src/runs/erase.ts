/** A redaction alone would miss the result of a step that is still running. So an erasure ends its runs first. */
import { checkLabel, warn } from '@goethe/core/internal'
import { UnknownRunError, erasure } from '../errors.js'
import type { Journal } from '../journal/journal.js'
import { aboutTags, draft, entryOf, runIdOf, runTag, waitTag } from '../journal/stored-form.js'
import { endRun } from './steering.js'
import { runsPerRedaction } from '../tuning.js'
import { inParallel } from '../in-parallel.js'

const { message: reason } = erasure

interface Job {
  readonly journal: Journal
  readonly tag: string
  /** The runs that it has begun to erase. */
  readonly erased: Set<string>
}

/** Returns the number of erased runs. */
export async function erase(journal: Journal, tag: string): Promise<number> {
  checkLabel('A tag', tag)
  const { log, topic } = journal
  const match = { tags: aboutTags([tag]) }
  const erased = new Set<string>()
  // While a run is being erased, it may still pass the tag to its parent or to a new child.
  const eraseTagged = async (): Promise<void> => {
    const events = await journal.read({ match: [match, { tags: [waitTag(tag)] }] }).toArray()
    const ids = events.flatMap((event) => runIdOf(event) ?? []).filter((id) => !erased.has(id))
    if (ids.length === 0) return
    await eraseRuns({ journal, tag, erased }, new Set(ids))
    await eraseTagged()
  }
  await eraseTagged()
  // This removes the scheduled starts. One of them may have become a run meanwhile.
  await log.redact(topic, { match, reason, keepTags: ['run', 'about'] })
  await eraseTagged()
  return erased.size
}

/** Children go too, because their inputs come from the parent. A run loses its events only after its children have. */
async function eraseRuns(job: Job, ids: Set<string>): Promise<void> {
  if (ids.size === 0) return
  const { journal, tag, erased } = job
  const children = new Set<string>()
  for (const id of ids) erased.add(id)
  await inParallel(ids, async (id) => {
    await warnOfReusedId(job, id)
    await endRun(journal, id, erasure).catch((error: unknown) => {
      if (!(error instanceof UnknownRunError)) throw error
    })
    for (const child of await informedChildren(journal, id, tag)) {
      if (!erased.has(child)) children.add(child)
    }
  })
  await eraseRuns(job, children)
  await redactRuns(journal, [...ids])
}

/** A redaction finds events by the id of their run, so it cannot spare a later run with that id. */
async function warnOfReusedId({ journal, tag }: Job, id: string): Promise<void> {
  const { started, generation, entries } = await journal.load(id)
  if (generation === 1 || started?.data?.continues !== undefined) return
  const tags = new Set([...aboutTags([tag]), waitTag(tag)])
  if (entries.some((entry) => entry.tags.some((own) => tags.has(own)))) return
  warn(
    'GOETHE_REUSED_RUN_ERASED',
    `The erasure also ends and erases run '${id}', because an earlier run with this id was about the tag. Start it again if it had not finished, and give the runs of different people different ids`,
    { scope: journal, subject: id },
  )
}

/** If a run has the tag only from the outcome of a child, the children that it started before that know nothing of it. */
async function informedChildren(journal: Journal, id: string, tag: string): Promise<string[]> {
  const tags = new Set([...aboutTags([tag]), waitTag(tag)])
  // The earlier generations of the run have had children too.
  const tagged = [...tags].map((own) => ({ tags: [runTag(id), own] }))
  const match = [{ types: ['Waiting'], tags: [runTag(id)] }, ...tagged]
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
 * A sweep may have read a run before the first redaction. The prompt between the two fails its copy, unless that is
 * stored in time for the second.
 */
async function redactRuns({ log, topic }: Journal, ids: readonly string[]): Promise<void> {
  for (let at = 0; at < ids.length; at += runsPerRedaction) {
    const part = ids.slice(at, at + runsPerRedaction)
    const match = part.map((id) => ({ tags: [runTag(id)] }))
    const prompts = part.map((id) => draft(id, 'Woken', { name: '' }))
    await log.redact(topic, { match, reason, keepTags: ['run', 'about', 'wait'] })
    await log.append(topic, prompts)
    await log.redact(topic, { match, reason, keepTags: ['run'] })
  }
}
