import { Readable } from 'node:stream'
import { beforeEach, describe, expect, test } from 'vitest'
import { copyOf } from '../../../../../tests-support/copies.js'
import { steadyLevel } from '../../../../../tests-support/unsteady-level.js'
import type { ExportOptions, TransferResult } from '../../../../contract/api/upkeep-api.js'
import { EventLog } from '../../../event-log.js'
import { hasLoss } from '../../../../contract/history/losses.js'
import type { EventLogOptions } from '../../../options.js'
import { keyspaces } from '../../../store/keyspace.js'
import { waitingRange } from '../../../store/waiting-entries.js'
import { type ManualClock, manualClock } from '../../../../testing.js'

type Backup = TransferResult & { frames: Uint8Array[] }

const notEmpty = { code: 'GOETHE_NOT_EMPTY' }
const incomplete = { code: 'GOETHE_IMPORT_INCOMPLETE' }
const often = { retentionIntervalMs: 1000 }

let clock: ManualClock
let opened: EventLog[]
let level: ReturnType<typeof steadyLevel>
let log: EventLog
let standby: EventLog

beforeEach(async () => {
  clock = manualClock()
  opened = []
  level = steadyLevel()
  log = await open(level)
  standby = await open(steadyLevel(), often)
  return () => Promise.all(opened.map((one) => one.close()))
})

async function open(of = steadyLevel(), options?: EventLogOptions): Promise<EventLog> {
  opened.push(await EventLog.open(of, { clock, retentionIntervalMs: 1e9, ...options }))
  return opened.at(-1)!
}

async function backUp(of = log, options?: ExportOptions): Promise<Backup> {
  const frames: Uint8Array[] = []
  return { ...(await of.exportTo((frame) => frames.push(frame), options)), frames }
}

function restore({ frames }: Backup, into = standby): Promise<TransferResult> {
  return into.importFrom(Readable.from(frames))
}

async function restoreCut(backup: Backup, into = standby): Promise<void> {
  const cut = { ...backup, frames: backup.frames.slice(0, -1) }
  await expect(restore(cut, into)).rejects.toThrow('incomplete')
}

async function texts(of: EventLog): Promise<string[]> {
  return (await of.read('*').toArray()).map((event) => event.text())
}

/** Moves the clock until a regular run of retention has removed events. */
async function expire(of: EventLog): Promise<void> {
  const trimmed = new Promise((resolve) => of.once('trim', resolve))
  clock.advance(5000)
  await trimmed
}

describe('retention', () => {
  test('waits for the cursors of an import, and runs afterwards', async () => {
    for (const text of ['a', 'b', 'c']) await log.append('orders', text.repeat(3_000_000))
    await log.cursor('orders', 'audit', { hold: true }).seek(2)
    await log.setRetention('orders', { count: 1 })
    const { frames } = await backUp()
    await standby.importFrom(
      (async function* () {
        for (const frame of frames) {
          yield frame
          clock.advance(1000)
          await standby.read('*').toArray()
        }
      })(),
    )
    expect(await standby.describe('orders')).toMatchObject({ count: 3 })
    await standby.enforceRetention()
    expect(await standby.describe('orders')).toMatchObject({ count: 2 })
  })

  test('that a restore undoes ends the incremental backups', async () => {
    await log.append('orders', ['a', 'b'])
    await log.setRetention('orders', { count: 1 })
    const later = await open(await copyOf(level), often)
    await expire(later)
    const { point: since } = await backUp(later)
    await expect(backUp(log, { since })).rejects.toMatchObject({ code: 'GOETHE_DIVERGED' })
  })
})

describe('a standby whose retention has removed events', () => {
  beforeEach(async () => {
    await log.append('orders', 'a')
    await log.setRetention('orders', { ageMs: 900 })
    await restore(await backUp())
    await expire(standby)
    await log.append('orders', 'b')
  })

  test.each([
    ['no retention', () => log.setRetention('orders', null)],
    ['a longer retention', () => log.setRetention('orders', { ageMs: 60_000 })],
    ['a hold', () => log.cursor('orders', 'audit', { hold: true }).seek(1)],
  ])('refuses a backup that keeps them by %s', async (_, keep) => {
    await keep()
    await expect(restore(await backUp())).rejects.toMatchObject(notEmpty)
    expect(standby.status().writable).toBe(true)
  })

  test('takes a backup whose retention will remove them too', async () => {
    expect(await restore(await backUp())).toMatchObject({ lackingTopics: ['orders'] })
    expect(await texts(standby)).toEqual(['b'])
  })

  test('refuses a longer age beside a limit of bytes that both have', async () => {
    await standby.setRetention('orders', { ageMs: 900, bytes: 1e9 })
    await log.setRetention('orders', { ageMs: 60_000, bytes: 1e9 })
    await expect(restore(await backUp())).rejects.toMatchObject(notEmpty)
  })

  test('names the topic also if both have no retention any more', async () => {
    for (const one of [log, standby]) await one.setRetention('orders', null)
    expect(await restore(await backUp())).toMatchObject({ lackingTopics: ['orders'] })
  })
})

