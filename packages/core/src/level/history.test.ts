import { beforeEach, describe, expect, test } from 'vitest'
import { type ByteLevel, copyOf, withoutHistory } from '../../tests-support/copies.js'
import { steadyLevel } from '../../tests-support/unsteady-level.js'
import { pointOfId } from '../contract/arguments/history-point.js'
import { EventLog } from './event-log.js'
import { readHeader, readVersion } from '../contract/format/export-header.js'
import { RecordReader, RecordWriter } from '../contract/format/record.js'
import { encodeFrame } from '../contract/format/transfer-frame.js'
import { newSpan, putSpan, spanKey, spansRange } from './history/span-entries.js'
import { historySpansMax } from '../contract/limits.js'
import { keyspaces } from './store/keyspace.js'
import { type ManualClock, manualClock } from '../testing.js'

const keys = { keyspaces: keyspaces('') }
const tomorrow = { delayMs: 86_400_000 }
const notEmpty = { code: 'GOETHE_NOT_EMPTY' }

let clock: ManualClock
let opened: EventLog[]
let level: ByteLevel
let log: EventLog

beforeEach(async () => {
  clock = manualClock()
  opened = []
  level = steadyLevel()
  log = await open(level)
  return () => Promise.all(opened.map((one) => one.close()))
})

async function open(of = steadyLevel()): Promise<EventLog> {
  opened.push(await EventLog.open(of, { clock, holdScheduled: true }))
  return opened.at(-1)!
}

async function reopen(): Promise<void> {
  await log.close()
  log = await open(level)
}

async function append(to: EventLog, text: string): Promise<bigint> {
  clock.advance(1)
  return (await to.append('orders', text)).lastId
}

async function pointOf(of: EventLog, at?: bigint): Promise<string> {
  return (await of.history({ at })).point
}

async function has(of: EventLog, includes: string): Promise<boolean | undefined> {
  return (await of.history({ includes })).includes
}

describe('a history', () => {
  test('keeps its points through many openings', async () => {
    const points: [bigint, string, string][] = []
    for (let opening = 0; opening < 12; opening++) {
      if (opening % 3 === 0) await log.cursor('orders', 'mailer').seek('end')
      const id = opening % 6 === 3 ? points.at(-1)![0] : await append(log, 'a')
      points.push([id, await pointOf(log, id), await pointOf(log)])
      await reopen()
    }
    for (const [id, ofEvent, ofState] of points) {
      expect(await pointOf(log, id)).toBe(ofEvent)
      expect([await has(log, ofEvent), await has(log, ofState)]).toEqual([true, true])
    }
  })

  test('stays where it is while the log is read and tidied up', async () => {
    await append(log, 'a')
    const lastId = await append(log, 'b')
    const before = await pointOf(log)
    await reopen()
    await log.cursor('orders', 'mailer').read().toArray()
    await log.reportProjection('orders', 'list', { version: 1, state: 'ok', lastId })
    await log.unschedule('orders', 'none')
    await log.trim('orders', { before: 2 })
    await log.exportTo(() => undefined)
    for await (const _ of log.verify());
    expect(await pointOf(log)).toBe(before)
  })

  test('costs only the first append of an opening an entry', async () => {
    let written = 0
    level.on('write', (operations: { key: Uint8Array }[]) => {
      written += operations.filter(({ key }) => !withoutHistory(Buffer.from(key).toString())).length
    })
    for (const text of ['a', 'b', 'c']) await append(log, text)
    expect(written).toBe(1)
  })

  test.each([
    ['an event', (of: EventLog) => of.append('orders', 'b')],
    ['a scheduled event', (of: EventLog) => of.schedule('orders', 'b', { key: 'b', ...tomorrow })],
    ['a cursor', (of: EventLog) => of.cursor('orders', 'mailer').seek('end')],
  ])('branches where a copy and its original each change %s', async (_, change) => {
    await append(log, 'a')
    const common = await pointOf(log)
    const copy = await open(await copyOf(level))
    await change(log)
    const original = await pointOf(log)
    expect(await has(copy, original)).toBe(false)
    // The clock stands still, so both give the same ids.
    await change(copy)
    expect([await has(log, await pointOf(copy)), await has(log, common)]).toEqual([false, true])
    await append(copy, 'c')
    expect([await has(copy, original), await has(copy, common)]).toEqual([false, true])
  })

  test('has the point of an event, whatever a copy lacks behind it', async () => {
    const id = await append(log, 'a')
    const copy = await open(await copyOf(level))
    await log.cursor('orders', 'mailer').seek('end')
    await append(log, 'b')
    expect(await has(copy, await pointOf(log, id))).toBe(true)
  })

  test('denies a bare id only if the log has had no event at that time', async () => {
    const kept = await append(log, 'a')
    const copy = await open(await copyOf(level))
    const undone = await append(log, 'b')
    await append(copy, 'c')
    expect(await has(copy, pointOfId(kept))).toBeUndefined()
    expect(await has(copy, pointOfId(undone))).toBe(false)
    expect(await has(copy, await pointOf(copy, undone))).toBe(false)
  })

  test('cannot tell about events that an earlier version has stored', async () => {
    await append(log, 'a')
    const point = await pointOf(log)
    const earlier = await open(await copyOf(level, withoutHistory))
    expect(await has(earlier, point)).toBeUndefined()
    await append(earlier, 'b')
    expect(await has(earlier, point)).toBeUndefined()
  })

  test('cannot tell about a damaged span, and goes on', async () => {
    await append(log, 'a')
    const point = await pointOf(log)
    await level.put(spanKey(keys, 1), new Uint8Array(9))
    await reopen()
    await append(log, 'b')
    expect([await has(log, point), await has(log, await pointOf(log))]).toEqual([undefined, true])
  })

  test('drops its oldest spans, and cannot tell about them', async () => {
    const id = await append(log, 'a')
    const oldest = await pointOf(log)
    const spans = Array.from({ length: historySpansMax - 1 }, (_, at) => newSpan(at + 2, id))
    await level.batch(spans.map((span) => putSpan(keys, span)) as never)
    await reopen()
    expect(await has(log, oldest)).toBe(true)
    await append(log, 'b')
    const readsBefore = log.status().storeReads
    expect(await has(log, oldest)).toBeUndefined()
    expect(log.status().storeReads - readsBefore).toBeLessThan(20)
    expect(await level.keys(spansRange(keys)).all()).toHaveLength(historySpansMax)
  })
})

