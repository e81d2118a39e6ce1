import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { SegmentLevel } from '@goethe/store'
import { MemoryLevel } from 'memory-level'
import { describe, expect, it, vi } from 'vitest'
import { runsAll } from '../../../core/tests-support/all-tests.js'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { ForgetfulDisk, faults } from '../../../store/tests-support/forgetful-disk.js'
import { Random } from '../../../core/tests-support/random.js'
import { assertForSeeds, randomTimeout } from '../../../core/tests-support/seeds.js'
import { allEntries, openJournal, randomEntries } from '../../tests-support/journals.js'
import { MemoryDisk } from '../../tests-support/memory-disk.js'
import type { JournalPosition } from '../replica/position.js'
import type { StoredEntry } from './stored-entry.js'

const segmented = (path: string) => new SegmentLevel(path, { segmentBytes: 16 * 1024 })

function entry(lsn: number, epoch = 1, text = `entry ${lsn}`): StoredEntry {
  return { lsn, epoch, operations: new TextEncoder().encode(text) }
}

describe('Journal', () => {
  it('holds appended entries, also after it is reopened', async () => {
    const disk = new MemoryDisk()
    const journal = await openJournal(disk)
    await journal.append([entry(1), entry(2), entry(3, 4)])
    const expected = [entry(1), entry(2), entry(3, 4)]
    expect(plain(await allEntries(journal))).toEqual(plain(expected))
    await journal.close()
    const again = await openJournal(disk)
    expect(plain(await allEntries(again))).toEqual(plain(expected))
    expect(again.last).toEqual({ lsn: 3, epoch: 4 })
    expect(again.epochs.ends).toEqual([
      { lsn: 2, epoch: 1 },
      { lsn: 3, epoch: 4 },
    ])
  })

  it('uses one sync for all appends of a turn of the event loop', async () => {
    const sync = vi.fn<() => Promise<void>>()
    const journal = await openJournal(new MemoryDisk(), Object.assign(new MemoryLevel(), { sync }))
    sync.mockClear()
    await Promise.all(Array.from({ length: 100 }, (_, at) => journal.append([entry(at + 1)])))
    expect(sync).toHaveBeenCalledOnce()
  })

  it('refuses entries that do not follow the last one', async () => {
    const journal = await openJournal(new MemoryDisk())
    await journal.append([entry(1, 3)])
    expect(() => journal.append([entry(3, 3)])).toThrow('entries are dense')
    expect(() => journal.append([entry(2, 2)])).toThrow('epochs never go down')
  })

  it('accepts other entries after a truncation', async () => {
    const disk = new MemoryDisk()
    const journal = await openJournal(disk)
    await journal.append([entry(1), entry(2), entry(3, 2), entry(4, 2)])
    await journal.truncate(2)
    expect(journal.last).toEqual({ lsn: 2, epoch: 1 })
    await journal.append([entry(3, 5, 'another')])
    const expected = [entry(1), entry(2), entry(3, 5, 'another')]
    expect(plain(await allEntries(journal))).toEqual(plain(expected))
    await journal.close()
    expect(plain(await allEntries(await openJournal(disk)))).toEqual(plain(expected))
  })

  it('keeps the facts of the replica and the id of the store', async () => {
    const disk = new MemoryDisk()
    const journal = await openJournal(disk)
    const facts = { clusterId: 'c', seenEpoch: 7, attempt: { epoch: 8, token: '41' } }
    await journal.writeFacts(facts)
    const { storeId } = journal.meta
    disk.crash(new Random(1))
    const { meta } = await openJournal(disk)
    expect(meta).toMatchObject({ storeId, facts })
  })

  it('makes the facts of a killed process durable before it reports them', async () => {
    const disk = new MemoryDisk()
    const journal = await openJournal(disk)
    disk.fault = (call, name) => {
      if (call === 'sync' && name === '.') throw new Error('killed')
    }
    await expect(journal.writeFacts({ seenEpoch: 7 })).rejects.toThrow('killed')
    disk.fault = undefined
    expect((await openJournal(disk)).meta.facts).toEqual({ seenEpoch: 7 })
    disk.crash({ int: (from) => from, chance: () => false })
    expect((await openJournal(disk)).meta.facts).toEqual({ seenEpoch: 7 })
  })

  it('accepts no writes after a failed sync', async () => {
    await using folder = await tempFolder()
    using disk = new ForgetfulDisk(folder.path)
    await using database = segmented(folder.path)
    const journal = await openJournal(new MemoryDisk(), database)
    disk.fail('sync')
    const failed = { code: 'GOETHE_WRITE_FAILED', message: expect.stringContaining('EIO') }
    await expect(journal.append([entry(1)])).rejects.toMatchObject(failed)
    await expect(journal.append([entry(2)])).rejects.toMatchObject(failed)
    expect(journal.last).toEqual({ lsn: 0, epoch: 0 })
  })

  it('reports up to which entry it is trimmed', async () => {
    const journal = await openJournal(new MemoryDisk())
    for (let lsn = 1; lsn <= 100; lsn++) await journal.append([entry(lsn)])
    await journal.trim(80)
    const { base } = journal.epochs
    expect(base.lsn).toBe(79)
    expect(await journal.read(base.lsn, 1000)).toBeUndefined()
    expect((await journal.read(base.lsn + 1, 1000))![0]).toMatchObject({ lsn: base.lsn + 1 })
  })

  it('knows the sizes of its entries, also after it is reopened', async () => {
    const disk = new MemoryDisk()
    const journal = await openJournal(disk)
    const mebibyte = 2 ** 20
    const large = (lsn: number, bytes: number) => ({
      ...entry(lsn),
      operations: new Uint8Array(bytes),
    })
    await journal.append([large(1, mebibyte), large(2, 10), large(3, mebibyte), large(4, 20)])
    const sizes = [
      { lsn: 1, bytes: mebibyte },
      { lsn: 2, bytes: 10 },
      { lsn: 3, bytes: mebibyte },
      { lsn: 4, bytes: 20 },
    ]
    expect(journal.sizes).toEqual(sizes)
    await journal.close()
    const again = await openJournal(disk)
    expect(again.sizes).toEqual(sizes)
    await again.truncate(3)
    expect(again.sizes).toEqual(sizes.slice(0, 3))
    await again.reset({ lsn: 100, epoch: 2 })
    expect(again.sizes).toEqual([])
  })

  it('reads no more bytes than it is asked for', async () => {
    const disk = new MemoryDisk()
    const journal = await openJournal(disk)
    const entryBytes = 100_000
    const large = (lsn: number) => entry(lsn, 1, 'x'.repeat(entryBytes))
    await journal.append([large(1), large(2), large(3)])
    for (let lsn = 4; lsn <= 9; lsn++) await journal.append([large(lsn)])
    const found: number[][] = []
    for (let lsn = 1; lsn <= 9;) {
      const entries = await journal.read(lsn, 2.5 * entryBytes)
      found.push(entries!.map((each) => each.lsn))
      lsn = entries!.at(-1)!.lsn + 1
    }
    expect(found).toEqual([[1, 2], [3, 4], [5, 6], [7, 8], [9]])
  })

  it('finishes a read during which it is trimmed', async () => {
    const journal = await openJournal(new MemoryDisk())
    for (let lsn = 1; lsn <= 100; lsn++) await journal.append([entry(lsn)])
    const reading = journal.read(1, 1e6)
    await journal.trim(80)
    expect((await reading)![0]).toMatchObject({ lsn: 1 })
  })

  it('rejects reads with GOETHE_CLOSED after close', async () => {
    const journal = await openJournal(new MemoryDisk())
    await journal.close()
    await expect(journal.read(1, 1)).rejects.toMatchObject({ code: 'GOETHE_CLOSED' })
  })
})

