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

/** Puts a backup of one log into another, and returns that. */
export async function restored<Target extends Log>(source: Log, target: Target): Promise<Target> {
  const chunks: Uint8Array[] = []
  await source.exportTo(new WritableStream({ write: (one) => void chunks.push(one.slice()) }))
  await target.importFrom(ReadableStream.from(chunks))
  return target
}
