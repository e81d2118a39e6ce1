/**
 * Protects the cursors that a projection or the workers of a workflow journal move by themselves. A change by hand
 * would destroy runs, or only seem to work. The command line, the console and the server ask here before they change a
 * cursor.
 *
 * A journal has three kinds of cursors. Its *keepers* hold its events against trims, its consumers execute and sweep
 * the runs, and a *router* passes the events of another topic to the runs.
 */
import type { CursorDescription, CursorOptions } from '../api/cursor-api.js'
import type { ProjectionDescription } from '../api/projection-api.js'
import type { EventQuery, ReadTopics } from '../api/read-api.js'
import { checkCursorTopics, isOverSeveral } from '../arguments/cursor-topics.js'
import { ArgumentError, GoetheError, isGoetheError } from '../errors.js'
import { literally } from '../read/star-topics.js'
import { type MarkEvent, isJournalMark, journalMarks } from './journal-marks.js'
import { holdOfProjection, journalConsumers, journalKeepers } from './place-markers.js'

type CursorName = Pick<CursorDescription, 'topic' | 'consumer'>

/** What the decision needs of a log. */
export interface CursorCatalog {
  cursors(options: {
    topic: string
  }): Promise<readonly Pick<CursorDescription, 'topic' | 'consumer' | 'hold'>[]>
  projections(): Promise<readonly Pick<ProjectionDescription, 'name' | 'topics' | 'isRunning'>[]>
  read(
    topics: ReadTopics,
    options: { match: EventQuery; limit: number },
  ): { toArray(): Promise<readonly MarkEvent[]> }
}

export type CursorChange = 'move' | 'pause' | 'release' | 'delete'

export interface CursorManager {
  readonly type: 'projection' | 'journal'
  readonly refuses: readonly CursorChange[]
  /** Says what the cursor is for, and what to do instead of those changes. */
  readonly advice: string
}

const routerSuffix = '-router'

/** The journal that a router with this name would serve. */
export function journalOfRouter(consumer: string): string | undefined {
  return (consumer.endsWith(routerSuffix) && consumer.slice(0, -routerSuffix.length)) || undefined
}

/** False if the name alone shows that nothing manages the cursor. */
export function mayBeManaged(consumer: string): boolean {
  return (
    consumer.startsWith(holdOfProjection('')) ||
    journalOfRouter(consumer) !== undefined ||
    journalKeepers.includes(consumer) ||
    journalConsumers.includes(consumer)
  )
}

/** A program may give its own cursor such a name, so the log must also have the projection or the journal. */
export async function managerOf(
  log: CursorCatalog,
  cursor: CursorName,
): Promise<CursorManager | undefined> {
  if (!mayBeManaged(cursor.consumer)) return undefined
  return (await projectionOf(log, cursor)) ?? (await journalOf(log, cursor))
}

/** Rejects with GOETHE_CONFLICT if the cursor's manager refuses the change. */
export async function checkCursorChange(
  log: CursorCatalog,
  cursor: CursorName,
  change: CursorChange,
): Promise<void> {
  const manager = await managerOf(log, cursor)
  if (!manager?.refuses.includes(change)) return
  const message = `You cannot ${change} the cursor '${cursor.consumer}'. ${manager.advice}`
  throw new GoetheError('GOETHE_CONFLICT', message)
}

/** Whether workers or a projection move a cursor with this name in this way. A server cannot tell them from an operator. */
export function isOwnMove(consumer: string, to: unknown, hold: CursorOptions['hold']): boolean {
  const isId = to === 'start' || typeof to === 'bigint' || 'after' in Object(to)
  if (!isId || journalConsumers.includes(consumer)) return false
  return hold === true || consumer.startsWith(holdOfProjection(''))
}

/** Whether workers or a projection may delete a cursor with this name. */
export function isOwnDeletion(consumer: string): boolean {
  return consumer !== 'keeper' && consumer !== 'executor'
}

