/**
 * Release 0.13 gives an event that arrives out of order a later time. So does a log that still has a server, a member or
 * the schema of that release. Such a log refuses to move a time by more than a minute, but an import must move none.
 */
import { type AppendEntry, type EventLogApi, type Receipt, isGoetheError } from '@goethe/core'
import { dateText } from '../times/field-time.js'
import { InputError } from '../input-error.js'
import { lastIdOf } from './last-id.js'
import { millisecondOf } from '../events/row-content.js'

const upgradeAdvice =
  'Upgrade its servers, its members, the programs that share it, and its schema in PostgreSQL'

/** Returns a log whose `appendAll` stores each event under its own time, or stores none. */
export function withOwnTimes(log: EventLogApi): Pick<EventLogApi, 'appendAll' | 'read'> {
  let keepsTimes = false
  return {
    read: log.read.bind(log),
    async appendAll(entries) {
      const timed = keepsTimes ? undefined : entries.find(({ time }) => time !== undefined)
      keepsTimes ||= timed !== undefined && (await takesLateEvents(log, timed))
      return keepsTimes || timed === undefined
        ? log.appendAll(entries)
        : appendInOrder(log, entries)
    },
  }
}

/**
 * Only the log knows all its members, so this asks it with an append that cannot succeed. A log that would move the
 * time says so before it looks at the condition.
 */
async function takesLateEvents(
  log: EventLogApi,
  { topic, payloads, keepRecords }: AppendEntry,
): Promise<boolean> {
  try {
    await log.appendAll([
      { topic, payloads, keepRecords, expect: Number.MAX_SAFE_INTEGER },
      { topic, payloads, keepRecords, time: 0n },
    ])
  } catch (error) {
    if (!isGoetheError(error)) throw error
    if (error.code === 'GOETHE_FORMAT' || error.details['needsNewerServer'] === true) return false
    if (error.code !== 'GOETHE_CONFLICT') throw error
  }
  return true
}

async function appendInOrder(
  log: EventLogApi,
  entries: readonly AppendEntry[],
): Promise<Receipt[]> {
  const after = await lastIdOf(log)
  let latestMs = millisecondOf(after)
  for (const { topic, time } of entries) {
    const timeMs = typeof time === 'bigint' ? millisecondOf(time) : Math.max(Date.now(), latestMs)
    if (timeMs < latestMs) throw outOfOrder(topic, time as bigint, latestMs)
    latestMs = timeMs
  }
  try {
    // An event that comes in between would move the times.
    return await log.appendAll(entries.with(0, { unless: { in: '*', after }, ...entries[0]! }))
  } catch (cause) {
    if (!isGoetheError(cause, 'GOETHE_FORBIDDEN')) throw cause
    throw new InputError(
      `${cause.message}. This log cannot keep every time yet, so an import must see that no topic gets an event meanwhile`,
      { advice: `${upgradeAdvice}. Or use a token that may read *`, cause, concernsAllRows: true },
    )
  }
}

function outOfOrder(topic: string, time: bigint, latestMs: number): InputError {
  return new InputError(
    `A row of ${topic} has the time ${dateText(time)}, but follows an event of ${new Date(latestMs).toISOString()}, and this log cannot keep such a time yet`,
    {
      advice: `${upgradeAdvice}. Or import into a new log, with --sort`,
      concernsAllRows: true,
    },
  )
}
