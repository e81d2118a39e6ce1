import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { EventLog } from '@goethe/core'
import { logDatabase, openLog, repairLog as repairStore } from '@goethe/store'
import { MemoryLevel } from 'memory-level'
import { expect, it } from 'vitest'
import { repairLog } from './repair.js'
import { tempFolder } from '../../core/tests-support/temp-folder.js'
import { openJournal } from '../tests-support/journals.js'
import { MemoryDisk } from '../tests-support/memory-disk.js'
import { AppliedStore } from './applied-store.js'
import type { StoredEntry } from './journal/stored-entry.js'
import { type Operation, encodeOperations } from './operation-codec.js'

it('a repair makes a single log of a member, with the entries that it had not applied', async () => {
  await using folder = await tempFolder()
  const entries: StoredEntry[] = []
  const leader = new MemoryLevel({ keyEncoding: 'view', valueEncoding: 'view' })
  leader.on('write', (operations: Operation[]) => {
    entries.push({ lsn: entries.length + 1, epoch: 1, operations: encodeOperations(operations) })
  })
  await using source = await EventLog.open(leader)
  for (const text of ['Faust', 'Egmont'.padEnd(2000), 'Tasso']) await source.append('orders', text)

  const member = join(folder.path, 'member')
  const database = logDatabase(join(member, 'store'), { prefix: '!store!' })
  const store = new AppliedStore(database)
  await store.open()
  const journal = await openJournal(new MemoryDisk(), database)
  await journal.append(entries)
  await store.apply(entries.slice(0, -1))
  await journal.close()
  await store.close()
  await rm(join(member, 'store', 'CURRENT'))

  const to = join(folder.path, 'single')
  await expect(repairStore(member, { to })).rejects.toThrow('belongs to a cluster member')
  expect(await repairLog(member, { to })).toMatchObject({
    lost: [],
    unknown: [],
    damage: [{ file: join('store', 'CURRENT') }],
    changes: [{ message: expect.stringContaining('may not have acknowledged') }],
  })
  await using log = await openLog(to)
  expect(JSON.stringify(await log.read('orders').toArray())).toBe(
    JSON.stringify(await source.read('orders').toArray()),
  )
})