test.each(['has', 'lacks'])(
  'a standby passes on a redaction after it went back to a snapshot that %s the event',
  async (state) => {
    const own = steadyLevel()
    const before = await open(own)
    await log.append('orders', 'a')
    if (state === 'lacks') await restore(await backUp(), before)
    await log.append('people', { payload: 'Gretchen', tags: ['person:1'] })
    if (state === 'has') await restore(await backUp(), before)
    const reverted = await open(await copyOf(own))
    await log.append('orders', 'b')
    await restore(await backUp(), before)
    const kept = await backUp(before)
    await log.redact('people', { match: { tags: ['person:1'] }, reason: 'asked', keepTags: [] })
    await restore(await backUp(), reverted)
    await restore(kept)
    await restore(await backUp(reverted, { since: kept.point }))
    expect(await texts(standby)).toEqual(['a', '', 'b'])
  },
)

describe('an import', () => {
  let full: Backup

  beforeEach(async () => {
    for (const topic of ['audit', 'orders', 'person'])
      await log.append(topic, { type: 'Placed', data: topic })
    await restore((full = await backUp()))
  })

  test('names the topics that the log has trimmed or deleted, until the exported log does the same', async () => {
    await standby.trim('audit', { before: 2 })
    await standby.deleteTopic('person')
    expect(await restore(full)).toMatchObject({ lackingTopics: ['audit', 'person'] })
    await log.trim('audit', { before: 2 })
    await log.deleteTopic('person')
    expect(await restore(await backUp())).not.toHaveProperty('lackingTopics')
  })

  test('that a deleted topic refuses changes nothing', async () => {
    await standby.deleteTopic('person')
    await log.deleteTopic('audit')
    await log.append('orders', 'b')
    await expect(restore(await backUp())).rejects.toMatchObject(notEmpty)
    expect(await standby.topics()).toEqual(['audit', 'orders'])
    expect(standby.status().writable).toBe(true)
  })

  test.each([
    ['deleted', () => log.deleteTopic('audit')],
    ['trimmed', () => log.trim('audit', { before: 2 })],
    [
      'redacted',
      () => log.redact('audit', { match: { types: ['Placed'] }, reason: 'asked', keepTags: [] }),
    ],
  ])('that has %s events is not completed by the backup before', async (_, edit) => {
    await edit()
    await log.cursor('orders', 'mailer').seek('end')
    const next = await backUp(log, { since: full.point })
    await restoreCut(next)
    await restore(full)
    await expect(standby.append('orders', 'own')).rejects.toMatchObject(incomplete)
    await expect(backUp(standby)).rejects.toMatchObject(incomplete)
    await restore(next)
    expect(await texts(standby)).toEqual(await texts(log))
  })

  test('that has removed nothing is undone by the backup before', async () => {
    const before = await texts(log)
    await log.append('new', 'b')
    await restoreCut(await backUp(log, { since: full.point }))
    await restore(full)
    expect([await texts(standby), standby.status().writable]).toEqual([before, true])
  })
})

test('a cursor takes no commit that an import would undo', async () => {
  await log.append('orders', 'Faust')
  const full = await backUp()
  await restore(full)
  const cursor = standby.cursor('orders', 'billing')
  const [event] = await cursor.read().toArray()
  await log.append('orders', 'Egmont')
  const next = await backUp(log, { since: full.point })
  await restoreCut(next)
  await expect(cursor.commit(event!)).rejects.toMatchObject(incomplete)
  await expect(cursor.delete()).rejects.toMatchObject(incomplete)
  async function* withCommit() {
    yield* next.frames
    await expect(cursor.commit(event!)).rejects.toMatchObject(incomplete)
  }
  await restore(next)
  await standby.importFrom(withCommit())
  expect(await texts(standby)).toEqual(['Faust', 'Egmont'])
})

