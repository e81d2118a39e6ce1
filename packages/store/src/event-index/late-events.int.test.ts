import { join } from 'node:path'
import { manualClock } from '@goethe/core/testing'
import { expect, it } from 'vitest'
import { assertCode } from '../../../core/tests-support/assert-code.js'
import {
  appendShuffled,
  dayMs,
  expectRightTimes,
  historyMs,
} from '../../../core/tests-support/late-log.js'
import { problemsOf } from '../../../core/tests-support/problems.js'
import { Random } from '../../../core/tests-support/random.js'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { openLog } from '../open-log.js'
import { repairLog } from '../repair/repair-log.js'

const match = { tags: ['parcel:1'] }

it('reads and conditions find the tags of late events, also in the files of the index', async () => {
  await using folder = await tempFolder()
  for (const round of [1, 2]) {
    await using log = await openLog(folder.path)
    const { lastId: after } = await log.append('a', { payload: `live ${round}`, ...match })
    if (round === 1) await log.append('a', { payload: 'late', ...match }, { time: '2020-01-01' })
    const texts = (await log.read('a', { match }).toArray()).map((event) => event.text())
    expect(texts).toEqual(['live 1', 'late', 'live 2'].slice(0, round + 1))
    const unless = { match, after: round === 1 ? after : 0n }
    await assertCode(log.append('a', 'x', { unless }), 'GOETHE_CONFLICT')
    expect(await problemsOf(log)).toEqual([])
  }
})

it('the first seek for a tag does not visit the parts of an import that live events have split', async () => {
  await using folder = await tempFolder()
  await using log = await openLog(folder.path)
  const scans = Array.from({ length: 40 }, () => ({ payload: 'scan', ...match }))
  for (let part = 0; part < 30; part++) {
    await log.append('a', 'live')
    await log.append('a', scans, { time: new Date(historyMs + part * dayMs) })
  }
  const before = log.status().storeReads
  expect(await log.seek('a', new Date(historyMs + 30 * dayMs), { match })).toBeUndefined()
  expect(log.status().storeReads - before).toBeLessThan(5)
})

it('a seek for a tag finds the nearest event among sections, notes and events in order', async () => {
  await using folder = await tempFolder()
  const [clock, random] = [manualClock(new Date(historyMs)), new Random(1)]
  await using log = await openLog(folder.path, { clock, durability: 'os' })
  const tagsOf = (): string[] => [`parcel:${random.int(0, 2)}`]
  const timeOf = (): Date => new Date(historyMs + random.int(-50, 600))
  const event = () => ({ type: random.pick(['A', 'A', 'B']), tags: tagsOf(), payload: 'x' })
  const late = (length: number) => Array.from({ length }, () => ({ ...event(), time: timeOf() }))
  for (let at = 1; at <= 110; at++) {
    await log.append(at % 16 === 0 ? 'b' : 'a', [event(), event(), ...late(8)])
    clock.advance(5)
    if (at % 50 > 0) continue
    // The deletion makes the log sort its notes into a section.
    await log.append('gone', late(200))
    await log.deleteTopic('gone')
  }
  await log.trim('a', { before: 40 })
  await log.redact('a', {
    match: { types: ['B'], tags: ['parcel:2'] },
    reason: 'asked',
    keepTags: [],
  })
  const sorted = (await log.read('a').toArray()).sort((one, other) => +one.time - +other.time)
  for (let at = 0; at < 200; at++) {
    const [time, tags, types] = [timeOf(), tagsOf(), at % 3 === 0 ? ['A'] : undefined]
    const all = sorted.filter((one) => one.tags[0] === tags[0] && (!types || one.type === 'A'))
    const seek = async (nearest: 'next' | 'previous') =>
      (await log.seek('a', time, { nearest, match: { types, tags } }))?.id
    expect(await seek('next')).toBe(all.find((one) => one.time >= time)?.id)
    expect(await seek('previous')).toBe(all.findLast((one) => one.time <= time)?.id)
  }
})

it('a repair rebuilds the lists and the totals', async () => {
  await using folder = await tempFolder()
  const [directory, repaired] = [join(folder.path, 'log'), join(folder.path, 'repaired')]
  const damaged = await openLog(directory)
  await appendShuffled(damaged, 1200)
  await damaged.trim('a', { before: 50 })
  await damaged.close()
  await repairLog(directory, { to: repaired })
  await using log = await openLog(repaired)
  expect(await problemsOf(log)).toEqual([])
  await expectRightTimes(log)
})

it('repeated seeks among late events do not read the page of their list again', async () => {
  await using folder = await tempFolder()
  await using log = await openLog(folder.path, { durability: 'os' })
  const late = Array.from({ length: 100 }, (_, at) => ({
    data: at,
    time: new Date(historyMs + at),
  }))
  await log.append('a', late)
  // The deletion makes the log sort its notes into a section.
  await log.append('gone', late)
  await log.deleteTopic('gone')
  await log.waitForErasure()
  const readsOf = async (at: number): Promise<number> => {
    const before = log.status().storeReads
    expect((await log.seek('a', new Date(historyMs + at)))?.data).toBe(at)
    return log.status().storeReads - before
  }
  // The first seek reads the directory of the section, and one page.
  expect(await readsOf(10)).toBeGreaterThanOrEqual(2)
  // Only a read that need not wait fills the cache, and on a busy machine that may not be the first one.
  await expect.poll(() => readsOf(20), { timeout: 10_000 }).toBe(0)
})
