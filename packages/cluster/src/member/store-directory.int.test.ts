import { mkdtemp, readdir, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { ClassicLevel } from 'classic-level'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import type { SnapshotChunk } from '../snapshot-source.js'
import { StoreDirectory } from './store-directory.js'

let directory: string

beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'goethe-store-'))
})

afterEach(() => rm(directory, { recursive: true, force: true }))

const open = (): Promise<StoreDirectory> =>
  StoreDirectory.open({
    directory,
    database: (path) => new ClassicLevel(path, { keyEncoding: 'view', valueEncoding: 'view' }),
  })

const applied = { lsn: 9, epoch: 2 }

async function* snapshot(): AsyncGenerator<SnapshotChunk> {
  yield { type: 'entries', entries: [[Uint8Array.of(1), Uint8Array.of(2)]] }
  yield await Promise.resolve({ type: 'end', applied, entries: 1 })
}

describe('a directory with a store', () => {
  it('remembers that a snapshot has replaced the store, until the journal has followed', async () => {
    const stores = await open()
    expect(stores.isReplaced).toBe(false)
    await stores.receive(snapshot())
    await stores.replace()
    expect(stores.isReplaced).toBe(true)
    await stores.close()

    const again = await open()
    expect(again.isReplaced).toBe(true)
    expect(again.current.applied).toEqual(applied)
    await again.settle()
    await again.close()

    const settled = await open()
    expect(settled.isReplaced).toBe(false)
    expect(settled.current.applied).toEqual(applied)
    await settled.close()
    expect(await readdir(directory)).toEqual(['goethe.lock', 'goethe.pid', 'store'])
  })

  it('ignores a snapshot that has not replaced the store', async () => {
    const stores = await open()
    await stores.receive(snapshot())
    await stores.close()
    const again = await open()
    expect(again.isReplaced).toBe(false)
    expect(again.current.applied.lsn).toBe(0)
    await again.close()
    expect(await readdir(directory)).toEqual(['goethe.lock', 'goethe.pid', 'store'])
  })
})
