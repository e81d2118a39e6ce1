/** Repairs a damaged log. The new log must be sound, and the report must account for each difference. */
import type { EventLogApi, LogEvent } from '@goethe/core'
// Not by its name, because the clone of `--checkout` may have no `repairLog`.
import * as store from '@goethe/store'
import { check, checkEqual } from '../check.js'
import { judgeContent } from '../history/answers.js'
import { isBefore } from '../history/span.js'
import { msOf } from '../history/times.js'
import { verify } from '../operations/catalog.js'
import type { Damageable } from '../ways/way.js'
import type { Round, World } from '../world.js'

const promise = 'A repair accounts for what is missing'

export interface BeforeRepair {
  /** True if the log has opened, no call has met damage, and `verify` has found none. */
  readonly looksWhole: boolean
  /** The result of `recordsOf` before the damage, unless calls may have changed it. */
  readonly records: unknown[] | undefined
}

/** The cursors and the scheduled events, as plain values. */
export async function recordsOf(log: EventLogApi): Promise<unknown[]> {
  // A placeholder has the sequence of the lost event, but may have another id.
  const cursors = (await log.cursors()).map(({ consumer, id, sequence }) => [
    consumer,
    sequence || id,
  ])
  const waiting = (await log.scheduled('*')).map((one) => [one.topic, one.key, one.at, one.text()])
  return [...cursors, ...waiting]
}

/**
 * Opens the repaired log in the place of the closed one, and lets the history take in the round from it. Returns the
 * ranges of events that the damage has destroyed.
 */
export async function repair(
  world: World,
  { directory, open }: Damageable,
  to: string,
  { looksWhole, records }: BeforeRepair,
): Promise<Round['lost']> {
  const { history } = world
  const span = world.begin('repair')
  const report = await world.end(span, store.repairLog(directory, { to }))
  await open(to)
  await verify(world.log)
  const isListed = (event: Pick<LogEvent, 'topic' | 'sequence'>): boolean =>
    report.lost.some(({ topic, firstSequence, lastSequence }) => {
      return (
        topic === event.topic && event.sequence >= firstSequence && event.sequence <= lastSequence
      )
    })
  // Such damage may have cost events, and it may have undone removals.
  const isVague = report.unknown.length > 0

  const all = await world.log.read('*').toArray()
  const saved = all.filter(isSaved)
  for (const event of all)
    check(promise, saved.includes(event) !== isListed(event), report, 'is wrong about', event)
  const excused = history.update(saved, span, (event) => isVague || isListed(event))
  check(promise, !looksWhole || excused.length === 0, 'a whole log has lost', excused, report)
  for (const got of saved) {
    const event = history.find(got)
    judgeContent(
      got,
      event,
      isVague ? { ...event.redacted, ended: Infinity } : event.redacted,
      span,
    )
    check(promise, isVague || !isBefore(event.removed, span), event, 'is back', report)
  }
  if (world.hasTimes) await judgePeriod(world.log, all)
  if (records !== undefined && (looksWhole || (!isVague && report.changes.length === 0)))
    checkEqual(
      promise,
      'the list of cursors and scheduled events',
      await recordsOf(world.log),
      records,
    )
  return report.lost
}

/** A period jumps over a run of events that are out of order, and so it may leave out a placeholder within one. */
async function judgePeriod(log: EventLogApi, all: readonly LogEvent[]): Promise<void> {
  const period = await log.read('*', { since: new Date(0), expired: true }).toArray()
  const ids = new Set(period.map(({ id }) => id))
  const isOutOfOrder = (event: LogEvent | undefined): boolean =>
    event !== undefined && event.time.getTime() !== msOf(event.id)
  const isDue = (event: LogEvent, at: number): boolean => {
    if (isSaved(event) || ids.has(event.id)) return true
    return ![all.slice(0, at).findLast(isSaved), all.slice(at).find(isSaved)].every(isOutOfOrder)
  }
  const sorted = all.filter(isDue).sort((one, other) => +one.time - +other.time)
  for (let at = 0; at < Math.max(period.length, sorted.length); at++) {
    const [found, right] = [period[at], sorted[at]]
    const isSame = found?.id === right?.id
    check('Events keep their time', isSame, 'a repaired period has', found, 'instead of', right)
  }
}

function isSaved({ redacted }: LogEvent): boolean {
  return redacted?.lost !== true
}
