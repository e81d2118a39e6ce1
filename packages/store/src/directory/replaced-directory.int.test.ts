import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import fs from 'node:fs'
import { dirname, join } from 'node:path'
import { EventLog, type EventLogApi, GoetheError } from '@goethe/core'
import { ClassicLevel } from 'classic-level'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { filesWith } from '../../tests-support/files-with.js'
import { filesIn } from '../../tests-support/repair-sample.js'
import { ForgetfulDisk } from '../../tests-support/forgetful-disk.js'
import {
  type Replaced,
  replaceDirectory,
  replacements,
  syncFiles,
} from '../../tests-support/replaced-directory.js'
import { flip, segmentsIn } from '../../tests-support/stored-files.js'
import { closeFile, openFile } from '../system/files.js'
import { PinnedDirectory, PlainLevel, SegmentLevel, openLog, repairLog } from '../index.js'
import { Original } from '../repair/original.js'

let data: string
let other: string

beforeEach(async () => {
  const folder = await tempFolder()
  ;[data, other] = [join(folder.path, 'log'), join(folder.path, 'other')]
  await using log = await openLog(other)
  await log.append('orders', 'Werther')
  return () => folder[Symbol.asyncDispose]()
})

afterEach(() => {
  vi.restoreAllMocks()
})

const isLinux = process.platform === 'linux'
const replaced = { code: 'GOETHE_WRITE_FAILED', message: expect.stringContaining('or replaced') }

const textsOf = async (log: EventLogApi): Promise<string[]> =>
  (await log.read('orders').toArray()).map((event) => event.text())

async function textsIn(directory: string): Promise<string[]> {
  await using log = await openLog(directory, { create: false })
  return await textsOf(log)
}

