import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { mkdir, readdir, rm, writeFile } from 'node:fs/promises'
import { createConnection } from 'node:net'
import { join } from 'node:path'
import { connect } from '@goethe/client'
import { ArgumentError, type EventLogApi } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { SegmentLevel, lockSharing, openLog } from '@goethe/store'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { workerReturnMs } from '../../core/src/contract/limits.js'
import { keptAfterErasures } from '../../core/tests-support/own-erasures.js'
import { filesWith } from '../../store/tests-support/files-with.js'
import { SharedDirectory } from '../tests-support/shared-directory.js'
import { Participant } from './participant.js'
import { socketNames } from './socket-files.js'

afterEach(() => {
  vi.restoreAllMocks()
})

const textsOf = async (log: EventLogApi): Promise<string[]> =>
  (await log.read('orders').toArray()).map((event) => event.text())

const muteWarnings = () => vi.spyOn(process, 'emitWarning').mockImplementation(() => undefined)

it('has every method of a client', async () => {
  await using directory = await SharedDirectory.create()
  const log = await directory.open()
  await using client = connect('goethe://127.0.0.1:1')
  const ofServers = ['constructor', 'status', 'isQuiet', 'purgeBucket']
  // A client inherits most of its methods from the class that it shares with the web client.
  const own = Object.getPrototypeOf(client) as object
  const names = [own, Object.getPrototypeOf(own) as object].flatMap((one) => Reflect.ownKeys(one))
  expect(names).toContain('append')
  expect(names.filter((name) => !(name in log) && !ofServers.includes(name as string))).toEqual([])
})

it('names the caller in the stack of a wrong append', async () => {
  await using directory = await SharedDirectory.create()
  const log = await directory.open()
  const appendWithoutTopic = () => log.append('', 'Faust')
  await expect(appendWithoutTopic()).rejects.toMatchObject({
    stack: expect.stringContaining('appendWithoutTopic'),
  })
})

it('gives a new directory one owner if several open it at once', async () => {
  await using directory = await SharedDirectory.create()
  const logs = await Promise.all([1, 2, 3, 4].map(() => directory.open()))
  expect(logs.filter(({ isOwner }) => isOwner)).toHaveLength(1)
  expect(new Set(logs.map(({ id }) => id)).size).toBe(1)
  await Promise.all(logs.map((log) => log.append('orders', 'Faust')))
  for (const log of logs) expect(await textsOf(log)).toHaveLength(4)
})

it("takes a name with '*' in a list, also if it is not the owner", async () => {
  await using directory = await SharedDirectory.create()
  await directory.open()
  const log = await directory.open()
  expect(await log.cursor(['five*'], 'reader').read().toArray()).toEqual([])
  expect(await log.setHold(['five*'], 'reader', true)).toBe(true)
})

it('drops the states that it erases, also if it is not the owner', async () => {
  await using directory = await SharedDirectory.create()
  await directory.open()
  expect(await keptAfterErasures(await directory.open())).toEqual([3, 2, 1, 0])
})

