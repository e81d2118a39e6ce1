import { existsSync } from 'node:fs'
import { cp, mkdir, readdir, rename, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { logDatabase } from '@goethe/store'
import { describe, expect, it } from 'vitest'
import { tempFolder } from '../../../../core/tests-support/temp-folder.js'
import { ForgetfulDisk } from '../../../../store/tests-support/forgetful-disk.js'
import { isStoreDamage } from '../../damage.js'
import { encodeOperations } from '../../operation-codec.js'
import { MemberStorage } from '../member-storage.js'
import { DamagedFiles } from './damaged-files.js'
import { adoptCopy } from './healed-copy.js'

const database = (path: string) =>
  logDatabase(path, { prefix: '!store!', isLocked: true, segmentBytes: 5000 })
const open = (directory: string) => MemberStorage.open({ directory, database })
const pairOf = (lsn: number) => [Buffer.from(`!events!${lsn}`), Buffer.alloc(3000, lsn)] as const

/** A member that has acknowledged five entries, and applied three. */
async function filled(directory: string): Promise<MemberStorage> {
  const storage = await open(directory)
  await storage.journal.writeFacts({ clusterId: 'ours', seenEpoch: 1 })
  for (let lsn = 1; lsn <= 5; lsn++) {
    const [key, value] = pairOf(lsn)
    const entries = [{ lsn, epoch: 1, operations: encodeOperations([{ type: 'put', key, value }]) }]
    await storage.journal.append(entries)
    if (lsn <= 3) await storage.stores.current.apply(entries)
  }
  return storage
}

/** Another member's store after the first entry. */
const snapshot = (epoch = 1) =>
  Readable.from([
    { type: 'entries', entries: [pairOf(1)] },
    { type: 'end', applied: { lsn: 1, epoch }, entries: 1 },
  ])

async function expectWhole(storage: MemberStorage): Promise<void> {
  expect(storage.journal.meta.facts).toEqual({ clusterId: 'ours', seenEpoch: 1 })
  expect(await storage.journal.read(4, 1e6)).toHaveLength(2)
  expect(await storage.stores.current.level.iterator().all()).toEqual([1, 2, 3].map(pairOf))
  await storage.close()
}

describe('a copy from another member', () => {
  it.for([0, 1, 2])(
    'loses no entry if the power fails %i renames before the end',
    async (undone) => {
      await using folder = await tempFolder()
      const at = (name: string): string => join(folder.path, name)
      const storage = await filled(folder.path)
      await storage.stores.receive(snapshot(), { folder: 'healed' })
      await adoptCopy(storage)
      await storage.close()
      if (undone >= 1) await rename(at('store'), at('incoming'))
      if (undone >= 2) await rename(at('outgoing'), at('store'))
      await expectWhole(await open(folder.path))
      expect(await readdir(folder.path)).toEqual(['goethe.lock', 'goethe.pid', 'journal', 'store'])
    },
  )

  it('is refused if it has another history', async () => {
    await using folder = await tempFolder()
    const storage = await filled(folder.path)
    await storage.stores.receive(snapshot(2), { folder: 'healed' })
    await expect(adoptCopy(storage)).rejects.toThrow('not in the journal here')
    await expectWhole(storage)
  })

  it('is refused and removed if the database has lost it without an error', async () => {
    await using folder = await tempFolder()
    let opened = 0
    const storage = await MemberStorage.open({
      directory: folder.path,
      database: (path) => database(join(path, `${opened++}`)),
    })
    await expect(storage.stores.receive(snapshot())).rejects.toThrow('it has 0 of 1 keys')
    expect(existsSync(join(folder.path, 'incoming'))).toBe(false)
    await storage.close()
  })
})

describe('a directory with a missing part', () => {
  it.for(['stop', 'crash'])('opens whole after a %s, or reports damage', async (end) => {
    await using folder = await tempFolder()
    const whole = join(folder.path, 'whole')
    {
      using disk = new ForgetfulDisk(folder.path)
      const storage = await filled(whole)
      if (end === 'crash') disk.fail('end')
      await storage.close().catch(() => undefined)
    }
    for (const [at, part] of (await readdir(whole, { recursive: true })).entries()) {
      const copy = join(folder.path, `${at}`)
      await cp(whole, copy, { recursive: true })
      await rm(join(copy, part), { recursive: true })
      const storage = await open(copy).catch((error: Error) => {
        expect(isStoreDamage(error), `${part}: ${error.message}`).toBe(true)
      })
      if (storage === undefined) continue
      expect([part, storage.journal.last.lsn]).toEqual([part, 5])
      await (storage.stores.current.damage === undefined ? expectWhole(storage) : storage.close())
    }
  })

  it('does not take a missing store for the snapshot that has replaced it', async () => {
    await using folder = await tempFolder()
    await (await filled(folder.path)).close()
    await rename(join(folder.path, 'store'), join(folder.path, 'outgoing'))
    await expect(open(folder.path)).rejects.toMatchObject({ code: 'GOETHE_CORRUPT' })
    expect(existsSync(join(folder.path, 'outgoing'))).toBe(true)
  })
})

it('damaged files stay together after a crash, until the new store has all that they had', async () => {
  await using folder = await tempFolder()
  await (await filled(folder.path)).close()
  await mkdir(join(folder.path, 'damaged.new'))
  await rename(join(folder.path, 'store'), join(folder.path, 'damaged.new', 'store'))
  const damaged = (await DamagedFiles.find(folder.path))!
  const replaced = { caughtUp: true, clusterId: 'ours' }
  const recovery = { member: 'b', storeId: 'b/1', epoch: 2, lsn: 1 }
  for (const doubt of [{ caughtUp: false }, { clusterId: 'other' }, { recovery }]) {
    await damaged.removeIfReplaced({ ...replaced, ...doubt })
    expect(await readdir(damaged.path)).toEqual(['journal', 'store'])
  }
  await damaged.removeIfReplaced(replaced)
  expect(existsSync(damaged.path)).toBe(false)
  expect(damaged.describe(replaced)).toBeUndefined()
})