// Windows moves no directory with open files.
describe.runIf(process.platform !== 'win32').each([
  ['with fsync', () => openLog(data)],
  ['without fsync', () => openLog(data, { durability: 'os' })],
  ['without segments', () => EventLog.open(new PlainLevel(data))],
])('a log %s', (_, open) => {
  it.each(replacements)('whose directory was %s fails, and changes nothing there', async (how) => {
    const log = await open()
    // Later appends take the short way.
    for (const text of ['Faust', 'Egmont', 'Tasso']) await log.append('orders', text)
    const place = replaceDirectory(data, how, other)
    await expect(log.append('orders', 'Stella')).rejects.toMatchObject(replaced)
    await expect(log.deleteTopic('orders')).rejects.toMatchObject(replaced)
    await log.close()
    expect(place.changes()).toEqual([])
    place.undo()
    expect(await textsIn(data)).toEqual(['Faust', 'Egmont', 'Tasso'])
  })

  it('confirms no read once its directory is another one', async () => {
    await using log = await open()
    await log.append('orders', 'Faust')
    replaceDirectory(data, 'swapped', other)
    for (let round = 0; round < 2; round++) {
      const read = log.read('orders', { consistency: 'linearizable' })
      await expect(read.toArray()).rejects.toMatchObject(replaced)
    }
  })

  it.each(replacements)('whose directory was %s closes without a change there', async (how) => {
    const log = await open()
    await log.append('orders', 'Faust')
    const place = replaceDirectory(data, how, other)
    await log.close()
    expect(place.changes()).toEqual([])
    place.undo()
    expect(await textsIn(data)).toEqual(['Faust'])
  })

  it('acknowledges nothing after a removal, and lets a new log begin there', async () => {
    await using log = await open()
    await log.append('orders', 'Faust')
    fs.rmSync(data, { recursive: true })
    await using fresh = await openLog(data)
    await fresh.append('orders', 'Egmont')
    await expect(log.append('orders', 'Tasso')).rejects.toMatchObject(replaced)
    await log.close()
    await fresh.close()
    expect(await textsIn(data)).toEqual(['Egmont'])
  })

  it('does not finish an erasure while its directory is away', async () => {
    const log = await open()
    await log.append('orders', 'Faust')
    await log.deleteTopic('orders')
    const place = replaceDirectory(data, 'moved', other)
    await expect(log.waitForErasure()).rejects.toThrow(GoetheError)
    await log.close()
    place.undo()
    await using again = await open()
    await again.waitForErasure()
    expect(filesWith(data, 'Faust')).toEqual([])
  })

  it('takes a copy of its directory for another one', async () => {
    await (await open()).close()
    fs.cpSync(data, `${data}-copy`, { recursive: true })
    await using log = await open()
    replaceDirectory(data, 'swapped', `${data}-copy`)
    await expect(log.append('orders', 'Faust')).rejects.toMatchObject(replaced)
  })

  it('takes a copy of hard links for another directory', async () => {
    await using log = await open()
    for (const text of ['Faust', 'Egmont']) await log.append('orders', text)
    for (const name of filesIn(data)) {
      fs.mkdirSync(dirname(join(`${data}-links`, name)), { recursive: true })
      fs.linkSync(join(data, name), join(`${data}-links`, name))
    }
    await log.append('orders', 'Tasso')
    replaceDirectory(data, 'swapped', `${data}-links`)
    await expect(log.append('orders', 'Stella')).rejects.toMatchObject(replaced)
  })

  it.each([0, 3])('fails when rsync brings a copy back after %i appends', async (count) => {
    await using first = await open()
    await first.append('orders', 'Faust')
    await first.close()
    fs.cpSync(data, `${data}-copy`, { recursive: true })
    const log = await open()
    for (let made = 0; made < count; made++) await log.append('orders', 'Egmont')
    syncFiles(`${data}-copy`, data)
    await expect(log.append('orders', 'Tasso')).rejects.toMatchObject(replaced)
    await log.close()
    expect(await textsIn(data)).toEqual(['Faust'])
  })

  it('ends the readers and consumers that wait when its directory goes', async () => {
    await using log = await open()
    const reading = log.read('orders', { follow: true }).toArray()
    const consuming = log.consumer('orders', 'mailer')[Symbol.asyncIterator]().next()
    const ends = Promise.allSettled([reading, consuming])
    await log.append('plays', 'Faust')
    await log.topics()
    replaceDirectory(data, 'moved', other)
    await expect(log.append('orders', 'Faust')).rejects.toMatchObject(replaced)
    expect(await ends).toMatchObject([{ status: 'rejected' }, { status: 'rejected' }])
  })

  it('reports the removal although nobody calls it', async () => {
    await using log = await open()
    const failed = new Promise((resolve) => log.once('error', resolve))
    fs.rmSync(data, { recursive: true })
    expect(await failed).toMatchObject(replaced)
    expect(log.status().writable).toBe(false)
  })

  it('stays with the directory to which a link has led at the opening', async () => {
    const real = `${data}-real`
    fs.mkdirSync(real)
    fs.symlinkSync(real, data)
    const log = await open()
    fs.unlinkSync(data)
    fs.symlinkSync(other, data)
    await log.append('orders', 'Faust')
    await log.close()
    expect([await textsIn(real), await textsIn(other)]).toEqual([['Faust'], ['Werther']])
  })

  it.runIf(isLinux)('keeps a ClassicLevel of the same process out', async () => {
    await using _log = await open()
    await expect(new ClassicLevel(data).open()).rejects.toMatchObject({
      cause: { code: 'LEVEL_LOCKED' },
    })
  })

  it('does not open beside a ClassicLevel of the same process', async () => {
    await using level = new ClassicLevel(data)
    await level.open()
    await expect(open()).rejects.toMatchObject({ code: 'GOETHE_LOCKED' })
  })

  it.runIf(isLinux)('leaves no descriptor open', async () => {
    await (await open()).close()
    const targets = fs.readdirSync('/proc/self/fd').flatMap((name) => {
      const link = `/proc/self/fd/${name}`
      return fs.existsSync(link) ? [fs.readlinkSync(link)] : []
    })
    expect(targets.filter((target) => target.startsWith(data))).toEqual([])
  })
})

it.runIf(isLinux).each([
  ['with', () => new SegmentLevel<Buffer, Buffer>(data, { valueEncoding: 'buffer' })],
  ['without', () => new PlainLevel(data)],
])('a compaction %s segments that has begun stays in its own directory', async (_, create) => {
  const level = create() as PlainLevel
  await level.open()
  await level.put(Buffer.from('a'), randomBytes(100))
  const { compactRange } = ClassicLevel.prototype
  let place: ReturnType<typeof replaceDirectory> | undefined
  vi.spyOn(ClassicLevel.prototype, 'compactRange').mockImplementation(function (
    this: unknown,
    ...args
  ) {
    place ??= replaceDirectory(data, 'swapped', other)
    return compactRange.apply(this, args)
  })
  await level.compactRange(Buffer.from('a'), Buffer.from('z')).catch(() => undefined)
  await level.close()
  expect(place!.changes()).toEqual([])
  expect(fs.readdirSync(`${data}-away`).filter((name) => name.endsWith('.ldb'))).not.toEqual([])
})