describe('when the owner closes its log', () => {
  it.skipIf(process.platform === 'win32')('a stopped process does not delay that', async () => {
    await using directory = await SharedDirectory.create()
    const clock = manualClock()
    const owner = await directory.open({ clock })
    const path = join(directory.path, socketNames(directory.path)[0]!)
    // This connection begins HTTP/2, and then neither reads nor ends.
    const stopped = createConnection({ path, allowHalfOpen: true }).on('error', () => undefined)
    stopped.write('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\x04\0\0\0\0\0')
    await once(stopped, 'readable')
    let isClosed = false
    const closing = owner.close().then(() => (isClosed = true))
    while (!isClosed) {
      clock.advance(1000)
      await new Promise((resolve) => setImmediate(resolve))
    }
    await closing
    stopped.destroy()
    await expect(owner.append('orders', 'Faust')).rejects.toMatchObject({ code: 'GOETHE_CLOSED' })
  })

  it('another takes over without a call', async () => {
    await using directory = await SharedDirectory.create()
    const [first, second] = [await directory.open(), await directory.open()]
    expect([first.isOwner, second.isOwner]).toEqual([true, false])
    await first.close()
    await expect.poll(() => second.isOwner).toBe(true)
    await expect(first.append('orders', 'Faust')).rejects.toMatchObject({ code: 'GOETHE_CLOSED' })
  })

  it('appends are stored once and in order, before, during and after the change', async () => {
    await using directory = await SharedDirectory.create()
    const [first, second] = [await directory.open(), await directory.open()]
    const appends: Promise<unknown>[] = []
    let closed: Promise<void> | undefined
    for (let asOwner = 0; asOwner < 50; asOwner += Number(second.isOwner)) {
      appends.push(second.append('orders', String(appends.length)))
      if (appends.length === 20) await appends[0]
      if (appends.length === 40) closed = first.close()
      await new Promise(setImmediate)
    }
    await Promise.all([closed, ...appends])
    expect(await textsOf(second)).toEqual(appends.map((_, at) => String(at)))
  })

  it('readers, cursors and consumers go on, also in the process that takes over', async () => {
    await using directory = await SharedDirectory.create()
    const [first, second, third] = [
      await directory.open(),
      await directory.open(),
      await directory.open(),
    ]
    const event = await first.append('orders', 'Faust')
    const users = [second, third].map((log, at) => ({
      reader: log.read('orders', { follow: true })[Symbol.asyncIterator](),
      consumer: log.consumer('orders', `consumer-${at}`)[Symbol.asyncIterator](),
      cursor: log.cursor('orders', `cursor-${at}`),
    }))
    for (const { reader, consumer, cursor } of users) {
      expect((await reader.next()).value.text()).toBe('Faust')
      await (await consumer.next()).value.ack()
      await cursor.commit({ id: event.lastId, sequence: 1 })
    }
    await first.close()
    const { lastId } = await third.append('orders', 'Egmont')
    for (const { reader, consumer, cursor } of users) {
      expect((await reader.next()).value.text()).toBe('Egmont')
      expect((await consumer.next()).value.event.text()).toBe('Egmont')
      await cursor.commit({ id: lastId, sequence: 2 })
    }
  })

  it('the next owner finishes an erasure for which another process waits', async () => {
    await using directory = await SharedDirectory.create()
    const [first, second] = [await directory.open(), await directory.open()]
    await second.append('orders', 'Gretchen')
    await second.deleteTopic('orders')
    await Promise.all([second.waitForErasure(), first.close()])
    await directory.closeAll()
    expect(filesWith(directory.path, 'Gretchen')).toEqual([])
  })

  it('the next owner appends what was scheduled', async () => {
    await using directory = await SharedDirectory.create()
    const clock = manualClock()
    const [first, second] = [await directory.open({ clock }), await directory.open({ clock })]
    await first.schedule('orders', 'Faust', { key: 'kept', delayMs: 1000 })
    await second.schedule('orders', 'Egmont', { key: 'dropped', delayMs: 1000 })
    await second.unschedule('orders', 'dropped')
    await first.close()
    const handled: string[] = []
    const consumer = second.consumer('orders', 'billing')
    const running = consumer.run((event) => handled.push(event.text()))
    await consumer.idle()
    expect(handled).toEqual([])
    clock.advance(1000)
    await second
      .read(['orders', 'books'], { follow: true, limit: 1 })
      [Symbol.asyncIterator]()
      .next()
    await consumer.idle()
    expect(handled).toEqual(['Faust'])
    await Promise.all([consumer.close(), running])
  })

  it('a client that closes at the same time still stores its appends', async () => {
    await using directory = await SharedDirectory.create()
    const [first, second] = [await directory.open(), await directory.open()]
    await Promise.all([first.close(), second.append('orders', 'Faust'), second.close()])
    expect((await readdir(directory.path)).filter((name) => name.endsWith('.sock'))).toEqual([])
    await using alone = await openLog(directory.path)
    expect(await textsOf(alone)).toEqual(['Faust'])
  })

  // Windows cannot remove open files.
  it.runIf(process.platform !== 'win32')(
    'a directory that was removed does not come back as an empty log',
    async () => {
      await using directory = await SharedDirectory.create()
      const first = await directory.open()
      const second = await Participant.join(directory.path, {})
      const warnings = muteWarnings()
      await rm(directory.path, { recursive: true })
      await first.close().catch(() => undefined)
      await expect.poll(() => second.locate().catch(String)).toMatch(/^GoetheError: .* was removed/)
      await expect.poll(() => String(warnings.mock.calls)).toContain('cannot take over')
      await second.close()
      expect(existsSync(directory.path)).toBe(false)
    },
  )
})