test('an import waits for a deletion in progress, and then refuses the log', async () => {
  await log.append('orders', 'Faust')
  const full = await backUp()
  await restore(full)
  await log.append('orders', 'Egmont')
  const next = await backUp(log, { since: full.point })
  const deletion = standby.deleteTopic('orders')
  await expect(restore(next)).rejects.toMatchObject(notEmpty)
  await deletion
  expect(await texts(standby)).toEqual([])
})

test('an import does not revive a scheduled event whose redaction is in progress', async () => {
  await log.append('users', 'Faust')
  await log.schedule('users', { payload: 'Gretchen', tags: ['user:2'] }, { key: 'a', delayMs: 1e6 })
  const full = await backUp()
  await restore(full)
  await log.append('orders', 'Egmont')
  const next = await backUp(log, { since: full.point })
  const redaction = standby.redact('users', {
    match: { tags: ['user:2'] },
    reason: 'She asked',
    keepTags: [],
  })
  await expect(restore(next)).rejects.toMatchObject(notEmpty)
  await redaction
  expect(await standby.scheduled('*')).toEqual([])
})

test.for(['before', 'during'])(
  'a consumer that begins %s a refused import goes on',
  async (when) => {
    await log.append('plays', 'Tasso')
    const foreign = await backUp()
    await standby.append('orders', 'Faust')
    await standby.append('orders', 'Egmont')
    const deliveries = standby.consumer('orders', 'billing')[Symbol.asyncIterator]()
    let first = when === 'before' ? deliveries.next() : undefined
    await first
    let acknowledged!: Promise<void>
    async function* slowly() {
      first ??= deliveries.next()
      acknowledged = first.then(({ value }) => value.ack())
      await new Promise((resolve) => setImmediate(resolve))
      yield* foreign.frames
    }
    await expect(standby.importFrom(slowly())).rejects.toMatchObject(notEmpty)
    await acknowledged
    expect((await deliveries.next()).value.event.text()).toBe('Egmont')
  },
)

test('a consumer with dead letters that waits at an empty log outlasts an import', async () => {
  await log.append('orders', 'Faust')
  const { frames } = await backUp()
  const consumer = standby.consumer('orders', 'billing', { maxAttempts: 3, deadLetter: 'failed' })
  const first = consumer[Symbol.asyncIterator]().next()
  await consumer.idle()
  async function* slowly() {
    for (const frame of frames) {
      yield frame
      await new Promise((resolve) => setImmediate(resolve))
    }
  }
  await standby.importFrom(slowly())
  expect((await first).value.event.text()).toBe('Faust')
})

test('an incremental backup does not leave out a damaged redaction', async () => {
  await log.append('users', { payload: 'Gretchen', tags: ['user:2'] })
  const full = await backUp()
  await log.redact('users', {
    match: { tags: ['user:2'] },
    reason: 'She asked for it',
    keepTags: [],
  })
  await log.append('orders', 'Faust')
  const copy = await copyOf(level)
  const [key] = await copy.keys({ gte: keyspaces('').events.topicPrefix('users'), limit: 1 }).all()
  await copy.put(key!, new Uint8Array(0))
  const [damaged, onDamage] = [await open(copy), () => undefined]
  await expect(backUp(damaged, { since: full.point, onDamage })).rejects.toThrow('full export')
  await restore(await backUp(damaged, { onDamage }))
  expect(await texts(standby)).toEqual(['', 'Faust'])
})