it.runIf(process.platform !== 'win32')('a replaced directory is no damage', async () => {
  await using level = new SegmentLevel(data)
  await level.put('play', 'Faust')
  replaceDirectory(data, 'swapped', other)
  const failed = once(level, 'failure')
  await expect(level.verifyFiles().next()).rejects.toMatchObject(replaced)
  await failed
  await expect(level.get('play')).rejects.toMatchObject(replaced)
  expect(level.damage).toBeUndefined()
})

it.runIf(isLinux)('without /proc, a store notices too, and changes nothing there', async () => {
  vi.spyOn(process, 'platform', 'get').mockReturnValueOnce('freebsd')
  const pinned = new PinnedDirectory(other)
  expect(pinned.pathOf('CURRENT')).toBe(join(other, 'CURRENT'))
  fs.renameSync(other, data)
  expect(() => pinned.pathOf('CURRENT')).toThrow('or replaced')
  pinned.close()
})

it.runIf(isLinux)('verify does not take a directory that goes meanwhile for damage', async () => {
  const log = await openLog(data)
  await log.append('orders', 'Faust')
  await log.schedule('orders', 'Tasso', { key: 'later', at: new Date('2400-01-01') })
  const steps = log.verify()
  await steps.next()
  const place = replaceDirectory(data, 'moved', other)
  await expect(log.append('orders', 'Egmont')).rejects.toMatchObject(replaced)
  const problems: unknown[] = []
  const finish = async (): Promise<void> => {
    for await (const step of steps) if (step.type === 'problem') problems.push(step)
  }
  await expect(finish()).rejects.toThrow('or replaced')
  expect(problems).toEqual([])
  await log.close()
  place.undo()
})

it('errors name the files by the path of the directory', async () => {
  const state = join(fs.realpathSync(other), 'segments', 'state')
  flip(state, 20)
  await expect(openLog(other)).rejects.toThrow(`${state} is damaged`)
  flip(state, 20)
  fs.rmSync(segmentsIn(other)[0]!)
  await expect(openLog(other)).rejects.toThrow(join(fs.realpathSync(other), 'segments', '0'))
})

describe.runIf(isLinux && process.geteuid?.() === 0)(
  'a process that has given up its rights',
  () => {
    function isInPlaceForNobody(pinned: PinnedDirectory): boolean {
      process.seteuid!(65534)
      try {
        return pinned.look()
      } finally {
        process.seteuid!(0)
      }
    }

    it.each([0o700, 0o755])('tells its directory from a private one, below mode %i', (mode) => {
      fs.chmodSync(dirname(other), mode)
      fs.chmodSync(other, 0o700)
      const pinned = new PinnedDirectory(other)
      expect(isInPlaceForNobody(pinned)).toBe(true)
      fs.renameSync(other, data)
      fs.mkdirSync(other, { mode: 0o700 })
      expect(isInPlaceForNobody(pinned)).toBe(false)
      pinned.close()
    })
  },
)

describe.runIf(process.platform !== 'win32')('a repair', () => {
  const refused = { ...replaced, code: 'GOETHE_INVALID_STORE' }
  let to: string

  beforeEach(async () => {
    to = `${data}-repaired`
    await using log = await openLog(data)
    await log.append('orders', 'Faust')
  })

  it.runIf(isLinux).each(replacements)('whose target was %s changes nothing there', async (how) => {
    let place: ReturnType<typeof replaceDirectory> | undefined
    const onProgress = (): void => void (place ??= replaceDirectory(to, how, other))
    await expect(repairLog(data, { to, onProgress })).rejects.toMatchObject(refused)
    expect(place!.changes()).toEqual([])
  })

  it.each(replacements)('whose original was %s fails, and leaves no log', async (how) => {
    let place: unknown
    const onProgress = (): void => void (place ??= replaceDirectory(data, how, other))
    await expect(repairLog(data, { to, onProgress })).rejects.toMatchObject(refused)
    expect(fs.readdirSync(to)).toEqual([])
  })

  it('stays with the directories to which links have led at its start', async () => {
    const links = [`${data}-link`, `${to}-link`] as const
    fs.mkdirSync(to)
    fs.symlinkSync(data, links[0])
    fs.symlinkSync(to, links[1])
    const onProgress = (): void => {
      for (const link of links) {
        fs.unlinkSync(link)
        fs.symlinkSync(other, link)
      }
    }
    await repairLog(links[0], { to: links[1], onProgress })
    expect([await textsIn(to), await textsIn(other)]).toEqual([['Faust'], ['Werther']])
  })
})

it.runIf(isLinux)(
  'the disk of the model follows a directory that moves while a file opens',
  async () => {
    using _disk = new ForgetfulDisk(fs.realpathSync(other))
    const pinned = new PinnedDirectory(other)
    const opening = openFile(pinned.pathOf('segments', 'state.new'), 'wx')
    fs.renameSync(other, data)
    await expect(opening.then(closeFile)).resolves.toBeUndefined()
    pinned.close()
  },
)

