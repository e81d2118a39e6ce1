import { join } from 'node:path'
import { type Database, EventLog } from '@goethe/core'
import { ClassicLevel } from 'classic-level'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { copyRunning } from '../../core/tests-support/copy-running.js'
import { iterate, nextOf, noise, range, takeFrom } from '../../core/conformance/support.js'
import { type ManualClock, manualClock } from '../../core/src/testing.js'
import { tempFolder } from '../../core/tests-support/temp-folder.js'
import { filesWith } from '../tests-support/files-with.js'
import { logDatabase } from './database/log-database.js'

const secret = 'Gretchen'
const small = { tags: ['person:4'], payload: secret }
const large = { ...small, payload: secret.repeat(2000) }
const erasure = { match: { tags: ['person:4'] }, reason: 'asked', keepTags: [] }

let directory: string
let clock: ManualClock
beforeEach(async () => {
  const folder = await tempFolder()
  directory = join(folder.path, 'log')
  clock = manualClock()
  return () => folder[Symbol.asyncDispose]()
})

describe.each<[string, (path: string) => Database]>([
  ['segments', (path) => logDatabase(path)],
  ['ClassicLevel', (path) => new ClassicLevel(path)],
])('an erasure on %s', (_, databaseAt) => {
  const open = (database = databaseAt(directory)) =>
    EventLog.open(database, { clock, durability: 'os' })

  async function filled(database?: Database): Promise<EventLog> {
    const log = await open(database)
    for (const events of [small, large, [small, 'stays']]) await log.append('people', events)
    return log
  }

  it('continues by itself after a crash', async () => {
    await using crashed = await filled()
    await crashed.append('diary', large)
    await crashed.redact('people', erasure)
    await crashed.deleteTopic('diary')
    const copy = `${directory}-copy`
    copyRunning(directory, copy, (path) => !/lock[^/\\]*$/i.test(path))
    await using log = await open(databaseAt(copy))
    // The redaction has written its three blocks together.
    expect(log.status().pendingErasures).toBe(2)
    expect(filesWith(copy, secret)).not.toEqual([])
    clock.advance(1000)
    await expect.poll(() => log.status().pendingErasures).toBe(0)
    expect(filesWith(copy, secret)).toEqual([])
  })

  it('that began while another one ran is awaited too', async () => {
    const database = databaseAt(directory)
    await using log = await filled(database)
    await log.append('diary', small)
    await log.deleteTopic('diary')
    let second: Promise<number> | undefined
    const compactRange = database.compactRange!.bind(database)
    vi.spyOn(database as Required<Database>, 'compactRange').mockImplementationOnce(
      async (...range) => {
        await log.redact('people', erasure)
        second = log.waitForErasure().then(() => log.status().pendingErasures)
        await compactRange(...range)
      },
    )
    await log.waitForErasure()
    expect(await second).toBe(0)
    expect(filesWith(directory, secret)).toEqual([])
  })

  it.each(['step', 'pause'])(
    'that is in a %s after a manual clock has moved does not keep a waiter until the clock moves again',
    async (stage) => {
      const database = databaseAt(directory)
      await using log = await filled(database)
      await log.redact('people', erasure)
      // The log takes no pause while its clock stands still.
      const elapsedMs = clock.elapsedMs.bind(clock)
      let readings = 0
      vi.spyOn(clock, 'elapsedMs').mockImplementation(() => elapsedMs() + ++readings / 1e6)
      const setTimer = vi.spyOn(clock, 'setTimer')
      const compactRange = database.compactRange!.bind(database)
      let waited: Promise<void> | undefined
      const spy = vi.spyOn(database as Required<Database>, 'compactRange')
      // The first compaction is a flush, and the second is part of a step.
      spy.mockImplementationOnce(compactRange).mockImplementationOnce((...range) => {
        clock.advance(777)
        if (stage === 'step') waited = log.waitForErasure()
        return compactRange(...range)
      })
      clock.advance(1000)
      const hasPaused = (): boolean => setTimer.mock.calls.some(([, delayMs]) => delayMs === 777)
      await expect.poll(() => waited !== undefined || hasPaused()).toBe(true)
      await (waited ?? log.waitForErasure())
      expect(filesWith(directory, secret)).toEqual([])
    },
  )

  it('reaches trimmed events, and ends before the log closes', async () => {
    const log = await filled()
    await log.trim('people', { before: 4 })
    await log.redact('people', erasure)
    await log.close()
    expect(filesWith(directory, secret)).toEqual([])
    await using again = await open()
    expect(again.status().pendingErasures).toBe(0)
    expect((await again.seek('people', 'start'))!.text()).toBe('stays')
  })

  it('reaches the events of each trim in waitForErasure, also after a restart', async () => {
    const first = await filled()
    await first.trim('people', { before: 4 })
    await first.close()
    await using log = await open()
    await log.waitForErasure()
    expect(filesWith(directory, secret)).toEqual([])
    const { lastId: upTo } = await log.append('people', [small, 'stays'])
    await log.trim('people', { before: 6 })
    await log.append('people', 'later')
    await log.waitForErasure({ upTo })
    expect(filesWith(directory, secret)).toEqual([])
    expect((await log.describe('people')).count).toBe(2)
    const { storeReads } = log.status()
    await log.waitForErasure()
    expect(log.status().storeReads).toBe(storeReads)
  })

  it('reaches expired events by itself on the next day', async () => {
    await using log = await filled()
    await log.setRetention('people', { count: 1 })
    await expect
      .poll(
        () => {
          clock.advance(6 * 3_600_000)
          return filesWith(directory, secret)
        },
        { timeout: 20_000 },
      )
      .toEqual([])
  })

  it('reaches the error messages of projections, also replaced ones', async () => {
    const before = await filled()
    for (const message of [`${secret} has no address`, 'The database is down']) {
      const error = { message, attempts: 1 }
      await before.reportProjection('people', 'list', { version: 1, state: 'failed', error })
    }
    await before.close()
    await using log = await open()
    await log.redact('people', erasure)
    await log.waitForErasure()
    expect(filesWith(directory, secret)).toEqual([])
  })

  it('does not wait for idle readers, and these lose nothing', async () => {
    await (await filled()).close()
    await using log = await open()
    for (const seed of range(1, 40)) await log.append('jobs', noise(60_000, seed))
    const reader = iterate(log.read('jobs'))
    await nextOf(reader)
    await nextOf(iterate(log.consumer('jobs', 'worker')))
    await log.deleteTopic('people')
    await log.waitForErasure()
    expect(filesWith(directory, secret)).toEqual([])
    expect((await takeFrom(reader, 39)).map(({ sequence }) => sequence)).toEqual(range(2, 40))
  })

  it('waits for an export that began before', async () => {
    await using log = await filled()
    let goOn!: () => void
    const held = new Promise<void>((resolve) => {
      goOn = resolve
    })
    const exporting = log.exportTo(() => held)
    await log.redact('people', erasure)
    const waiting = log.waitForErasure({ signal: AbortSignal.timeout(100) })
    await expect(waiting).rejects.toMatchObject({ code: 'GOETHE_ABORTED' })
    goOn()
    expect(await exporting).toMatchObject({ events: 4 })
    await log.waitForErasure()
    expect(filesWith(directory, secret)).toEqual([])
  })

  it('stays pending after a failure', async () => {
    const database = databaseAt(directory)
    await using log = await filled(database)
    await log.deleteTopic('people')
    vi.spyOn(database as Required<Database>, 'compactRange').mockRejectedValueOnce(
      new Error('No space'),
    )
    await expect(log.waitForErasure()).rejects.toMatchObject({ code: 'GOETHE_WRITE_FAILED' })
    expect(log.status().pendingErasures).toBe(1)
    await log.waitForErasure()
    expect(filesWith(directory, secret)).toEqual([])
  })
})

it('an erasure rewrites the files of the last level that have values beside their deletions', async () => {
  const database = new ClassicLevel(directory)
  await using log = await EventLog.open(database, { clock, durability: 'os' })
  for (const seed of range(1, 150)) await log.append('people', [noise(60_000, seed), secret])
  const snapshot = database.snapshot()
  await log.deleteTopic('people')
  await database.compactRange('!', '~')
  await snapshot.close()
  expect(filesWith(directory, secret).length).toBeGreaterThan(3)
  await log.waitForErasure()
  expect(filesWith(directory, secret)).toEqual([])
})