interface Model {
  /** The position before the first entry that the journal must still have. */
  base: JournalPosition
  entries: StoredEntry[]
}

const lastOf = ({ base, entries }: Model): JournalPosition => {
  const last = entries.at(-1)
  return last === undefined ? base : { lsn: last.lsn, epoch: last.epoch }
}

describe('a journal after random operations', () => {
  // In parts, so that only a hang meets the timeout.
  it.for(Array.from({ length: runsAll ? 20 : 5 }, (_, at) => at + 1))(
    'keeps all acknowledged entries when the disk fails at any call, part %d',
    { timeout: randomTimeout },
    () =>
      assertForSeeds(2, async (random) => {
        await using folder = await tempFolder()
        using files = new ForgetfulDisk(folder.path)
        const disk = new MemoryDisk()
        let database = segmented(folder.path)
        let journal = await openJournal(disk, database)
        let model: Model = { base: { lsn: 0, epoch: 0 }, entries: [] }
        // A loss of power may undo a trim, so the journal may also have entries before `base`.
        let all: Model = model
        for (let step = 0; step < 60; step++) {
          const [next, act] = randomStep(random, model, journal)
          if (random.chance(0.75)) {
            await act()
            model = next[next.length - 1]!
          } else {
            files.fail(random.pick(faults), random.int(0, 3))
            const isAcknowledged = await failAfter(disk, random.int(0, 5), act)
            if (isAcknowledged) next.splice(0, next.length - 1)
            files.fail('end')
            await database.close().catch(() => {})
            files.fail()
            disk.fault = undefined
            if (random.chance(0.7)) {
              files.losePower(random)
              disk.crash(random)
            }
            journal = await openJournal(disk, (database = segmented(folder.path)))
            const last = journal.last
            const found = next.filter(
              (candidate) => JSON.stringify(lastOf(candidate)) === JSON.stringify(last),
            )
            expect(found.map(lastOf)).toContainEqual(last)
            // After a truncation or a reset, the last position may be the same as before it.
            const held = await allEntries(journal)
            model =
              found.find((candidate) => holds(held, candidate)) ?? expect.fail('entries differ')
          }
          if (random.chance(0.1)) {
            await journal.close()
            journal = await openJournal(disk)
          }
          all = merge(all, model)
          expect(journal.last).toEqual(lastOf(model))
          expect(journal.epochs.base.lsn).toBeLessThanOrEqual(model.base.lsn)
          const held = await allEntries(journal, random.int(1, 3000))
          expect(holds(held, model)).toBe(true)
          expect(plain(held)).toEqual(plain(all.entries.slice(-held.length || Infinity)))
        }
        await journal.close()
        await database.close()
      }),
  )
})