export function keeperInUse(journal: string): GoetheError {
  return new GoetheError(
    'GOETHE_CONFLICT',
    `The cursor 'keeper' protects the runs of workflows in '${journal}'. Keep its hold, and give your consumer another name`,
  )
}

export function routerInUse(topic: string, consumer: string): GoetheError {
  return new GoetheError(
    'GOETHE_CONFLICT',
    `The cursor '${consumer}' of '${topic}' may be a router of workflows. If it is your own, pass inheritProgress: true. Otherwise, give your consumer another name`,
  )
}

async function projectionOf(
  log: CursorCatalog,
  { topic, consumer }: CursorName,
): Promise<CursorManager | undefined> {
  // The name of a projection's cursor is a fixed prefix and the projection's name.
  if (!consumer.startsWith(holdOfProjection(''))) return undefined
  const named = (await log.projections()).filter(({ name }) => holdOfProjection(name) === consumer)
  const own = named.filter(({ topics }) => nameOf(topics) === topic)
  if (own.length === 0) return undefined
  return {
    type: 'projection',
    refuses: own.some(({ isRunning }) => isRunning)
      ? ['move', 'pause', 'delete']
      : ['move', 'pause'],
    advice:
      `It only holds events for the projection '${own[0]!.name}', which has its position in its own store. ` +
      'To skip an event, let apply ignore it. To apply events again, raise the version. ' +
      'To pause or retire the projection, stop its program.',
  }
}

/** Undefined for a list of topics that is too long for a cursor. */
function nameOf(topics: ProjectionDescription['topics']): string | undefined {
  try {
    return checkCursorTopics(topics).name
  } catch {
    return undefined
  }
}

async function journalOf(
  log: CursorCatalog,
  { topic, consumer }: CursorName,
): Promise<CursorManager | undefined> {
  const routed = journalOfRouter(consumer)
  const isRouter = routed !== undefined
  const isKeeper = journalKeepers.includes(consumer)
  if (!isRouter && !isKeeper && !journalConsumers.includes(consumer)) return undefined
  const journal = routed ?? topic
  if (!(await isJournal(log, journal).catch(falseIfInaccessible))) return undefined
  if (isRouter && !(await hasHold(log, topic, consumer).catch(falseIfInaccessible)))
    return undefined
  const runs = `the runs in '${journal}'`
  const toEnd = 'To end a run, cancel it.'
  if (isKeeper) {
    return {
      type: 'journal',
      refuses: ['move', 'pause', 'release', 'delete'],
      advice: `It keeps trims and retention from destroying ${runs}. ${toEnd} To remove finished runs sooner, lower keepMs. To remove all runs, delete the topic.`,
    }
  }
  const advice = `It wakes ${runs}, which would wait for ever if it skipped an event. ${toEnd} To repeat a failed run, retry it.`
  if (!isRouter) return { type: 'journal', refuses: ['move', 'delete'], advice }
  return {
    type: 'journal',
    refuses: ['move', 'release'],
    advice: `${advice} If no worker watches this topic any more, delete the cursor.`,
  }
}

async function isJournal(log: CursorCatalog, topic: string): Promise<boolean> {
  if (!(await hasHold(log, topic, 'keeper'))) return false
  const [first] = await log.read(literally(topic), { match: journalMarks, limit: 1 }).toArray()
  // A cursor's name proves nothing, so the topic must also have an event that only workflows write.
  return isJournalMark(first)
}

/** Workflows have no cursor over several topics. */
async function hasHold(log: CursorCatalog, topic: string, consumer: string): Promise<boolean> {
  const all = isOverSeveral(topic) ? [] : await log.cursors({ topic })
  return all.some((one) => one.topic === topic && one.consumer === consumer && one.hold)
}

/**
 * An ordinary consumer's name may end in '-router' too. What precedes that may be no valid topic, or one that the
 * caller may not see.
 */
function falseIfInaccessible(error: unknown): false {
  if (isGoetheError(error, 'GOETHE_FORBIDDEN') || error instanceof ArgumentError) return false
  throw error
}
