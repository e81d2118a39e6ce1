import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { mkdir, mkdtemp, readdir, rm, writeFile } from 'node:fs/promises'
import { hostname, tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeEach, describe, expect, test } from 'vitest'
import { checkMemberDirectory } from './directory/data-directory.js'
import { openLog } from './open-log.js'

describe('openLog', () => {
  let folder: string

  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), 'goethe-store-'))
    return () => rm(folder, { recursive: true, force: true })
  })

  test('creates the directory, and finds its events the next time', async () => {
    const directory = join(folder, 'some', 'where')
    const log = await openLog(directory)
    await log.append('orders', new Uint8Array([1]))
    await log.close()
    await using again = await openLog(directory, { create: false })
    expect((await again.read('orders').toArray()).length).toBe(1)
  })

  test('an open directory is refused with its name', async () => {
    await using _log = await openLog(folder)
    await expect(openLog(folder)).rejects.toMatchObject({
      code: 'GOETHE_LOCKED',
      message: expect.stringContaining(`The log in ${folder} is already open`),
    })
  })

  test('the error names the process that has it open', async () => {
    const script = `
      import { ClassicLevel } from 'classic-level'
      await new ClassicLevel(${JSON.stringify(folder)}).open()
      process.stdout.write('open')
      process.stdin.resume()`
    const child = spawn(process.execPath, ['--input-type=module', '-e', script], {
      cwd: import.meta.dirname,
      stdio: ['pipe', 'pipe', 'inherit'],
    })
    await once(child.stdout, 'data')
    const note = (holder: object) => writeFile(join(folder, 'goethe.pid'), JSON.stringify(holder))
    const startedAt = '2026-01-01T00:00:00.000Z'
    const message = () => openLog(folder).catch((error: Error) => error.message)

    await note({ pid: child.pid, host: hostname(), startedAt })
    expect(await message()).toContain(
      `is already open in another process (process ${child.pid}, started ${startedAt}: `,
    )
    if (existsSync('/proc')) expect(await message()).toContain('--input-type=module')
    await note({ pid: 1, host: 'elsewhere', startedAt })
    expect(await message()).toContain('probably process 1 on elsewhere')
    // An outdated or invalid note names no process.
    for (const text of ['', '{}', '{"pid":-1,"host":"x"}']) {
      await writeFile(join(folder, 'goethe.pid'), text)
      expect(await message()).toContain('is already open in another process; only one')
    }
    child.stdin.end()
    await once(child, 'exit')
    await note({ pid: process.pid, host: hostname(), startedAt })
    await using _log = await openLog(folder)
  })

  test.each([
    ['MANIFEST-', 'nothing'],
    ['CURRENT', 'nothing'],
    ['MANIFEST-', 'gone'],
  ])('a damaged %s (%s) is reported as damage, with the remedy', async (file, damage) => {
    await (await openLog(folder)).close()
    const name = (await readdir(folder)).find((one) => one.startsWith(file))!
    await (damage === 'gone' ? rm(join(folder, name)) : writeFile(join(folder, name), ''))
    await expect(openLog(folder)).rejects.toMatchObject({
      code: 'GOETHE_CORRUPT',
      message: expect.stringMatching(/is damaged and cannot be opened.*restore the last backup/),
    })
  })

  test('without create, a missing directory is not created', async () => {
    const directory = join(folder, 'typo')
    await expect(openLog(directory, { create: false })).rejects.toMatchObject({
      code: 'GOETHE_INVALID_STORE',
      message: `There is no log in ${directory}; check the path`,
    })
    expect(existsSync(directory)).toBe(false)
  })

  test.each(['state', '0000000001.segment'])('a missing %s is reported as damage', async (name) => {
    const log = await openLog(folder)
    await log.append('orders', new Uint8Array(2000))
    await log.close()
    await rm(join(folder, 'segments', name))
    await expect(openLog(folder)).rejects.toMatchObject({
      code: 'GOETHE_CORRUPT',
      message: expect.stringContaining(`${name} is missing`),
    })
  })

  test('tables without their CURRENT are reported as damage, and not deleted', async () => {
    const log = await openLog(folder)
    await log.append('orders', new Uint8Array([1]))
    await log.close()
    // Opening a log again writes the contents of its journal to a table.
    await (await openLog(folder)).close()
    await rm(join(folder, 'CURRENT'))
    const before = await readdir(folder)
    expect(before.some((name) => name.endsWith('.ldb'))).toBe(true)
    await expect(openLog(folder)).rejects.toMatchObject({ code: 'GOETHE_CORRUPT' })
    expect(await readdir(folder)).toEqual(before)
  })

  test('a directory with foreign files is refused and not changed', async () => {
    await writeFile(join(folder, 'thesis.txt'), '')
    await expect(openLog(folder)).rejects.toMatchObject({
      code: 'GOETHE_INVALID_STORE',
      message: expect.stringContaining(`${folder} contains other files, such as thesis.txt`),
    })
    await expect(openLog(folder, { create: false })).rejects.toMatchObject({
      message: `There is no log in ${folder}; check the path`,
    })
    expect(await readdir(folder)).toEqual(['thesis.txt'])
  })

  test('files of the operating system, and files next to a log, do not matter', async () => {
    await mkdir(join(folder, 'lost+found'))
    await mkdir(join(folder, 'System Volume Information'))
    await writeFile(join(folder, '.gitkeep'), '')
    await (await openLog(folder)).close()
    await writeFile(join(folder, 'notes.txt'), '')
    await using log = await openLog(folder)
    expect(log.status().lastId).toBe(0n)
  })

  test('a single server refuses the directory of a cluster member, and the other way round', async () => {
    const member = join(folder, 'member')
    for (const name of ['journal', 'store']) await mkdir(join(member, name), { recursive: true })
    for (const create of [true, false]) {
      await expect(openLog(member, { create })).rejects.toMatchObject({
        code: 'GOETHE_INVALID_STORE',
        message: expect.stringContaining(`${member} belongs to a cluster member`),
      })
    }
    await checkMemberDirectory(member)
    const single = join(folder, 'single')
    await (await openLog(single)).close()
    await expect(checkMemberDirectory(single)).rejects.toMatchObject({
      code: 'GOETHE_INVALID_STORE',
      message: expect.stringContaining(`${single} contains the log of a single server`),
    })
  })

  test('a member continues an interrupted first start, but not among foreign files', async () => {
    await checkMemberDirectory(folder)
    await mkdir(join(folder, 'store'))
    await checkMemberDirectory(folder)
    await rm(join(folder, 'store'), { recursive: true })
    await writeFile(join(folder, 'thesis.txt'), '')
    await expect(checkMemberDirectory(folder)).rejects.toMatchObject({
      message: expect.stringContaining('contains other files, such as thesis.txt, and no member'),
    })
  })

  test('a file in place of the directory is named', async () => {
    const file = join(folder, 'file')
    await writeFile(file, '')
    await expect(openLog(file)).rejects.toMatchObject({
      code: 'GOETHE_INVALID_STORE',
      message: expect.stringContaining(file),
    })
  })

  test('accepts the options of the log', async () => {
    await using log = await openLog(folder, { durability: 'os' })
    expect(log.status().durability).toBe('os')
  })
})