describe('a damaged journal', () => {
  const corrupt = (text: string) => ({
    code: 'GOETHE_CORRUPT',
    message: expect.stringContaining(text),
  })

  it('rejects the read of a damaged entry, and does not open', async () => {
    await using folder = await tempFolder()
    await using database = segmented(folder.path)
    const disk = new MemoryDisk()
    const journal = await openJournal(disk, database)
    await journal.append([entry(1, 1, 'Faust')])
    const path = join(folder.path, 'segments', '0000000001.segment')
    const bytes = await readFile(path)
    const at = bytes.indexOf('Faust')
    await writeFile(path, bytes.fill('f', at, at + 1))
    const named = corrupt(`${path} is damaged at offset ${at}`)
    await expect(journal.read(1, 100)).rejects.toMatchObject(named)
    await expect(openJournal(disk, database)).rejects.toMatchObject(named)
  })

  it('does not open if any of its keys is missing, or its database is an older copy', async () => {
    const [disk, database] = [new MemoryDisk(), new MemoryLevel()]
    const journal = await openJournal(disk, database)
    await journal.append([entry(1), entry(2)])
    const older = await database.iterator().all()
    await journal.append([entry(3)])
    await journal.close()
    for (const [key, value] of await database.iterator().all()) {
      await database.del(key)
      await expect(openJournal(disk)).rejects.toMatchObject(corrupt('missing'))
      await database.put(key, value)
    }
    await database.batch(older.map(([key, value]) => ({ type: 'put', key, value })))
    await expect(openJournal(disk)).rejects.toMatchObject(corrupt('were durable'))
  })
})

/**
 * Chooses a random operation. Returns the states that a crash during it may leave, and the
 * operation. The last state is the one after its success.
 */
function randomStep(
  random: Random,
  model: Model,
  journal: Awaited<ReturnType<typeof openJournal>>,
): [Model[], () => Promise<unknown>] {
  const { base, entries } = model
  const last = lastOf(model)
  switch (random.int(0, 9)) {
    case 0: {
      const lsn = random.int(base.lsn, last.lsn)
      const cut = { base, entries: entries.filter((one) => one.lsn <= lsn) }
      return [[model, cut], () => journal.truncate(lsn)]
    }
    case 1: {
      const lsn = random.int(base.lsn, last.lsn)
      const kept = entries.filter((one) => one.lsn > lsn)
      const before = entries.find((one) => one.lsn === lsn) ?? base
      const trimmed = { base: { lsn: before.lsn, epoch: before.epoch }, entries: kept }
      return [[trimmed], () => journal.trim(lsn + 1)]
    }
    case 2: {
      if (!random.chance(0.2)) return [[model], () => journal.writeFacts({ seenEpoch: 1 })]
      // A snapshot may end before the journal does, if no other member has the journal's last
      // entries.
      const lsn = random.chance(0.5) ? last.lsn + random.int(1, 50) : random.int(base.lsn, last.lsn)
      const place = { lsn, epoch: last.epoch + 1 }
      return [[model, { base: place, entries: [] }], () => journal.reset(place)]
    }
    default: {
      const batches: StoredEntry[][] = []
      let end = last
      for (let count = random.int(1, 5); count > 0; count--) {
        const batch = randomEntries(random, end, random.int(1, 4))
        end = batch.at(-1)!
        batches.push(batch)
      }
      const added = batches.flat()
      const states = Array.from({ length: added.length + 1 }, (_, count) => ({
        base,
        entries: [...entries, ...added.slice(0, count)],
      }))
      return [states, () => Promise.all(batches.map((batch) => journal.append(batch)))]
    }
  }
}

/** Runs `act` with a disk that fails after the given number of calls. True if it succeeds. */
async function failAfter(
  disk: MemoryDisk,
  calls: number,
  act: () => Promise<unknown>,
): Promise<boolean> {
  let left = calls
  disk.fault = () => {
    if (left-- <= 0) throw new Error('the power is gone')
  }
  return act().then(
    () => true,
    () => false,
  )
}

function holds(held: readonly StoredEntry[], { base, entries }: Model): boolean {
  const wanted = held.filter(({ lsn }) => lsn > base.lsn)
  return JSON.stringify(plain(wanted)) === JSON.stringify(plain(entries))
}

/**
 * Returns the model with the trimmed entries, to compare them with those that the journal still
 * has.
 */
function merge(all: Model, model: Model): Model {
  const { base } = model
  const before = all.entries.filter(({ lsn }) => lsn <= base.lsn)
  const joined = lastOf({ base: all.base, entries: before }).lsn === base.lsn
  return joined ? { base: all.base, entries: [...before, ...model.entries] } : model
}

function plain(entries: readonly StoredEntry[]): unknown[] {
  return entries.map(({ lsn, epoch, operations }) => [
    lsn,
    epoch,
    Buffer.from(operations).toString('hex'),
  ])
}
