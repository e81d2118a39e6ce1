import { join } from 'node:path'
import { expect, it } from 'vitest'
import { assertCode } from '../../../core/tests-support/assert-code.js'
import {
  appendShuffled,
  dayMs,
  expectRightTimes,
  historyMs,
} from '../../../core/tests-support/late-log.js'
import { problemsOf } from '../../../core/tests-support/problems.js'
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