it.runIf(process.platform !== 'win32')('a path with `..` behind a link is refused', async () => {
  const link = join(dirname(other), 'link')
  fs.mkdirSync(join(data, 'release'), { recursive: true })
  fs.mkdirSync(join(data, 'other'))
  fs.symlinkSync(join(data, 'release'), link)
  await expect(openLog(`${link}/../other`)).rejects.toThrow('after a symbolic link')
  await expect(repairLog(`${link}/../other`, { to: `${data}-new` })).rejects.toThrow(
    'after a symbolic link',
  )
  expect(() => new PinnedDirectory(`${link}/../other`)).toThrow('after a symbolic link')
  expect(await textsIn(`${data}/../other`)).toEqual(['Werther'])
})

it.runIf(process.platform !== 'win32')('follows a link as the system does', async () => {
  const parent = dirname(other)
  fs.mkdirSync(join(parent, 'release'))
  fs.mkdirSync(join(data, 'other'), { recursive: true })
  fs.symlinkSync(join(parent, 'release'), join(data, 'current'))
  fs.symlinkSync('current/../other', join(data, 'link'))
  expect(await textsIn(join(data, 'link'))).toEqual(['Werther'])
})

it.runIf(isLinux)('a relative path follows a working directory that has moved', async () => {
  const [home, app] = [process.cwd(), `${data}-app`]
  fs.cpSync(other, join(app, 'log'), { recursive: true })
  process.chdir(app)
  try {
    expect(process.cwd()).toBe(fs.realpathSync(app))
    fs.renameSync(app, `${app}-before`)
    fs.mkdirSync(join(app, 'log'), { recursive: true })
    expect(await textsIn('./log')).toEqual(['Werther'])
  } finally {
    process.chdir(home)
  }
})

it.runIf(isLinux)('a path is refused if no absolute one leads to its directory', async () => {
  const [home, removed] = [process.cwd(), `${data}-removed`]
  fs.mkdirSync(removed)
  process.chdir(removed)
  try {
    fs.rmdirSync(removed)
    await expect(openLog('./log')).rejects.toThrow('can mean two directories')
  } finally {
    process.chdir(home)
  }
})

it.runIf(isLinux)('a path keeps its links if they hide where it leads', async () => {
  const { native } = fs.realpathSync
  fs.mkdirSync(data, { recursive: true })
  // As for a path through /proc into a container.
  vi.spyOn(fs.realpathSync, 'native').mockImplementation((path) =>
    native(path === other ? data : path),
  )
  expect(await textsIn(other)).toEqual(['Werther'])
})

it.runIf(isLinux)('a repair finds the files of a directory that is away for a moment', async () => {
  const original = await Original.open(other)
  const names = await original.list('segments')
  const place = replaceDirectory(other, 'moved', data)
  const found = await original.list('segments')
  place.undo()
  await original.close()
  expect(found).toEqual(names)
})

describe.runIf(isLinux)('a path that changes', () => {
  it('fails an opening that has seen an empty directory, and leaves a plain log alone', async () => {
    const plain = `${other}-plain`
    const level = new ClassicLevel(plain)
    await (await EventLog.open(level)).close()
    await level.close()
    let place: Replaced | undefined
    const open = SegmentLevel.prototype._open
    vi.spyOn(SegmentLevel.prototype, '_open').mockImplementation(function (
      this: SegmentLevel,
      flags,
    ) {
      place ??= replaceDirectory(data, 'swapped', plain)
      return open.call(this, flags)
    })
    await expect(openLog(data)).rejects.toMatchObject({
      code: 'GOETHE_INVALID_STORE',
      message: expect.stringContaining('during the opening'),
    })
    expect(place!.changes()).toEqual([])
  })

  it.each([
    [
      'with',
      () =>
        new SegmentLevel<Uint8Array, Uint8Array>(data, {
          keyEncoding: 'view',
          valueEncoding: 'view',
        }),
    ],
    ['without', () => new PlainLevel(data)],
  ])('is no damage to a check of a store %s segments', async (_, create) => {
    const level = create()
    await level.put(randomBytes(8), randomBytes(5000))
    // The check has begun when the directory goes away.
    const step = level.verifyFiles().next()
    const place = replaceDirectory(data, 'moved', other)
    // The directory is back whenever the store compares it.
    vi.spyOn(level.directory, 'checkDirectory').mockReturnValue()
    expect(await step).toMatchObject({ done: true })
    place.undo()
    await level.close()
  })
})