async function exportOf(of: EventLog, after?: bigint): Promise<Uint8Array[]> {
  const frames: Uint8Array[] = []
  await of.exportTo((frame) => frames.push(frame), { after })
  return frames
}

/** The same export as an earlier version writes it. */
function asEarlier([first, ...frames]: Uint8Array[]): Uint8Array[] {
  const reader = new RecordReader(first!.subarray(5, -4))
  const { version, logId, after, lastId } = readHeader(reader, readVersion(reader))
  const header = new RecordWriter().text('goethe-export').number(version).text(logId)
  return [encodeFrame({ type: 'header', content: header.id(after).id(lastId).seal() }), ...frames]
}

async function restore(into: EventLog, ...exports: Uint8Array[][]): Promise<EventLog> {
  async function* each(frames: Uint8Array[]): AsyncGenerator<Uint8Array> {
    yield* frames
  }
  for (const frames of exports) await into.importFrom(each(frames))
  return into
}

async function waitingIn(of: EventLog): Promise<string[]> {
  return (await of.scheduled('*')).map(({ key }) => key)
}

describe('an import', () => {
  test.each([
    ['this version', (frames: Uint8Array[]) => frames, false],
    ['an earlier version', asEarlier, true],
  ])('refuses an increment of another branch after an export of %s', async (_, as, isLate) => {
    await append(log, 'kept')
    const copy = await open(await copyOf(level))
    if (!isLate) await append(copy, 'new')
    const undone = await append(log, 'undone')
    await append(copy, 'new')
    const standby = await restore(await open(), as(await exportOf(log)))
    await expect(restore(standby, await exportOf(copy, undone))).rejects.toMatchObject(notEmpty)
    await expect(restore(standby, await exportOf(copy))).rejects.toMatchObject(notEmpty)
    await append(standby, 'own')
  })

  test('refuses a branch that differs only in scheduled events', async () => {
    const lastId = await append(log, 'a')
    const copy = await open(await copyOf(level))
    await log.schedule('orders', 'b', { key: 'original', ...tomorrow })
    await copy.schedule('orders', 'b', { key: 'copy', ...tomorrow })
    const standby = await restore(await open(), await exportOf(log))
    await expect(restore(standby, await exportOf(copy, lastId))).rejects.toMatchObject(notEmpty)
    expect(await waitingIn(standby)).toEqual(['original'])
  })

  test('refuses a branch with fewer events and another scheduled event', async () => {
    await append(log, 'a')
    const copy = await open(await copyOf(level))
    await log.schedule('orders', 'b', { key: 'original', ...tomorrow })
    await append(copy, 'new')
    const standby = await restore(await open(), await exportOf(copy))
    await expect(restore(standby, await exportOf(log))).rejects.toMatchObject(notEmpty)
  })

  test('takes a branch that begins behind the exports so far', async () => {
    const lastId = await append(log, 'a')
    const standby = await restore(await open(), await exportOf(log))
    const copy = await open(await copyOf(level))
    await append(log, 'undone')
    await append(copy, 'new')
    await restore(standby, await exportOf(copy, lastId))
    expect(await pointOf(standby)).toBe(await pointOf(copy))
  })

  test.each([
    ['this version', () => true],
    ['an earlier version', withoutHistory],
  ])('keeps the scheduled events of a log that %s has written', async (_, keeps) => {
    await log.schedule('mails', 'b', { key: 'own', ...tomorrow })
    const target = await open(await copyOf(level, keeps))
    const other = await open()
    await append(other, 'a')
    await expect(restore(target, await exportOf(other))).rejects.toMatchObject(notEmpty)
    expect(await waitingIn(target)).toEqual(['own'])
  })

  test.each([
    ['has scheduled', (of: EventLog) => of.schedule('mails', 'b', { key: 'own', ...tomorrow })],
    ['has unscheduled', (of: EventLog) => of.unschedule('orders', 'fee')],
    ['has moved a cursor', (of: EventLog) => of.cursor('orders', 'mailer').seek('end')],
    ['has deleted a cursor', (of: EventLog) => of.cursor('orders', 'audit').delete()],
  ])('is refused by a restored log that %s', async (_, change) => {
    await append(log, 'a')
    await log.schedule('orders', 'b', { key: 'fee', ...tomorrow })
    await log.cursor('orders', 'audit').seek('end')
    const full = await exportOf(log)
    await append(log, 'b')
    for (const as of [(frames: Uint8Array[]) => frames, asEarlier]) {
      const standby = await restore(await open(), as(full))
      await change(standby)
      for (const frames of [full, await exportOf(log)])
        await expect(restore(standby, as(frames))).rejects.toMatchObject(notEmpty)
    }
  })

  test('fills an empty log at which a consumer waits', async () => {
    await append(log, 'a')
    const target = await open()
    await using consumer = target.consumer('orders', 'mailer')
    const next = consumer[Symbol.asyncIterator]().next()
    await consumer.idle()
    expect(await target.cursors()).toHaveLength(1)
    await restore(target, await exportOf(log))
    expect((await next).value?.event.text()).toBe('a')
  })

  test('counts a scheduled event that was accepted right before it', async () => {
    await append(log, 'a')
    const frames = await exportOf(log)
    const target = await open()
    const scheduling = target.schedule('mails', 'b', { key: 'own', ...tomorrow })
    await expect(restore(target, frames)).rejects.toMatchObject(notEmpty)
    await scheduling
  })

  test.each([
    ['this version', () => true],
    ['an earlier version', withoutHistory],
  ])('leaves out an older export of a log that %s has begun', async (_, keeps) => {
    const lastId = await append(log, 'a')
    await log.schedule('orders', 'b', { key: 'cancelled', ...tomorrow })
    const source = await open(await copyOf(level, keeps))
    const full = await exportOf(source)
    await source.unschedule('orders', 'cancelled')
    await source.schedule('orders', 'b', { key: 'fee', ...tomorrow })
    await source.cursor('orders', 'mailer').seek('end')
    const standby = await restore(await open(), full, await exportOf(source, lastId), full)
    expect(await waitingIn(standby)).toEqual(['fee'])
    expect(await standby.cursors()).toEqual(await source.cursors())
  })

  test('leaves out an export that is older only by a retention', async () => {
    const lastId = await append(log, 'a')
    await log.setRetention('orders', { count: 5 })
    const older = await exportOf(log)
    await reopen()
    await log.setRetention('orders', null)
    const standby = await restore(await open(), older, await exportOf(log, lastId), older)
    expect(await standby.describe('orders')).toEqual(await log.describe('orders'))
  })

  test('has all points of the export after an interruption', async () => {
    await append(log, 'a')
    await log.schedule('orders', 'b', { key: 'fee', ...tomorrow })
    const older = await pointOf(log)
    await reopen()
    for (const text of ['b', 'c', 'd']) await append(log, text.repeat(3_000_000))
    const frames = await exportOf(log)
    const standby = await open()
    await expect(restore(standby, frames.slice(0, -3))).rejects.toThrow('incomplete')
    expect(await has(await restore(standby, frames), older)).toBe(true)
  })

  test('by an earlier version makes the log deny no point of its events', async () => {
    await append(log, 'a')
    const imported = steadyLevel()
    const standby = await restore(await open(imported), await exportOf(log))
    const firstSpan = (await imported.get(spanKey(keys, 1)))!
    await log.cursor('orders', 'mailer').seek('end')
    const points = [await pointOf(log)]
    await reopen()
    const lastId = await append(log, 'b')
    points.push(await pointOf(log), await pointOf(log, lastId))
    await restore(standby, await exportOf(log))
    await standby.close()
    await imported.open()
    // Such a version leaves the spans as they were, and notes none.
    await imported.del(spanKey(keys, 2))
    await imported.put(spanKey(keys, 1), firstSpan)
    const note = new RecordWriter().text(log.id).id(lastId).number(1).seal()
    await imported.put(keys.keyspaces.meta.key('import'), note)
    const upgraded = await open(imported)
    for (const point of points) expect(await has(upgraded, point)).toBeUndefined()
    for (const at of [lastId, undefined])
      expect(await has(log, await pointOf(upgraded, at))).not.toBe(false)
  })

  test('refuses an export from before an upgrade if only its records may be older', async () => {
    const lastId = await append(log, 'a')
    const source = await open(await copyOf(level, withoutHistory))
    const full = asEarlier(await exportOf(source))
    await source.schedule('orders', 'b', { key: 'fee', ...tomorrow })
    const standby = await restore(await open(), full, await exportOf(source, lastId))
    await expect(restore(standby, full)).rejects.toMatchObject(notEmpty)
    expect(await waitingIn(standby)).toEqual(['fee'])
  })

  test('follows a log through a rollback and an upgrade', async () => {
    const standby = await open()
    let after = 0n
    for (const isEarlier of [false, true, true, false, false]) {
      await reopen()
      const lastId = await append(log, 'a')
      const frames = await exportOf(log, after)
      await restore(standby, isEarlier ? asEarlier(frames) : frames)
      after = lastId
    }
    expect(await pointOf(standby)).toBe(await pointOf(log))
  })

  test('goes on after an interruption only with the same history', async () => {
    await append(log, 'a')
    await reopen()
    const copy = await open(await copyOf(level))
    for (const text of ['b', 'c', 'd']) await append(log, text.repeat(3_000_000))
    await reopen()
    await append(log, 'e')
    await append(copy, 'new')
    const frames = await exportOf(log)
    const standby = await open()
    await expect(restore(standby, frames.slice(0, -3))).rejects.toThrow('incomplete')
    await expect(restore(standby, await exportOf(copy))).rejects.toMatchObject(notEmpty)
    expect(await has(log, await pointOf(standby))).toBe(true)
    await restore(standby, frames)
    expect(await pointOf(standby)).toBe(await pointOf(log))
  })

  test('carries only the spans since the export before', async () => {
    let lastId = 0n
    for (let opening = 0; opening < 20; opening++) {
      await reopen()
      lastId = await append(log, 'a')
    }
    const [header] = await exportOf(log, lastId)
    expect(header!.length).toBeLessThan(120)
  })
})

