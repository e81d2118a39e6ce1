import fs from 'node:fs'
import { join } from 'node:path'
import { type EventLogApi, GoetheError } from '@goethe/core'
import { openLog } from '@goethe/store'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import {
  replaceDirectory,
  replaceFiles,
  replacements,
} from '../../store/tests-support/replaced-directory.js'
import { SharedDirectory } from '../tests-support/shared-directory.js'
import { openSharedLog } from './index.js'
import { Participant } from './participant.js'
import { ForwardingLog } from './shared-log.js'

let directory: SharedDirectory
let other: string

beforeEach(async () => {
  vi.spyOn(process, 'emitWarning').mockImplementation(() => undefined)
  directory = await SharedDirectory.create()
  other = `${directory.path}-other`
  await using log = await openLog(other)
  await log.append('orders', 'Werther')
  return () => directory[Symbol.asyncDispose]()
})

afterEach(() => {
  vi.restoreAllMocks()
})

const textsOf = async (log: EventLogApi): Promise<string[]> =>
  (await log.read('orders').toArray()).map((event) => event.text())

const refused = (text: string): object => ({
  code: 'GOETHE_INVALID_STORE',
  message: expect.stringContaining(text),
})

// Windows moves no directory with open files.
describe.runIf(process.platform !== 'win32')('a shared log', () => {
  it.each(replacements)('whose directory was %s fails everywhere until it is back', async (how) => {
    const logs = [await directory.open(), await directory.open()]
    await logs[1]!.append('orders', 'Faust')
    const place = replaceDirectory(directory.path, how, other)
    for (const log of logs)
      await expect(log.append('orders', 'Egmont')).rejects.toThrow(GoetheError)
    await expect.poll(() => logs[0]!.isOwner).toBe(false)
    for (const log of logs) {
      await expect
        .poll(() => log.topics().catch((error: unknown) => error))
        .toMatchObject(refused('or replaced'))
    }
    expect(place.changes()).toEqual([])
    place.undo()
    await logs[1]!.append('orders', 'Tasso')
    expect(await textsOf(logs[0]!)).toEqual(['Faust', 'Tasso'])
  })

  it('leaves files alone that have replaced its own, until somebody opens them', async () => {
    const logs = [await directory.open(), await directory.open()]
    await logs[1]!.append('orders', 'Faust')
    const place = replaceFiles(directory.path, other)
    for (const log of logs) {
      await expect
        .poll(() => log.append('orders', 'Egmont').catch((error: unknown) => error))
        .toMatchObject(refused('or replaced'))
    }
    expect(place.changes().filter((name) => !name.startsWith('goethe.'))).toEqual([])
    place.undo()
    await expect.poll(() => logs[0]!.isOwner).toBe(true)
    await logs[1]!.append('orders', 'Tasso')
    expect((await textsOf(logs[0]!)).filter((text) => text !== 'Egmont')).toEqual([
      'Faust',
      'Tasso',
    ])
  })

  it('does not hand other files over when it closes', async () => {
    const [owner, client] = [await directory.open(), await directory.open()]
    await client.append('orders', 'Faust')
    const place = replaceFiles(directory.path, other)
    await owner.close()
    await expect
      .poll(() => client.topics().catch((error: unknown) => error))
      .toMatchObject(refused('or replaced'))
    expect(place.changes().filter((name) => !name.startsWith('goethe.'))).toEqual([])
  })

  it('ends the readers of other processes when its directory goes', async () => {
    const [, client] = [await directory.open(), await directory.open()]
    const ended = client.read('orders', { follow: true }).toArray()
    await client.topics()
    fs.rmSync(directory.path, { recursive: true })
    await expect(ended).rejects.toMatchObject(refused('or replaced'))
    expect(fs.existsSync(directory.path)).toBe(false)
  })

  it('ends the readers of the owner with the same code', async () => {
    const owner = await directory.open()
    const ended = owner.read('orders', { follow: true }).toArray()
    await owner.topics()
    fs.rmSync(directory.path, { recursive: true })
    await expect(ended).rejects.toMatchObject(refused('or replaced'))
  })

  it('does not join the owner of a new log at the same path', async () => {
    const [owner, client] = [await directory.open(), await directory.open()]
    fs.rmSync(directory.path, { recursive: true })
    const fresh = await directory.open()
    await owner.close()
    await expect(client.append('orders', 'Faust')).rejects.toThrow(GoetheError)
    expect(await textsOf(fresh)).toEqual([])
  })

  it('takes newcomers after the link has gone through which the owner came', async () => {
    const link = `${directory.path}-link`
    fs.mkdirSync(directory.path)
    fs.symlinkSync(directory.path, link)
    await using _owner = await openSharedLog(link)
    fs.unlinkSync(link)
    await using client = await openSharedLog(directory.path)
    expect(await client.append('orders', 'Faust')).toMatchObject({ firstSequence: 1 })
  })
})