it('is opened again after a failed write', async () => {
  await using directory = await SharedDirectory.create()
  const [first, second] = [await directory.open(), await directory.open()]
  await first.append('orders', 'Faust')
  const warnings = muteWarnings()
  vi.spyOn(SegmentLevel.prototype, 'writeNow').mockReturnValue(false)
  vi.spyOn(SegmentLevel.prototype, '_chainedBatch').mockImplementationOnce(() => {
    throw new Error('No space left')
  })
  await second.append('orders', 'Egmont')
  await first.append('orders', 'Stella')
  expect(await textsOf(first)).toEqual(['Faust', 'Egmont', 'Stella'])
  expect(warnings).toHaveBeenCalledWith(expect.stringContaining('No space left'), {
    code: 'GOETHE_SHARED_LOG',
  })
})

it('waits for the handlers of its owner after a failed write', async () => {
  await using directory = await SharedDirectory.create()
  const clock = manualClock()
  const [first, second] = [await directory.open({ clock }), await directory.open()]
  await first.append('orders', 'Faust')
  const finish = await new Promise<() => void>((begun) => {
    first
      .consumer('orders', 'bank')
      .run(() => new Promise<void>(begun), { onError: () => undefined })
      .catch(() => undefined)
  })
  muteWarnings()
  vi.spyOn(SegmentLevel.prototype, 'writeNow').mockReturnValue(false)
  vi.spyOn(SegmentLevel.prototype, '_chainedBatch').mockImplementationOnce(() => {
    throw new Error('No space left')
  })
  // The owner sets this timer when its log has closed. Only the wait then keeps it from releasing its lock.
  const waiting = new Promise((resolve) => {
    const { setTimer } = clock
    clock.setTimer = (callback, delayMs) => {
      if (delayMs === workerReturnMs && !first.isOwner) setImmediate(resolve, 'waiting')
      return setTimer(callback, delayMs)
    }
  })
  const appended = second.append('orders', 'Egmont')
  expect(await Promise.race([waiting, appended])).toBe('waiting')
  const lock = await lockSharing(directory.path, { create: false })
  lock?.release()
  expect([lock, second.isOwner]).toEqual([undefined, false])
  finish()
  await appended
})

it.each([
  ['a long path', `${'long-'.repeat(40)}/${'ü'.repeat(100)}`],
  ['unusual characters', process.platform === 'win32' ? 'a b#%20' : 'a b?#%20:\n'],
])('works in a directory with %s', async (_kind, name) => {
  await using directory = await SharedDirectory.create(name)
  const [first, second] = [await directory.open(), await directory.open()]
  await second.append('orders', 'Faust')
  expect(socketNames(directory.path)).toHaveLength(1)
  await first.close()
  await second.append('orders', 'Egmont')
  expect(await textsOf(await directory.open())).toEqual(['Faust', 'Egmont'])
})

it('removes what killed processes have left', async () => {
  await using directory = await SharedDirectory.create()
  await mkdir(directory.path)
  const left = [`goethe.${'0'.repeat(16)}.sock`, `goethe.${'0'.repeat(64)}.proof`]
  for (const name of left) await writeFile(join(directory.path, name), '')
  await directory.open()
  await (await directory.open()).append('orders', 'Faust')
  const names = await readdir(directory.path)
  expect(names.filter((name) => left.includes(name) || name.endsWith('.proof'))).toEqual([])
})