describe.each<[string, (of: EventLog) => Promise<unknown>]>([
  ['a trim', (of) => of.trim('orders', { before: of.status().lastId + 1n })],
  ['a deletion', (of) => of.deleteTopic('orders')],
  [
    'a redaction',
    (of) => of.redact('orders', { match: { types: ['Placed'] }, reason: 'asked', keepTags: [] }),
  ],
  ['a retention', (of) => of.setRetention('orders', { count: 5 })],
  [
    'an enforced retention',
    (of) => {
      clock.advance(2000)
      return of.enforceRetention()
    },
  ],
])('%s', (_, edit) => {
  let lastId: bigint

  beforeEach(async () => {
    lastId = (await log.append('orders', { type: 'Placed', data: 1 })).lastId
    await log.setRetention('orders', { ageMs: 1000 })
    await log.cursor('orders', 'mailer').seek('end')
  })

  test.each([
    ['this version', () => true],
    ['an earlier version', withoutHistory],
  ])('that is undone ends the backups of a log that %s has begun', async (_, keeps) => {
    const source = await open(await copyOf(level, keeps))
    const copy = await open(await copyOf(level, keeps))
    await edit(source)
    const { point: since } = await source.exportTo(() => undefined)
    const standby = await restore(await open(), await exportOf(source))
    await append(copy, 'new')
    await expect(copy.exportTo(() => undefined, { since })).rejects.toMatchObject({
      code: 'GOETHE_DIVERGED',
    })
    await expect(restore(standby, await exportOf(copy, lastId))).rejects.toMatchObject(notEmpty)
    await source.exportTo(() => undefined, { since })
  })

  test('does not lock a standby out of imports', async () => {
    const imported = steadyLevel()
    const first = await restore(await open(imported), await exportOf(log))
    await edit(first)
    expect(await pointOf(first)).toBe(await pointOf(log))
    await first.close()
    const standby = await open(imported)
    await edit(log)
    await restore(standby, await exportOf(log, lastId))
    await append(log, 'b')
    await restore(standby, await exportOf(log, lastId))
    expect(await pointOf(standby)).toBe(await pointOf(log))
  })
})

test('a retention that is set again does not move the point of exports', async () => {
  await append(log, 'a')
  await log.setRetention('orders', { count: 5 })
  const { point } = await log.exportTo(() => undefined)
  await reopen()
  await log.setRetention('orders', { count: 5 })
  expect(await log.exportTo(() => undefined)).toMatchObject({ point })
})
