import { once } from 'node:events'
import { readFile, readdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { systemClock } from '@goethe/core'
import { expect, it } from 'vitest'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import type { Input } from '../replica/input.js'
import { memberDatabase } from './member-database.js'
import { MemberStorage } from './member-storage.js'
import { SnapshotIntake } from './snapshot-intake.js'
import { encodeSnapshotRequest } from './snapshot-request.js'
import { SnapshotSender } from './snapshot-sender.js'

const clock = systemClock()
const open = (directory: string) => MemberStorage.open({ directory, database: memberDatabase })

it('a leader sends nothing from a damaged table, which LevelDB would read without an error', async () => {
  await using folder = await tempFolder()
  const before = await open(folder.path)
  await before.stores.current.level.put(Buffer.from('title'), Buffer.from('FAUST'))
  await before.close()
  const storage = await open(folder.path)
  const store = storage.stores.current
  for (const name of await readdir(folder.path, { recursive: true })) {
    if (!name.endsWith('.ldb')) continue
    const text = await readFile(join(folder.path, name), 'latin1')
    await writeFile(join(folder.path, name), text.replace('FAUST', 'FEAST'), {
      encoding: 'latin1',
      flag: 'r+',
    })
  }
  const sender = new SnapshotSender({
    store: () => store,
    leads: () => 1,
    clock,
    newId: () => 'id',
  })
  const frames = sender.send(encodeSnapshotRequest({ epoch: 1, entriesBefore: 0 }))
  await expect(frames.next()).rejects.toMatchObject({ code: 'GOETHE_CORRUPT' })
  expect(store.damage?.message).toContain('.ldb')
  await sender.close()
  await storage.close()
})

it('the snapshot of a new leader ends the transfer from the old one', async () => {
  await using folder = await tempFolder()
  const storage = await open(folder.path)
  const asked: string[] = []
  const inputs: Input[] = []
  const intake = new SnapshotIntake({
    stores: storage.stores,
    journal: storage.journal,
    clock,
    snapshots: {
      async *fetch(from, epoch, signal) {
        asked.push(from)
        if (from === 'old') await once(signal, 'abort')
        yield { type: 'end', applied: { lsn: 9, epoch }, entries: 0 }
      },
    },
    check: () => Promise.resolve(),
    input: (input) => inputs.push(input),
    onReplace: () => Promise.resolve(),
    onReplaced: () => undefined,
  })
  void intake.fetch('old', 1)
  await expect.poll(() => asked).toEqual(['old'])
  await intake.fetch('new', 2)
  expect(inputs).toEqual([{ type: 'snapshot-fetched', lsn: 9, epoch: 2 }])
  await storage.close()
})
