import {
  closeSync,
  cpSync,
  mkdtempSync,
  openSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { hostname, tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { beforeEach, describe, expect, test } from 'vitest'
import type * as Contract from '../index.js'
import * as forNode from './index.js'
import * as forBrowsers from './no-directories.js'
import { systemLock } from './system-lock.js'

const { lockDirectory, describeLockHolder } = forNode

let folder: string

beforeEach(() => {
  folder = realpathSync(mkdtempSync(join(tmpdir(), 'goethe-lock-')))
  return () => {
    rmSync(folder, { recursive: true })
  }
})

describe('a locked directory', () => {
  test('is refused under every path that leads to it', () => {
    const directory = join(folder, 'log')
    const { lock } = lockDirectory(directory)
    symlinkSync(directory, join(folder, 'link'), 'junction')
    for (const name of [directory, relative(process.cwd(), directory), join(folder, 'link')]) {
      expect(lockDirectory(name).refusal).toMatchObject({ isOwn: true })
    }
    lock!.release()
  })

  test('is free after the release, and not before', () => {
    const { lock } = lockDirectory(folder)
    expect(lockDirectory(folder).lock).toBeUndefined()
    lock!.release()
    const next = lockDirectory(folder)
    expect(next.lock).toBeDefined()
    // The second release of the first lock must not release the lock of the next owner.
    lock!.release()
    expect(lockDirectory(folder).lock).toBeUndefined()
    next.lock!.release()
  })

  test.skipIf(process.platform === 'win32')(
    'stays locked when this process reads, copies and closes its files',
    () => {
      const directory = join(folder, 'log')
      const { lock } = lockDirectory(directory)
      expect(lockDirectory(directory).lock).toBeUndefined()
      cpSync(directory, join(folder, 'copy'), { recursive: true })
      const file = openSync(join(directory, 'goethe.lock'), 'a+')
      expect(systemLock().take(file)).toBe(false)
      lock!.release()
      expect(systemLock().take(file)).toBe(true)
      closeSync(file)
    },
  )
})

describe('the holder of a directory', () => {
  const startedAt = '2026-01-01T00:00:00.000Z'
  const note = (holder: object) => {
    writeFileSync(join(folder, 'goethe.pid'), JSON.stringify(holder))
    return describeLockHolder(folder)
  }

  test('is known once it has left a note', () => {
    const { lock } = lockDirectory(folder)
    expect(describeLockHolder(folder)).toBeUndefined()
    lock!.noteHolder()
    expect(describeLockHolder(folder)).toBe(`process ${process.pid}`)
    lock!.release()
  })

  test('is known on other machines and in other containers as well', () => {
    expect(note({ pid: 7, host: 'elsewhere', startedAt })).toBe(
      `probably process 7 on elsewhere, started ${startedAt}`,
    )
  })

  test('is not mistaken for this process because of an equal process id', () => {
    const holder = note({ pid: process.pid, host: hostname(), startedAt })
    expect(holder).toContain(`process ${process.pid}, started ${startedAt}`)
  })

  test('is unknown if the note is invalid or the process has ended', () => {
    // Linux assigns no process id as high as this.
    expect(note({ pid: 2 ** 30, host: hostname(), startedAt })).toBeUndefined()
    expect(note({ pid: '7', host: hostname(), startedAt })).toBeUndefined()
    expect(note([])).toBeUndefined()
  })
})

test('browsers get the same functions, which lock nothing', () => {
  // Both entries must have the type that the package declares.
  const entries: (typeof Contract)[] = [forNode, forBrowsers]
  const [names, others] = entries.map((entry) => Object.keys(entry).sort())
  expect(names).toEqual(others)
  expect(forBrowsers.lockDirectory(folder).lock).toBeDefined()
  expect(forBrowsers.lockDirectory(folder).lock).toBeDefined()
})
