/** The store under the limits and traits of operating systems. */
import fs from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { ClassicLevel } from 'classic-level'
import { afterEach, expect, it, vi } from 'vitest'
import { tempFolder } from '../../core/tests-support/temp-folder.js'
import { segmentsIn, synced, tiny } from '../tests-support/stored-files.js'
import { SegmentLevel } from './index.js'
import { Segment } from './segments/segment.js'

const failure = (code: string) => Object.assign(new Error(code), { code, syscall: 'open' })
const large = 'x'.repeat(9000)

afterEach(() => {
  vi.restoreAllMocks()
  syncBuiltinESMExports()
})

it.runIf(fs.existsSync('/dev/fd'))('keeps a bounded number of segments open', async () => {
  await using folder = await tempFolder()
  const before = fs.readdirSync('/dev/fd').length
  await using level = new SegmentLevel(folder.path, tiny)
  for (let at = 0; at < 130; at++) await level.put(`key ${at}`, large)
  expect(await level.getMany(await level.keys().all())).toHaveLength(130)
  // The store also keeps its tables open, within a limit of their own.
  const tables = () => fs.readdirSync(folder.path).filter((name) => name.endsWith('.ldb')).length
  await expect.poll(() => fs.readdirSync('/dev/fd').length - before - tables()).toBeLessThan(90)
})

it('reads a segment that could not be opened a moment ago', async () => {
  await using folder = await tempFolder()
  await using level = new SegmentLevel(folder.path, tiny)
  for (const key of ['a', 'b']) await level.put(key, large)
  await level.close()
  await level.open()
  // This opens the table, so that the next file is the segment.
  await level.has('a')
  vi.spyOn(fs, 'open').mockImplementationOnce((_path, _flags, ...[done]: any[]) =>
    done(failure('EMFILE')),
  )
  syncBuiltinESMExports()
  await expect(level.get('a')).rejects.toMatchObject({ code: 'EMFILE' })
  expect(await level.get('a')).toBe(large)
  expect(level.damage).toBeUndefined()
})

it('works where directories cannot be synced and a scanner holds files, as on Windows', async () => {
  await using folder = await tempFolder()
  await using level = new SegmentLevel(folder.path, { ...tiny, isLocked: true })
  await level.open()
  vi.spyOn(process, 'platform', 'get').mockReturnValue('win32')
  const { open } = fs.promises
  vi.spyOn(fs.promises, 'open').mockImplementation((path, flags) =>
    fs.statSync(path).isDirectory() ? Promise.reject(failure('EPERM')) : open(path, flags),
  )
  vi.spyOn(fs.promises, 'rename').mockRejectedValueOnce(failure('EPERM'))
  syncBuiltinESMExports()
  for (const key of ['a', 'b']) await level.put(key, large, synced)
  await level.del('a')
  expect(await level.erase()).toBe(true)
  await level.close()
  await level.open()
  expect(await level.keys().all()).toEqual(['b'])
})

it('takes a table that the disk cannot read for damage', async () => {
  await using folder = await tempFolder()
  const level = new SegmentLevel(folder.path)
  await level.put('play', 'Faust')
  await level.close()
  const table = fs.readdirSync(folder.path).find((name) => name.endsWith('.ldb'))!
  const { ino } = fs.statSync(`${folder.path}/${table}`)
  const { read } = fs
  vi.spyOn(fs, 'read').mockImplementation((file, ...rest: any[]) =>
    fs.fstatSync(file).ino === ino
      ? rest.at(-1)(failure('EIO'))
      : Reflect.apply(read, fs, [file, ...rest]),
  )
  syncBuiltinESMExports()
  await expect(level.open()).rejects.toMatchObject({ cause: { code: 'GOETHE_CORRUPT' } })
})

it('lets the caller use its buffers again', async () => {
  await using folder = await tempFolder()
  await using level = new SegmentLevel<Buffer, Buffer>(folder.path, {
    keyEncoding: 'buffer',
    valueEncoding: 'buffer',
  })
  const bytes = Buffer.from('a')
  await level.put(bytes, bytes)
  await level.batch().put(bytes.fill('b'), bytes).put(bytes.fill('c'), bytes).write()
  bytes.fill('d')
  expect((await level.iterator().all()).join()).toBe('a,a,b,b,c,c')
})

it('closes with readers that began just before LevelDB reported damage', async () => {
  await using folder = await tempFolder()
  await using level = new SegmentLevel(folder.path)
  await level.put('play', 'Faust')
  vi.spyOn(ClassicLevel.prototype, 'batch').mockImplementationOnce(() => {
    throw failure('LEVEL_CORRUPTION')
  })
  level.snapshot()
  const iterator = level.iterator()
  iterator.seek('play')
  await new Promise((resolve) => setImmediate(resolve))
  await expect(iterator.next()).rejects.toMatchObject({ code: 'GOETHE_WRITE_FAILED' })
  await level.close()
  await level.open()
  expect(await level.get('play')).toBe('Faust')
})

it('closes with readers that began after LevelDB reported damage', async () => {
  await using folder = await tempFolder()
  await using level = new SegmentLevel(folder.path)
  await level.put('play', 'Faust')
  vi.spyOn(ClassicLevel.prototype, 'batch').mockImplementationOnce(() => {
    throw failure('LEVEL_CORRUPTION')
  })
  const failed = { code: 'GOETHE_WRITE_FAILED' }
  await expect(level.has('play')).rejects.toMatchObject(failed)
  await expect(level.keys().next()).rejects.toMatchObject(failed)
  await expect(level.values({ snapshot: level.snapshot() }).next()).rejects.toMatchObject(failed)
  await level.close()
  await level.open()
  expect(await level.get('play')).toBe('Faust')
})

it.for(['verify', 'erase'])(
  'replaces a segment in which %s meets an unreadable sector',
  async (call) => {
    await using folder = await tempFolder()
    await using level = new SegmentLevel(folder.path, tiny)
    await level.put('small', 'secret')
    for (const key of ['a', 'b']) await level.put(key, large)
    const [file] = segmentsIn(folder.path)
    const { read } = Segment.prototype
    vi.spyOn(Segment.prototype, 'read').mockImplementation(function (this: Segment, at, length) {
      return this.path === file && at === 0
        ? Promise.reject(failure('EIO'))
        : read.call(this, at, length)
    })
    const found = await (call === 'verify'
      ? level.verifyFiles().next()
      : level.erase().catch((error: unknown) => error))
    expect(found).toMatchObject(call === 'verify' ? { value: { file } } : { code: 'EIO' })
    await level.freeSpace()
    expect(await level.erase()).toBe(true)
    expect(segmentsIn(folder.path)).not.toContain(file)
    expect(await level.get('a')).toBe(large)
  },
)

it('near the reserve, keeps freeing the copies of small values before their segment is full', async () => {
  await using folder = await tempFolder()
  await using level = new SegmentLevel(folder.path, { ...tiny, reserveBytes: Infinity })
  // The opening itself frees space once.
  for (let round = 0; round < 2; round++) {
    await level.batch(
      'abcdefgh'.split('').map((key) => ({ type: 'put', key, value: key.repeat(90) })),
    )
    await expect.poll(() => level.space!.bytes).toBe(0)
  }
})