describe('a process that has joined another log than the directory has now', () => {
  /** Stands for files that were copied over those of the log, which leaves the directory the same one. */
  async function joinWithOtherId(): Promise<Participant> {
    const participant = await Participant.join(directory.path, {})
    participant.accept({ logId: 'of the former log' })
    return participant
  }

  it('sends no call to the owner', async () => {
    await directory.open()
    const participant = await joinWithOtherId()
    await expect(participant.locate()).rejects.toMatchObject(refused('of the former log'))
    await expect(ForwardingLog.open(participant)).rejects.toMatchObject(refused('now has the log'))
  })

  it('does not take over', async () => {
    const owner = await directory.open()
    const participant = await joinWithOtherId()
    await owner.close()
    await expect
      .poll(() => participant.locate().catch((error: unknown) => error))
      .toMatchObject(refused('now has the log'))
    expect(participant.owner).toBeUndefined()
    expect((await directory.open()).isOwner).toBe(true)
    await participant.close()
  })
})

describe('a process that has seen more than the directory has now', () => {
  it('learns from the owner how far the log has come, also when the owner closes', async () => {
    const owner = await directory.open()
    const participant = await Participant.join(directory.path, {})
    await using _client = await ForwardingLog.open(participant)
    await owner.schedule('orders', 'Faust', { key: 'later', delayMs: 86_400_000 })
    await expect.poll(() => participant.seen.point).toBe((await owner.history()).point)
    await owner.append('orders', 'Egmont')
    const { point } = await owner.history()
    await owner.close()
    await expect.poll(() => participant.owner).toBeDefined()
    expect(participant.seen.point).toBe(point)
  })

  it('learns from a new owner how far the log has come, without a call of its own', async () => {
    const first = await directory.open()
    const participant = await Participant.join(directory.path, {})
    await using _client = await ForwardingLog.open(participant)
    // This option fails each attempt to take over, so the other process wins.
    participant.options = { eventBytesMax: -1 }
    const second = await directory.open()
    await first.close()
    await second.append('orders', 'Faust')
    const { point } = await second.history()
    await expect.poll(() => participant.seen.point, { timeout: 30_000 }).toBe(point)
    expect(participant.owner).toBeUndefined()
  })

  it.each(['takes over', 'calls another owner'])('fails before it %s', async (next) => {
    const owner = await directory.open()
    const participant = await Participant.join(directory.path, {})
    participant.accept({ logId: owner.id })
    await using ahead = await openLog(other)
    participant.seen.point = (await ahead.history()).point
    if (next === 'takes over') await owner.close()
    await expect
      .poll(() => participant.locate().catch((error: unknown) => error))
      .toMatchObject(refused('lacks changes'))
    expect(participant.owner).toBeUndefined()
    await participant.close()
  })
})

describe.runIf(process.geteuid?.() === 0)('root', () => {
  it('takes over from root on a volume of another user', async () => {
    fs.mkdirSync(directory.path)
    fs.chownSync(directory.path, 1000, 1000)
    const [first, second] = [await directory.open(), await directory.open()]
    await first.close()
    await second.append('orders', 'Faust')
    expect(second.isOwner).toBe(true)
  })

  it('does not take over the log of another user, and says why', async () => {
    const owner = await directory.open()
    fs.chownSync(join(directory.path, 'CURRENT'), 1000, 1000)
    const participant = await Participant.join(directory.path, {})
    await owner.close()
    await expect
      .poll(() => participant.locate().catch((error: Error) => error.message))
      .toContain('belongs to the user 1000')
    await participant.close()
  })
})
