/** The table of the disk's space: each reader that waits, beside each way to remove events. */
import { randomBytes } from 'node:crypto'
import { readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { EventLog } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { serve } from '@goethe/server'
import { SegmentLevel, logDatabase } from '@goethe/store'
import { ClassicLevel } from 'classic-level'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { tempFolder } from '../../core/tests-support/temp-folder.js'
import { type WaitingReader, eventCount, waitingReaders } from '../tests-support/waiting-readers.js'

const mebibyte = 1024 * 1024
const sequences = Array.from({ length: eventCount }, (_, at) => at + 1)

const stores = {
  'a directory': (path: string) => logDatabase(path, { segmentBytes: mebibyte }),
  'classic-level': (path: string) => new ClassicLevel(path),
}

const removals: Record<string, (log: EventLog) => Promise<unknown>> = {
  'a trim': (log) => log.trim('samples', { before: eventCount }),
  retention: (log) => log.setRetention('samples', { count: 1 }).then(() => log.enforceRetention()),
  'a redaction': (log) =>
    log.redact('samples', { match: { tags: ['sample'] }, reason: 'asked', keepTags: [] }),
  'a deletion': (log) => log.deleteTopic('samples'),
}

describe.each(['a directory', 'classic-level'] as const)('in %s', (store) => {
  it.for(Object.entries(removals))(
    '%s frees the disk beside all readers of other topics, which go on without a gap',
    async ([, remove]) => {
      const { log, fill, begin, shrinksTo } = await newScene(store)
      await fill('Mail', 3)
      await fill('Film', 12)
      await fill('Sample', 14)
      const readers = await Promise.all(Object.values(waitingReaders).map(begin))
      await Promise.all([remove(log), shrinksTo(20)])
      for (const [at, name] of Object.keys(waitingReaders).entries())
        expect({ [name]: await readers[at]!.goOn() }).toEqual({ [name]: sequences })
    },
  )

  it('readers that skip trimmed events keep no space of their own topic', async () => {
    const { log, fill, begin, shrinksTo } = await newScene(store)
    await fill('Mail', 14)
    const names = ['a consumer', 'a loop in reverse', 'a loop over the log'] as const
    const readers = await Promise.all(names.map((name) => begin(waitingReaders[name])))
    await log.trim('mails', { before: eventCount - 1 })
    await shrinksTo(5)
    const ends = await Promise.all(readers.map(async ({ goOn }) => (await goOn()).slice(-2)))
    expect(ends).toEqual([sequences.slice(-2), [1, 2], sequences.slice(-2)])
  })
})

it.for<[string, WaitingReader]>([
  ['a loop', waitingReaders['a loop']],
  ['an export', async ({ log }, see) => void (await log.exportTo(() => see(0)))],
])('a quiet log frees the space that %s has kept through a compaction', async ([, read]) => {
  const { log, level, clock, fill, begin, shrinksTo } = await newScene('classic-level')
  await fill('Mail', 14)
  const reader = await begin(read)
  const compactions = vi.spyOn(level as ClassicLevel, 'compactRange')
  await log.trim('mails', { before: eventCount })
  const countLater = (): number => {
    clock.advance(1000)
    return compactions.mock.settledResults.filter(({ type }) => type === 'fulfilled').length
  }
  await expect.poll(countLater).toBeGreaterThan(0)
  await reader.goOn()
  await shrinksTo(5)
})

it('readers that need their snapshots get all events, and keep no later segment', async () => {
  const { log, fill, begin, shrinksTo } = await newScene('a directory')
  await fill('Mail', 6)
  // The trim also takes later events from the cursor, which it learns at the end of its read.
  const cursor: WaitingReader = async (scene, see) => {
    await expect(waitingReaders['a cursor'](scene, see)).rejects.toThrow('had not handled')
  }
  const { 'a loop': loop, 'a live loop': liveLoop } = waitingReaders
  const readers = await Promise.all([loop, liveLoop, cursor].map(begin))
  const backup = await begin(async (_, see) => {
    expect(await log.exportTo(() => see(0))).toMatchObject({ events: eventCount })
  })
  await fill('Mail', 14)
  await log.trim('mails', { before: 2 * eventCount })
  await shrinksTo(11)
  for (const { goOn } of readers) expect(await goOn()).toEqual(sequences)
  await backup.goOn()
  await shrinksTo(4)
})

it('a loop that has begun with a page keeps no later segment', async () => {
  const { log, fill, begin, shrinksTo } = await newScene('a directory')
  // The store reads pages at once only while that is fast.
  const now = vi.spyOn(performance, 'now').mockReturnValue(0)
  onTestFinished(() => now.mockRestore())
  await fill('Mail', 2)
  const { goOn } = await begin(waitingReaders['a loop'])
  await fill('Mail', 14)
  await log.trim('mails', { before: 2 * eventCount })
  await shrinksTo(7)
  expect(await goOn()).toEqual(sequences)
})

/** Opens and serves a log. All sizes are in mebibytes. */
async function newScene(store: keyof typeof stores) {
  const folder = await tempFolder()
  const level = stores[store](folder.path)
  const clock = manualClock()
  const log = await EventLog.open(level, { clock, durability: 'os' })
  const server = await serve(log, { grpc: { port: 0 }, http: { port: 0 } })
  onTestFinished(async () => {
    const stopping = server.stop()
    // After a failure, clients may still be waiting.
    const timer = setInterval(() => clock.advance(60_000), 50)
    await stopping.finally(() => clearInterval(timer))
    await log.close()
    await folder[Symbol.asyncDispose]()
  })
  const grpc = `goethe://127.0.0.1:${server.addresses.grpc!.port}`
  const http = `http://127.0.0.1:${server.addresses.http!.port}`

  const fill = async (type: string, size: number): Promise<void> => {
    const tag = type.toLowerCase()
    const event = { type, tags: [tag], payload: randomBytes((size * mebibyte) / eventCount) }
    for (const _ of sequences) await log.append(`${tag}s`, event)
  }

  /** Resolves when the reader waits at its first event. */
  const begin = (read: WaitingReader): Promise<{ goOn: () => Promise<number[]> }> =>
    new Promise((resolve, reject) => {
      const seen: number[] = []
      const reading = read({ log, grpc, http }, async (sequence) => {
        if (seen.push(sequence) > 1) return
        await new Promise<void>((wake) => {
          const goOn = (): Promise<number[]> => {
            wake()
            return reading.then(() => seen)
          }
          resolve({ goOn })
        })
      })
      reading.then(() => reject(new Error('The reader has got no event')), reject)
    })

  const shrinksTo = async (size: number): Promise<void> => {
    const sizeLater = async (): Promise<number> => {
      clock.advance(5000)
      if (level instanceof SegmentLevel) await level.freeSpace()
      return bytesIn(folder.path) / mebibyte
    }
    await expect.poll(sizeLater).toBeLessThan(size)
  }
  return { log, level, clock, fill, begin, shrinksTo }
}

function bytesIn(directory: string): number {
  return readdirSync(directory, { recursive: true, encoding: 'utf8' }).reduce(
    (sum, name) => sum + (statSync(join(directory, name), { throwIfNoEntry: false })?.size ?? 0),
    0,
  )
}
