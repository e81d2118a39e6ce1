import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { ClassicLevel } from 'classic-level'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { EventLog } from '../../index.js'

let directory: string
beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'goethe-lock-'))
})
afterEach(async () => {
  await rm(directory, { recursive: true })
})

it('a store that this process has open already is said to be so', async () => {
  const log = await EventLog.open(new ClassicLevel(directory))
  await expect(EventLog.open(new ClassicLevel(directory))).rejects.toMatchObject({
    code: 'GOETHE_LOCKED',
    message: expect.stringContaining('is already open in this process') as string,
  })
  await log.close()
})

it('a store that another process has open is said to be so', async () => {
  const program = `
    const { ClassicLevel } = await import(${JSON.stringify(import.meta.resolve('classic-level'))})
    await new ClassicLevel(${JSON.stringify(directory)}).open()
    console.log('open')
    process.stdin.resume()`
  const other = spawn(process.execPath, ['--input-type=module', '-e', program])
  await once(other.stdout, 'data')
  await expect(EventLog.open(new ClassicLevel(directory))).rejects.toMatchObject({
    code: 'GOETHE_LOCKED',
    message: expect.stringContaining('is already open in another process') as string,
  })
  other.stdin.end()
  await once(other, 'exit')
})

it('a database that is refused never asks LevelDB, whose lock would go by that', async () => {
  const log = await EventLog.open(new ClassicLevel(directory))
  const refused = new ClassicLevel(directory)
  const events: string[] = []
  refused.on('opening', () => events.push('opening'))
  refused.on('closed', () => events.push('closed'))
  await expect(EventLog.open(refused)).rejects.toMatchObject({ code: 'GOETHE_LOCKED' })
  expect(events).toEqual(['closed'])
  await log.close()
  // The same object works once the directory is free.
  await (await EventLog.open(refused)).close()
})

it('a database that was open before stays so when its directory is refused', async () => {
  const log = await EventLog.open(new ClassicLevel(directory))
  const other = new ClassicLevel(join(directory, 'other'))
  await other.open()
  // Simulates a database that was moved to this directory.
  Object.defineProperty(other, 'location', { value: directory })
  await expect(EventLog.open(other)).rejects.toMatchObject({ code: 'GOETHE_LOCKED' })
  expect(other.status).toBe('open')
  await other.close()
  await log.close()
})

it('the directory stays locked until its database closes, whatever logs it has had', async () => {
  const database = new ClassicLevel(directory)
  await database.open()
  const first = await EventLog.open(database.sublevel('first'))
  const second = await EventLog.open(database.sublevel('second'))
  await first.close()
  await second.close()
  const opening = (): Promise<EventLog> => EventLog.open(new ClassicLevel(directory))
  await expect(opening()).rejects.toMatchObject({ code: 'GOETHE_LOCKED' })
  await database.close()
  await (await opening()).close()
})

it('a directory is free again after a database that could not be opened', async () => {
  await (await EventLog.open(new ClassicLevel(directory))).close()
  const picky = new ClassicLevel(directory, { errorIfExists: true })
  await expect(EventLog.open(picky)).rejects.toMatchObject({ code: 'GOETHE_INVALID_STORE' })
  await (await EventLog.open(new ClassicLevel(directory))).close()
})
