import { readdir } from 'node:fs/promises'
import { Readable } from 'node:stream'
import { logDatabase } from '@goethe/store'
import { ClassicLevel } from 'classic-level'
import { expect, it } from 'vitest'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { likeWindows } from '../../tests-support/like-windows.js'
import { DamagedFiles } from './healing/damaged-files.js'
import { MemberStorage } from './member-storage.js'

const databases = {
  SegmentLevel: (path: string) => logDatabase(path, { prefix: '!store!', isLocked: true }),
  ClassicLevel: (path: string) => new ClassicLevel(path),
}

it.for(Object.entries(databases))(
  'a member on %s writes, takes a snapshot and sets its files aside with the traits of Windows',
  async ([, database]) => {
    await using folder = await tempFolder()
    using windows = likeWindows()
    const options = { directory: folder.path, database }
    const storage = await MemberStorage.open(options)
    const entries = [{ lsn: 1, epoch: 1, operations: new Uint8Array(0) }]
    await storage.journal.append(entries)
    await storage.stores.current.apply(entries, { flush: true })
    const applied = { lsn: 9, epoch: 2 }
    await storage.stores.receive(Readable.from([{ type: 'end', applied, entries: 0 }]))
    await storage.stores.replace()
    await storage.close()

    const again = await MemberStorage.open(options)
    expect(again.journal.last).toEqual(applied)
    await again.close()
    const { path } = await DamagedFiles.setAside(folder.path, 'a test')
    expect(await readdir(path)).toEqual(['.reason', 'journal', 'store'])
    expect(windows.refusedRenames).toBeGreaterThan(0)
  },
)