describe('a backup with placeholders', () => {
  const onDamage = (): void => undefined
  let damaged: EventLog
  let intact: Backup
  let marked: Backup

  beforeEach(async () => {
    for (const topic of ['audit', 'orders', 'audit']) await log.append(topic, topic)
    intact = await backUp()
    const copy = await copyOf(level)
    const prefix = keyspaces('').events.topicPrefix('orders')
    const [key] = await copy.keys({ gte: prefix, limit: 1 }).all()
    await copy.put(key!, new Uint8Array(0))
    damaged = await open(copy)
    marked = await backUp(damaged, { onDamage })
  })

  test('begins a history that the intact backup does not continue', async () => {
    await restore(marked)
    const { point } = await standby.history({ at: marked.lastId })
    expect(await log.history({ includes: point })).toMatchObject({ includes: false })
    expect(await standby.history({ includes: intact.point })).toMatchObject({ includes: false })
    expect(await standby.history({ includes: marked.point })).toMatchObject({ includes: true })
    await expect(restore(intact)).rejects.toMatchObject(notEmpty)
    const second = await open()
    await restore(await backUp(standby), second)
    expect(await second.history({ includes: intact.point })).toMatchObject({ includes: false })
  })

  test('is continued by later backups of the damaged log', async () => {
    await damaged.append('audit', 'later')
    const next = await backUp(damaged, { since: marked.point, onDamage })
    const again = await backUp(damaged, { onDamage })
    for (const backup of [marked, next, marked, next, again]) await restore(backup)
    expect(await texts(standby)).toEqual(['audit', '', 'audit', 'later'])
    await expect(restore(intact)).rejects.toMatchObject(notEmpty)
    await damaged.trim('orders', { before: 2 })
    await restore(await backUp(damaged))
  })

  test('is named by an incremental backup of the intact log', async () => {
    expect(await restore(marked)).not.toHaveProperty('lackingTopics')
    await log.append('audit', 'later')
    const next = await backUp(log, { since: intact.point })
    expect(await restore(next)).toMatchObject({ lackingTopics: ['orders'] })
  })

  test('leaves a standby its own copy of these events', async () => {
    for (const backup of [intact, marked, intact]) await restore(backup)
    expect(await texts(standby)).toEqual(await texts(log))
    expect(await standby.history()).toEqual(await log.history())
  })
})

describe.each(['cursors', 'producers', 'waiting'] as const)(
  'a backup without a damaged record of %s',
  (kind) => {
    const range =
      kind === 'waiting' ? waitingRange({ keyspaces: keyspaces('') }) : keyspaces('')[kind].range()
    let intact: Backup
    let partial: Backup
    let damaged: EventLog
    let mend: () => Promise<void>

    beforeEach(async () => {
      await log.append('orders', 'a', { producer: { id: 'shop', sequence: 1 } })
      await log.cursor('orders', 'mailer').seek('end')
      await log.schedule('reminders', 'pay', { key: 'invoice:7', delayMs: 86_400_000 })
      intact = await backUp()
      const copy = await copyOf(level)
      const [key] = await copy.keys({ ...range, limit: 1 }).all()
      await copy.put(key!, new Uint8Array(8))
      const value = await level.get(key!)
      mend = () => copy.put(key!, value!)
      damaged = await open(copy)
      await damaged.append('audit', 'b')
      partial = await backUp(damaged, { onDamage: () => undefined })
    })

    test('leaves a standby its own copy, and says so in its point', async () => {
      const own = steadyLevel()
      const into = await open(own)
      await restore(intact, into)
      const before = await own.iterator(range).all()
      expect(hasLoss((await restore(partial, into)).point!)).toBe(true)
      expect([before.length, await own.iterator(range).all()]).toEqual([1, before])
    })

    test('ends the backups of a standby once it has the record again', async () => {
      await restore(partial)
      const { point } = await backUp(standby)
      await backUp(standby, { since: point })
      await damaged.append('audit', 'c')
      await mend()
      await restore(await backUp(damaged, { since: partial.point }))
      await expect(backUp(standby, { since: point })).rejects.toMatchObject({
        code: 'GOETHE_DIVERGED',
      })
    })

    test('gives a log that denies the intact state, but not its events', async () => {
      await restore(partial)
      expect(await standby.history({ includes: intact.point })).toMatchObject({ includes: false })
      expect(await standby.history({ includes: partial.point })).toMatchObject({ includes: true })
      const at = intact.lastId
      expect(await standby.history({ at })).toEqual(await log.history({ at }))
    })
  },
)

test('reading writes nothing to a directory that is open without its bucket', async () => {
  const { lastId } = await log.append('orders', 'a')
  const copy = Object.assign(await copyOf(level), { isOffline: true })
  const offline = await open(copy)
  let writes = 0
  copy.on('write', () => writes++)
  const cursor = offline.cursor('orders', 'mailer')
  const [event] = await cursor.read().toArray()
  await offline.reportProjection('orders', 'list', { version: 1, state: 'ok', lastId })
  expect(writes).toBe(0)
  await cursor.commit(event!)
  expect(await cursor.position()).toMatchObject({ id: lastId })
})
