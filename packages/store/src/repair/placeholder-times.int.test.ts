import { join } from 'node:path'
import { EventLog } from '@goethe/core'
import { expect, it } from 'vitest'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { databaseAt, spoil } from '../../tests-support/repair-sample.js'
import { openLog, repairLog } from '../index.js'

it('a period has each placeholder, except one within a long run of late events', async () => {
  await using folder = await tempFolder()
  const [damaged, repaired] = [join(folder.path, 'damaged'), join(folder.path, 'repaired')]
  const late = { time: '2019-05-01' }
  {
    await using log = await EventLog.open(databaseAt(damaged, 'segments'), { durability: 'os' })
    // One step of a period reads only a part of this run, and the next one begins behind it.
    await log.append('scans', Array<string>(5000).fill('late'), late)
    await log.append('scans', 'Egmont'.padEnd(70_000), late)
    await log.append('scans', 'late'.padEnd(70_000), late)
    await log.append('scans', 'Stella'.padEnd(70_000))
    await log.append('scans', 'live'.padEnd(70_000))
  }
  for (const text of ['Egmont', 'Stella']) spoil(damaged, /segment$/, text)
  await repairLog(damaged, { to: repaired })

  await using log = await openLog(repaired)
  const found = async (since?: string) => {
    const events = await log.read('scans', { since }).toArray()
    const placeholders = events.filter(({ redacted }) => redacted?.lost)
    return [events.length - placeholders.length, placeholders.map(({ sequence }) => sequence)]
  }
  expect(await found()).toEqual([5002, [5001, 5003]])
  expect(await found('2019-01')).toEqual([5002, [5003]])
})
