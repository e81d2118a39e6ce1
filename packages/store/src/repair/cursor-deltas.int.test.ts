import { join } from 'node:path'
import { EventLog } from '@goethe/core'
import { expect, it } from 'vitest'
import { delayMany } from '../../../core/tests-support/outage.js'
import { problemsOf } from '../../../core/tests-support/problems.js'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { databaseAt } from '../../tests-support/repair-sample.js'
import { openLog, repairLog } from '../index.js'

it.for(['mails', '*'].flatMap((topics) => [false, true].map((isLost) => ({ topics, isLost }))))(
  'a repair keeps the delays of a cursor over $topics, or reports their loss (lost: $isLost)',
  async ({ topics, isLost }) => {
    await using folder = await tempFolder()
    const [directory, to] = [join(folder.path, 'damaged'), join(folder.path, 'new')]
    {
      const database = databaseAt(directory, 'segments')
      await using log = await EventLog.open(database, { durability: 'os' })
      await delayMany(log, topics, 300)
      if (isLost) await database.del(`!meta!delta:${topics}:mailer\u00000000`)
    }
    const { unknown } = await repairLog(directory, { to })
    const loss = { message: expect.stringContaining('has lost its acknowledgements') }
    expect(unknown).toMatchObject(isLost ? [loss] : [])
    await using log = await openLog(to)
    expect(await problemsOf(log)).toEqual([])
    expect(await log.cursors()).toMatchObject([
      isLost ? { acknowledgedAhead: 0, lag: 300 } : { acknowledgedAhead: 100, retrying: 200 },
    ])
  },
)
