import fs from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { join } from 'node:path'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { PinnedInode } from './pinned-inode.js'
import { WrittenFile, folderTickMs } from './written-file.js'

afterEach(() => {
  vi.restoreAllMocks()
  syncBuiltinESMExports()
})

/** A file in a folder whose time the test sets, with a clock that the test turns. */
async function written(ctimeMs = 1500) {
  const temporary = await tempFolder()
  const folder = join(temporary.path, 'segments')
  const path = join(folder, 'current')
  fs.mkdirSync(folder)
  fs.writeFileSync(path, 'Faust')
  const inode = new PinnedInode(path)
  const times = { ctimeMs, nowMs: 0 }
  const { statSync } = fs
  const stats = vi.spyOn(fs, 'statSync').mockImplementation(((name: string, options: object) => {
    const found = statSync(name, options)
    return name === folder ? Object.assign(found, { ctimeMs: times.ctimeMs }) : found
  }) as typeof statSync)
  syncBuiltinESMExports()
  vi.spyOn(performance, 'now').mockImplementation(() => times.nowMs)
  const file = new WrittenFile(inode, path)
  return {
    file,
    folder,
    path,
    times,
    looksAtFile: () => stats.mock.calls.filter(([name]) => name === path).length,
    settle() {
      expect(file.isAtPath()).toBe(true)
      times.nowMs += folderTickMs + 1
      expect(file.isAtPath()).toBe(true)
    },
    async [Symbol.asyncDispose]() {
      inode.close()
      await temporary[Symbol.asyncDispose]()
    },
  }
}

describe.runIf(process.platform === 'linux')('the file that takes the writes', () => {
  it('needs no look of its own while its folder stays the same', async () => {
    await using one = await written()
    one.settle()
    const looks = one.looksAtFile()
    expect(one.file.isAtPath()).toBe(true)
    expect(one.looksAtFile()).toBe(looks)
  })

  it('is missed, again and again, after a change of its folder', async () => {
    await using one = await written()
    one.settle()
    fs.rmSync(one.path)
    one.times.ctimeMs++
    for (let count = 0; count < 4; count++, one.times.nowMs += folderTickMs + 1)
      expect(one.file.isAtPath()).toBe(false)
  })

  it('is missed if it goes in the same tick as an earlier change', async () => {
    await using one = await written()
    one.settle()
    one.times.ctimeMs++
    for (let count = 0; count < 3; count++) expect(one.file.isAtPath()).toBe(true)
    fs.rmSync(one.path)
    one.times.nowMs += folderTickMs + 1
    expect(one.file.isAtPath()).toBe(false)
  })

  it('is missed if a symbolic link to it loses its target', async () => {
    await using one = await written()
    fs.renameSync(one.path, `${one.folder}-target`)
    fs.symlinkSync(`${one.folder}-target`, one.path)
    one.settle()
    fs.rmSync(`${one.folder}-target`)
    expect(one.file.isAtPath()).toBe(false)
  })

  it('is missed on a file system that stores whole seconds', async () => {
    await using one = await written(2000)
    one.settle()
    fs.rmSync(one.path)
    expect(one.file.isAtPath()).toBe(false)
  })

  it('is missed if another folder with the same time has a hard link to it', async () => {
    await using one = await written()
    one.settle()
    fs.renameSync(one.folder, `${one.folder}-away`)
    fs.mkdirSync(one.folder)
    fs.linkSync(join(`${one.folder}-away`, 'current'), one.path)
    expect(one.file.isAtPath()).toBe(false)
  })
})

it('tells apart two inodes that a number would confuse', async () => {
  await using folder = await tempFolder()
  let ino = 2n ** 60n
  for (const name of ['statSync', 'fstatSync'] as const) {
    const real = fs[name] as (file: unknown, options?: object) => object
    vi.spyOn(fs, name).mockImplementation(((file: unknown, options?: object) =>
      Object.assign(real(file, options), { ino: options ? ino : Number(ino) })) as never)
  }
  syncBuiltinESMExports()
  const inode = new PinnedInode(folder.path)
  expect(inode.isAtPath()).toBe(true)
  ino++
  expect(inode.isAtPath()).toBe(false)
  inode.close()
})
