import { MemoryLevel } from 'memory-level'
import { describe, expect, it } from 'vitest'
import { assertSound, iterate, nextOf, range, texts } from '../../../../../conformance/support.js'
import { EventLog } from '../../../../index.js'
import { recordsHashOf } from '../../../../contract/backup/export-end.js'

const personal = { type: 'Said', tags: ['person:4', 'course:1'], payload: 'secret' }
const other = { type: 'Said', tags: ['course:1'], payload: 'other' }
const erasure = { match: { tags: ['person:4'] }, reason: 'asked', keepTags: [] }
const open = (): Promise<EventLog> => EventLog.open(new MemoryLevel())

async function exported(log: EventLog, after?: bigint): Promise<Buffer> {
  const chunks: Uint8Array[] = []
  await log.exportTo((chunk) => chunks.push(chunk), { after })
  return Buffer.concat(chunks)
}

async function* once(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  yield Uint8Array.from(bytes)
}

describe.each([6, 3000])('an open reader of %i events', (count) => {
  const reads = [{}, { reverse: true }, { limit: count - 1 }, { match: { types: ['Said'] } }]

  it.each(reads)('continues with the redacted events, up to its old end: %j', async (options) => {
    for (const topics of ['a', '*', { prefix: 'a' }]) {
      await using log = await open()
      for (const _ of range(1, 3))
        await log.append(
          'a',
          range(1, count / 3).map(() => personal),
        )
      const before = await log.read(topics, options).toArray()
      const seen: string[] = []
      for await (const event of log.read(topics, options)) {
        if (seen.push(`${event.sequence}${event.text()}`) > 1) continue
        await log.redact('a', erasure)
        await log.append('a', other)
      }
      expect(seen.slice(1)).toEqual(before.slice(1).map(({ sequence }) => String(sequence)))
    }
  })
})

it('a live reader gets nothing more of a deleted topic', async () => {
  await using log = await open()
  const live = iterate(log.read('*', { follow: true }))
  await Promise.all([nextOf(live), log.append('a', [other, personal])])
  await log.append('a', personal)
  await log.deleteTopic('a')
  await log.append('a', 'new')
  expect((await nextOf(live)).text()).toBe('new')
})

describe('a consumer', () => {
  it.each([undefined, 'course'])('drops what it has read ahead, ordered by %s', async (orderBy) => {
    await using log = await open()
    await log.append('a', [other, personal, 'last'])
    const deliveries = iterate(log.consumer('a', 'c', { orderBy }))
    const first = await nextOf(deliveries)
    if (orderBy !== undefined) await nextOf(deliveries)
    await log.redact('a', erasure)
    await first.ack()
    const { event, attempt } = await nextOf(deliveries)
    expect([event.sequence, event.text(), attempt]).toEqual([2, '', 1])
  })

  it('takes back what a client has fetched ahead', async () => {
    await using log = await open()
    await log.append('a', [other, personal])
    const consumer = log.consumer('a', 'c')
    const lost: number[] = []
    for (const one of await consumer.reserve(2)) one.onLost(() => lost.push(one.event.sequence))
    await log.redact('a', erasure)
    expect(lost).toEqual([2])
    expect((await consumer.reserve(1))[0]!.event.text()).toBe('')
  })

  it.each(['redacted', 'trimmed and redacted', 'deleted'])(
    'writes no content into the dead letter of an event that was %s meanwhile',
    async (how) => {
      await using log = await open()
      await log.append('a', personal)
      const { nack } = await nextOf(
        iterate(log.consumer('*', 'c', { hold: false, maxAttempts: 1, deadLetter: 'dead' })),
      )
      if (how.startsWith('trimmed')) await log.trim('a', { before: 2 })
      await (how === 'deleted' ? log.deleteTopic('a') : log.redact('a', erasure))
      await nack({ error: 'No such secret' })
      expect(texts(await log.read('dead').toArray())).toEqual([''])
      expect((await exported(log)).includes('secret')).toBe(false)
    },
  )
})

it.each(['redact', 'deleteTopic'])(
  '%s reaches dead letters of dead letters in a restored log',
  async (how) => {
    await using source = await open()
    await source.append('a', personal)
    for (const [topic, deadLetter] of [
      ['a', 'b'],
      ['b', 'c'],
    ] as const) {
      const { nack } = await nextOf(
        iterate(source.consumer(topic, 'c', { maxAttempts: 1, deadLetter })),
      )
      await nack({ error: 'secret' })
    }
    await using log = await open()
    await log.importFrom(once(await exported(source)))
    await (how === 'redact' ? log.redact('a', erasure) : log.deleteTopic('a'))
    expect((await exported(log)).includes('secret')).toBe(false)
    expect((await log.seek('c', 1))!.metadata).toMatchObject({ deadLetter: { topic: 'b' } })
  },
)

it.each(['incremental', 'full'])('a later %s export redacts a restored log', async (kind) => {
  await using source = await open()
  await using copy = await open()
  const { lastId } = await source.append('a', [personal, other, personal])
  await source.trim('a', { before: 2 })
  await source.describe('a')
  const first = await exported(source)
  await copy.importFrom(once(first))
  await source.redact('a', { ...erasure, keepTags: ['course'] })
  await source.append('a', other)
  const second = await exported(source, kind === 'full' ? 0n : lastId)
  expect(await copy.importFrom(once(second))).toMatchObject({ events: 1 })
  await copy.importFrom(once(first))
  expect(JSON.stringify(await copy.read('a').toArray())).toBe(
    JSON.stringify(await source.read('a').toArray()),
  )
  for (const log of [source, copy]) {
    expect((await exported(log)).includes('secret')).toBe(false)
    expect(await log.describe('a')).toMatchObject({ count: 3, bytes: 10 })
    await assertSound(log)
  }
})

it('a backup notices a redaction that removes only tags', async () => {
  await using log = await open()
  await log.append('a', { tags: personal.tags })
  const hashes = new Set([recordsHashOf(await exported(log))])
  for (const keepTags of [['person'], []]) {
    await log.redact('a', { ...erasure, keepTags })
    hashes.add(recordsHashOf(await exported(log)))
  }
  expect(hashes.size).toBe(3)
})

it.each(['an earlier version', 'an import'])(
  'deleteTopic reaches dead letters of %s',
  async (writer) => {
    const database = new MemoryLevel()
    await using log = await EventLog.open(database)
    const { lastId } = await log.append('a', personal)
    const deadLetter = { topic: 'a', id: String(lastId), sequence: 1, consumer: 'c', attempts: 1 }
    await log.append('dead', [other, { ...personal, metadata: { deadLetter } }], {
      keepRecords: true,
    })
    if (writer !== 'an import') await database.clear({ gte: '!meta!letters', lt: '!meta!lf' })
    await log.deleteTopic('a')
    expect(texts(await log.read('dead').toArray())).toEqual(['other', ''])
    await assertSound(log)
  },
)

it.each(['a', '*'])('no cursor of %s keeps a redacted tag', async (topics) => {
  await using log = await open()
  const { match } = erasure
  await log.append('a', [other, personal])
  await (await nextOf(iterate(log.consumer(topics, 'c', { match })))).ack()
  await log.cursor(topics, 'holding', { hold: true, match }).read().toArray()
  expect(await log.trim('a', { before: 3 })).toMatchObject({ count: 1, heldBy: 'holding' })
  await log.redact('a', erasure)
  expect((await exported(log)).includes('person:4')).toBe(false)
})
