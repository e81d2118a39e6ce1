import { MemoryLevel } from 'memory-level'
import { expect, it } from 'vitest'
import type { Reader } from '../../../../contract/read/reader.js'
import { EventLog, GoetheError } from '../../../../index.js'
import { manualClock } from '../../../../testing.js'
import { LetterIndex } from './letter-index.js'

const open = (): Promise<EventLog> => EventLog.open(new MemoryLevel(), { clock: manualClock() })

/** Appends an event to each of these topics, and lets it fail into the topic `failed`. */
async function fail(log: EventLog, topics: readonly string[]): Promise<void> {
  await log.appendAll(topics.map((topic) => ({ topic, payloads: topic })))
  await using worker = log.consumer({ prefix: 's-' }, 'mailer', {
    maxAttempts: 1,
    deadLetter: 'failed',
  })
  const deliveries = worker[Symbol.asyncIterator]()
  for (const _ of topics) await (await deliveries.next()).value!.nack()
}

const lettersOf = async (log: EventLog): Promise<string[]> =>
  (await log.read('failed').toArray()).map((letter) => letter.text())

/** Searches the real log through an index of its own, and counts the events that the index reads. */
function searchIn(log: EventLog, countMax?: number) {
  const index = new LetterIndex(countMax)
  const seen = { count: 0, isDamaged: false }
  const load = async (topic: string) => {
    const { first, last } = await log.describe(topic)
    return {
      topic,
      lastId: last.id,
      record: { createdId: 1n },
      trimmed: { id: first!.sequence > 1 ? first!.id - 1n : 0n },
    }
  }
  const read = (_: unknown, __: unknown, afterId: bigint) => ({
    async *blocks() {
      const events = await log
        .read('failed', { from: afterId === 0n ? 'start' : { after: afterId } })
        .toArray()
      seen.count += events.length
      yield [{ events: () => events }]
      if (seen.isDamaged) throw new GoetheError('GOETHE_CORRUPT', 'Damaged')
    },
    afterId,
  })
  async function find(topic: string) {
    const { ids, rest } = await index.find({ states: { load }, read } as never, 'failed', topic, 0n)
    return {
      count: ids.length,
      restAfter: (rest as (Reader & { afterId: bigint }) | undefined)?.afterId,
    }
  }
  return { find, seen }
}

it('deletions redact the dead letters that have come since an earlier deletion, and only their own', async () => {
  await using log = await open()
  await fail(log, ['s-1', 's-2', 's-3', 's-1'])
  await log.deleteTopic('s-1')
  await fail(log, ['s-2', 's-1'])
  await log.deleteTopic('s-2')
  expect(await lettersOf(log)).toEqual(['', '', 's-3', '', '', 's-1'])
  await log.deleteTopic('failed')
  await fail(log, ['s-3', 's-1'])
  await log.deleteTopic('s-3')
  expect(await lettersOf(log)).toEqual(['', 's-1'])
})

it('a dead letter that is damaged after its indexing does not keep the content of the others', async () => {
  const level = new MemoryLevel<string, string>()
  await using log = await EventLog.open(level, { clock: manualClock() })
  for (const topic of ['s-1', 's-2', 's-2']) await fail(log, [topic])
  await log.deleteTopic('s-1')
  const raw = { keyEncoding: 'view', valueEncoding: 'view' } as const
  const range = { gt: Buffer.from('!events!failed:'), lt: Buffer.from('!events!failed;') }
  const keys = await level.keys<Uint8Array>({ ...range, ...raw }).all()
  await level.put<Uint8Array, Uint8Array>(keys[1]!, new Uint8Array(20), raw)
  await expect(log.deleteTopic('s-2')).rejects.toMatchObject({ code: 'GOETHE_CORRUPT' })
  expect((await log.seek('failed', 'end', { nearest: 'previous' }))!.text()).toBe('')
})

it('reads each dead letter once, however many topics it is asked for', async () => {
  await using log = await open()
  const { find, seen } = searchIn(log)
  await fail(log, ['s-1', 's-2', 's-1'])
  expect(await Promise.all(['s-1', 's-2', 's-3'].map(find))).toEqual([
    { count: 2 },
    { count: 1 },
    { count: 0 },
  ])
  await fail(log, ['s-2'])
  expect([await find('s-2'), seen.count]).toEqual([{ count: 2 }, 4])
})

it('leaves the dead letters beyond its limit to a reader, until a trim makes room', async () => {
  await using log = await open()
  const { find } = searchIn(log, 3)
  await fail(log, ['s-1', 's-2', 's-1', 's-1'])
  const second = await log.seek('failed', 2)
  expect(await find('s-1')).toEqual({ count: 1, restAfter: second!.id })
  expect(await find('s-2')).toEqual({ count: 1, restAfter: second!.id })
  await log.trim('failed', { before: 3 })
  expect(await find('s-1')).toEqual({ count: 2 })
})

it('leaves a damaged topic to a reader each time', async () => {
  await using log = await open()
  const { find, seen } = searchIn(log)
  await fail(log, ['s-1', 's-2'])
  seen.isDamaged = true
  expect([await find('s-1'), await find('s-2')]).toMatchObject([
    { restAfter: 0n },
    { restAfter: 0n },
  ])
})
