/** The default dead letters that release 0.14 has stored go no sooner after an upgrade. */
import { expect } from 'vitest'
import { giveUp } from '../conformance/give-up.js'
import type { EventLogApi } from '../src/contract/api/api.js'
import type { manualClock } from '../src/testing.js'

type Log = EventLogApi & { enforceRetention(): Promise<void> }

const dayMs = 86_400_000

/** `upgrade` opens the `old` log with this release, or restores its backup. */
export async function assertEarlierLettersStay(
  old: Log,
  clock: ReturnType<typeof manualClock>,
  upgrade: () => Promise<Log>,
): Promise<void> {
  const limits = { aged: { ageMs: 30 * dayMs }, counted: { count: 1 }, own: { ageMs: 30 * dayMs } }
  const topics = Object.keys(limits)
  for (const [topic, retention] of Object.entries(limits)) {
    await old.setRetention(topic, retention)
    await old.append(topic, ['discarded', 'open'])
  }
  clock.advance(20 * dayMs)
  for (const topic of topics) {
    await giveUp(old, topic, 2)
    const { first } = await old.describe(`${topic}/dead-letters`)
    await old.settleDeadLetter(`${topic}/dead-letters`, first!.id, 'discard')
  }
  await old.setRetention('own/dead-letters', { ageMs: 90 * dayMs })

  await using log = await upgrade()
  // The letters must follow a longer retention too.
  await log.setRetention('aged', { ageMs: 35 * dayMs })
  const lettersAfter = async (days: number) => {
    clock.advance(days * dayMs)
    await log.enforceRetention()
    return Promise.all(topics.map((topic) => log.describe(`${topic}/dead-letters`)))
  }
  expect((await lettersAfter(34)).map(({ count }) => count)).toEqual([2, 2, 2])
  expect((await lettersAfter(2)).map(({ count }) => count)).toEqual([0, 2, 2])
}

/** `upgrade` opens the `old` log with this release. */
export async function assertCopyIsNotApplied(
  old: Log,
  clock: ReturnType<typeof manualClock>,
  upgrade: () => Promise<Log>,
): Promise<void> {
  await old.setRetention('jobs', { ageMs: dayMs })
  await old.append('jobs', 'earlier')
  await giveUp(old, 'jobs', 1, 'mailer', { hold: true })

  await using log = await upgrade()
  const lettersAfter = async (days: number): Promise<number> => {
    clock.advance(days * dayMs)
    await log.enforceRetention()
    return (await log.describe('jobs/dead-letters')).count
  }
  await log.append('jobs', 'later')
  await giveUp(log, 'jobs', 1, 'mailer', { hold: true })
  expect(await lettersAfter(3)).toBe(2)
  await log.setRetention('jobs', { ageMs: 90 * dayMs })
  await log.setHold('jobs', 'mailer', false)
  expect(await lettersAfter(30)).toBe(2)
  expect(await lettersAfter(60)).toBe(0)
}

/** `openOld` and `open` open the same log with the last release and with this one. */
export async function assertLettersFollowAfterRollback(
  openOld: () => Promise<Log>,
  clock: ReturnType<typeof manualClock>,
  open: () => Promise<Log>,
): Promise<void> {
  for (const openOne of [open, openOld]) {
    await using log = await openOne()
    await log.setRetention('jobs', { ageMs: dayMs })
    await log.append('jobs', 'bad')
    await giveUp(log, 'jobs', 1)
  }
  await using log = await open()
  clock.advance(30 * dayMs)
  await log.enforceRetention()
  expect((await log.describe('jobs/dead-letters')).count).toBe(0)
}

/** Puts a backup of one log into another, and returns that. */
export async function restored<Target extends Log>(source: Log, target: Target): Promise<Target> {
  const chunks: Uint8Array[] = []
  await source.exportTo(new WritableStream({ write: (one) => void chunks.push(one.slice()) }))
  await target.importFrom(ReadableStream.from(chunks))
  return target
}
