import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { blocksOf } from '../../../../../examples/snippets/byte-blocks.js'
import { allEntries, openJournal } from '../../../tests-support/journals.js'
import { MemoryDisk } from '../../../tests-support/memory-disk.js'
import { encodeOperations } from '../../operation-codec.js'
import { journalFileName } from '../earlier-files.js'

type Files = Record<string, Buffer>

const read = (path: string) => readFileSync(new URL(path, import.meta.url), 'utf8')
const corrupt = { code: 'GOETHE_CORRUPT' }
const last = journalFileName(4)

/** Entries 1 and 2 were trimmed, 5 was replaced, and 6 was written after `meta`. */
function released(): Files {
  const files: Record<string, string> = JSON.parse(
    read('../../../tests-support/journal-format-1.json'),
  )
  return Object.fromEntries(
    Object.entries(files).map(([name, text]) => [name, Buffer.from(text, 'base64')]),
  )
}

async function diskWith(files: Files): Promise<MemoryDisk> {
  const disk = new MemoryDisk()
  for (const [name, bytes] of Object.entries(files))
    await (await disk.open(name, true)).write(0, [bytes])
  return disk
}

async function entriesOn(disk: MemoryDisk): Promise<string[]> {
  const entries = await allEntries(await openJournal(disk))
  return entries.map(({ epoch, operations }) => `${Buffer.from(operations).toString()} of ${epoch}`)
}

const all = ['entry 3 of 1', 'entry 4 of 1', 'entry 5 of 2', 'entry 6 of 2']

describe('a journal of format 1', () => {
  it('keeps its entries and facts, also if the first start fails at any call', async () => {
    for (let calls = 0, hasFailed = true; hasFailed; calls++) {
      const disk = await diskWith(released())
      let left = calls
      disk.fault = () => {
        if (left-- <= 0) throw new Error('killed')
      }
      await openJournal(disk).catch(() => undefined)
      hasFailed = left < 0
      disk.fault = undefined
      expect(await entriesOn(disk)).toEqual(all)
      expect((await openJournal(disk)).meta).toMatchObject({ format: 3, facts: { seenEpoch: 2 } })
      expect(await disk.list()).toEqual(['meta'])
    }
  })

  it('loses only what a crash has left unfinished', async () => {
    const files = released()
    const begun = {
      [journalFileName(1)]: Buffer.from('trimmed'),
      [journalFileName(5)]: Buffer.alloc(20),
    }
    expect(await entriesOn(await diskWith({ ...files, ...begun }))).toEqual(all)
    const cut = { [last]: files[last]!.subarray(0, -5) }
    expect(await entriesOn(await diskWith({ ...files, ...cut }))).toEqual(all.slice(0, -1))
  })

  it.for(Object.keys(released()))(
    'does not open if %s is missing, shorter or has a flipped bit',
    async (name) => {
      const { [name]: bytes, ...others } = released()
      const flipped = [...bytes!].map((byte, at) => Buffer.from(bytes!).fill(byte ^ 4, at, at + 1))
      await expect(openJournal(await diskWith(others))).rejects.toMatchObject(corrupt)
      for (const damaged of [bytes!.subarray(0, 60), ...flipped]) {
        await expect(
          openJournal(await diskWith({ ...others, [name]: damaged })),
        ).rejects.toMatchObject(corrupt)
      }
    },
  )

  it('does not open if a file does not continue the one before it', async () => {
    const files = released()
    const disk = await diskWith({
      ...files,
      [journalFileName(2)]: files[journalFileName(2)]!.subarray(0, 48),
    })
    await expect(openJournal(disk)).rejects.toThrow('it begins after entry 4 of epoch 1')
  })

  it('has the bytes that its README and docs/internals/journal.md show', async () => {
    const page = read('README.md') + read('../../../../../docs/internals/journal.md')
    const shown = new Map(blocksOf(page))
    const hex = ['file header', 'entries group', 'restart group'].map((name) => shown.get(name))
    const meta = Buffer.from(/^\w{8} \{"format":1,.*\n/m.exec(page)![0])
    const disk = await diskWith({ meta, [journalFileName(1)]: Buffer.from(hex.join(''), 'hex') })
    expect((await openJournal(disk)).last).toEqual({ lsn: 1, epoch: 1 })
    const operations = encodeOperations([
      { type: 'put', key: Buffer.from('a'), value: Buffer.from('Faust') },
      { type: 'del', key: Buffer.from('b') },
    ])
    expect(Buffer.from(operations).toString('hex')).toBe(shown.get('operations'))
  })
})