it('a tool appends scheduled events only while another process has the log open', async () => {
  await using directory = await SharedDirectory.create()
  const clock = manualClock()
  const tool = await directory.open({ clock, isTool: true })
  await tool.schedule('orders', 'Faust', { key: 'due', delayMs: 1000 })
  const scheduledLater = async (): Promise<unknown[]> => {
    clock.advance(1000)
    await tool.append('books', 'Egmont')
    return tool.scheduled('orders')
  }
  for (let round = 0; round < 3; round++) expect(await scheduledLater()).toHaveLength(1)
  await directory.open()
  await expect.poll(scheduledLater).toEqual([])
  expect(await textsOf(tool)).toEqual(['Faust'])
})

describe('refuses', () => {
  const impatient = { lockedMs: 0, silentMs: 0 }

  it('an owner that does not share, and names the option', async () => {
    await using directory = await SharedDirectory.create()
    await using _alone = await openLog(directory.path)
    await expect(Participant.join(directory.path, {}, impatient)).rejects.toMatchObject({
      code: 'GOETHE_LOCKED',
      message: expect.stringMatching(/process \d+.*shared: true.*does not share it/),
    })
  })

  it('a process that does not share, and names the option', async () => {
    await using directory = await SharedDirectory.create()
    await directory.open()
    await expect(openLog(directory.path)).rejects.toMatchObject({
      code: 'GOETHE_LOCKED',
      message: expect.stringContaining('{ shared: true }'),
    })
  })

  it('an owner that never listens', async () => {
    await using directory = await SharedDirectory.create()
    const lock = await lockSharing(directory.path, { create: true })
    await expect(Participant.join(directory.path, {}, impatient)).rejects.toThrow(/does not answer/)
    lock!.release()
  })

  it('a directory with other files or without a log, and leaves nothing there', async () => {
    await using directory = await SharedDirectory.create()
    await expect(directory.open({ create: false })).rejects.toThrow(/There is no log/)
    await mkdir(directory.path)
    await writeFile(join(directory.path, 'letter.txt'), '')
    await expect(directory.open()).rejects.toThrow(/other files/)
    expect(await readdir(directory.path)).toEqual(['letter.txt'])
  })

  it('wrong options, also in a process that does not open the store', async () => {
    await using directory = await SharedDirectory.create()
    await directory.open()
    for (const options of [{ readOnly: true }, { durabilty: 'os' }, { eventBytesMax: -1 }]) {
      await expect(directory.open(options as object)).rejects.toThrow(ArgumentError)
    }
  })
})

describe('options that differ', () => {
  it('a process that wants fsync does not join an owner without it', async () => {
    await using directory = await SharedDirectory.create()
    await directory.open({ durability: 'os' })
    await expect(directory.open()).rejects.toThrow(/'durability' is 'os' there and 'fsync' here/)
  })

  it('a process keeps the fsync of the owner when it takes over', async () => {
    await using directory = await SharedDirectory.create()
    const [first, second] = [await directory.open(), await directory.open({ durability: 'os' })]
    await first.close()
    expect(await second.append('orders', 'Faust')).toMatchObject({ durability: 'fsync' })
  })

  it('the limit of the owner applies, with a warning', async () => {
    await using directory = await SharedDirectory.create()
    const warnings = muteWarnings()
    await directory.open({ eventBytesMax: 3 })
    const second = await directory.open()
    expect(warnings.mock.calls).toEqual([
      [expect.stringContaining("'eventBytesMax' is 3 there"), { code: 'GOETHE_SHARED_LOG' }],
    ])
    await expect(second.append('orders', 'Faust')).rejects.toMatchObject({
      code: 'GOETHE_EVENT_TOO_LARGE',
    })
  })

  it('a tool keeps those of the owner when it takes over', async () => {
    await using directory = await SharedDirectory.create()
    const first = await directory.open({ durability: 'os', eventBytesMax: 5 })
    const tool = await directory.open({ isTool: true })
    await first.close()
    expect(await tool.append('orders', 'Faust')).toMatchObject({ durability: 'os' })
    await expect(tool.append('orders', 'Egmont')).rejects.toMatchObject({
      code: 'GOETHE_EVENT_TOO_LARGE',
    })
  })
})
