import {
  type BigIntStats,
  cpSync,
  existsSync,
  mkdirSync,
  promises,
  readdirSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { join } from 'node:path'
import { systemClock } from '@goethe/core'
import { expect, it, onTestFinished, vi } from 'vitest'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { seal } from '../format/link.js'
import { Bucket } from './bucket.js'
import { FileObjects } from './file-objects.js'

const unavailable = { code: 'GOETHE_UNAVAILABLE' }

it('a writer takes another directory for its bucket only if that is current or empty', async () => {
  await using folder = await tempFolder()
  const at = (name: string) => join(folder.path, name)
  const swapIn = (name: string) => {
    renameSync(at('bucket'), at(`before-${name}`))
    renameSync(at(name), at('bucket'))
  }
  const objects = new FileObjects('file:///bucket', at('bucket'))
  await objects.create('chain/1', Buffer.from('Faust'))
  cpSync(at('bucket'), at('older'), { recursive: true })
  await objects.create('chain/2', Buffer.from('Egmont'))
  cpSync(at('bucket'), at('current'), { recursive: true })

  swapIn('older')
  await expect(objects.create('chain/3', Buffer.from('Tasso'))).rejects.toMatchObject(unavailable)
  await expect(objects.delete('chain/1')).rejects.toMatchObject(unavailable)
  expect(readdirSync(at('bucket/chain'))).toEqual(['1'])

  swapIn('current')
  expect(await objects.create('chain/3', Buffer.from('Tasso'))).toBe(true)

  mkdirSync(at('empty/chain'), { recursive: true })
  swapIn('empty')
  expect(await objects.create('chain/4', Buffer.from('Stella'))).toBe(true)
})

it('a reader does not take an older copy for its bucket', async () => {
  await using folder = await tempFolder()
  const at = (name: string) => join(folder.path, name)
  const [writer, reader] = [1, 2].map(() => new FileObjects('file:///bucket', at('bucket')))
  await writer!.create('chain/1', Buffer.from('Faust'))
  cpSync(at('bucket'), at('older'), { recursive: true })
  await writer!.create('chain/2', Buffer.from('Egmont'))
  await reader!.get('chain/2')
  renameSync(at('bucket'), at('away'))
  renameSync(at('older'), at('bucket'))
  await expect(reader!.get('chain/3')).rejects.toMatchObject(unavailable)
})

it.each([
  ['a stray entry', 'writer', { 1: linkOf(1), '@eaDir': 'x' }, false],
  ['a part of the last link', 'writer', { 2: linkOf(2).subarray(0, 80) }, false],
  ['later links of another log', 'writer', { 3: linkOf(3, 'other') }, false],
  ['later links of another log', 'reader', { 3: linkOf(3, 'other') }, false],
  ['later links of the same chain', 'writer', { 3: linkOf(3) }, false],
  ['later links of the same chain', 'reader', { 3: linkOf(3) }, true],
  ['the last link', 'writer', { 2: linkOf(2) }, true],
  ['only a stray entry', 'writer', { '@eaDir': 'x' }, true],
] as const)(
  'only a proof admits another directory: %s for a %s',
  async (_what, role, files, isAccepted) => {
    await using folder = await tempFolder()
    const root = join(folder.path, 'bucket')
    const both = {
      writer: new FileObjects('file:///bucket', root),
      reader: new FileObjects('file:///bucket', root),
    }
    await both.writer.create('chain/2', linkOf(2))
    await both.reader.get('chain/2')
    const objects = both[role]
    const onReplaced = (objects.onReplaced = vi.fn<() => void>())
    renameSync(root, `${root}-away`)
    mkdirSync(join(root, 'chain'), { recursive: true })
    for (const [name, bytes] of Object.entries(files))
      writeFileSync(join(root, 'chain', name), bytes as string | Buffer)
    const outcome = await objects.get('chain/4').catch((error: unknown) => error)
    expect(outcome).toEqual(isAccepted ? undefined : expect.objectContaining(unavailable))
    expect(onReplaced).toHaveBeenCalledTimes(Number(isAccepted))
  },
)

it.each([1, 2, 3, 4, 5, 6, 7])(
  'a switch to a copy behind look %d of an upload leaves no hole',
  async (look) => {
    await using folder = await tempFolder()
    const root = join(folder.path, 'bucket')
    const objects = new FileObjects('file:///bucket', root)
    await objects.create('chain/1', linkOf(1))
    cpSync(root, `${root}-copy`, { recursive: true })
    let looks = 0
    afterStat(() => {
      if (++looks !== look) return
      rmSync(root, { recursive: true })
      renameSync(`${root}-copy`, root)
    })
    const bucket = new Bucket(objects, systemClock())
    vi.spyOn(bucket, 'pause').mockResolvedValue()
    const upload = (number: number) => bucket.create(`chain/${number}`, linkOf(number))
    expect(await upload(2)).toBe(true)
    const isConfirmed = await upload(3).catch(() => false)
    expect(isConfirmed).toBe(existsSync(join(root, 'chain/2')))
  },
)

it('uploads succeed on a system that gives the ctime as the time of birth', async () => {
  await using folder = await tempFolder()
  const objects = new FileObjects('file:///bucket', join(folder.path, 'bucket'))
  let time = 0n
  afterStat((found) => (found.birthtimeNs = found.ctimeNs = time++))
  for (const number of [1, 2, 3])
    expect(await objects.create(`chain/${number}`, linkOf(number))).toBe(true)
})

function linkOf(number: number, chain = 'own'): Buffer {
  return seal({ number, kind: 'data', chain }, Buffer.from('Faust')).bytes
}

function afterStat(listener: (found: BigIntStats) => unknown): void {
  const { stat } = promises
  const spy = vi.spyOn(promises, 'stat').mockImplementation(async (path, options) => {
    const found = await stat(path, options)
    listener(found as BigIntStats)
    return found
  })
  syncBuiltinESMExports()
  onTestFinished(() => {
    spy.mockRestore()
    syncBuiltinESMExports()
  })
}
