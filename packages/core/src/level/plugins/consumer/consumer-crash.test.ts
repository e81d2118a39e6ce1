/** Consumers whose process crashes: only what the store has at that moment remains. */
import { MemoryLevel } from 'memory-level'
import { expect, it } from 'vitest'
import { type Delivery, EventLog } from '../../../index.js'
import { iterate, nextOf } from '../../../../conformance/support.js'
import { NotingLevel } from '../../../../tests-support/noting-level.js'

type Database = MemoryLevel<Uint8Array, Uint8Array>

const views = { keyEncoding: 'view', valueEncoding: 'view' } as const
const payloads = ['bad', 'good', 'better'].map((text) => Buffer.from(text))
const twice = { maxAttempts: 2, deadLetter: 'dead' }

/** Returns a copy of what a crash at this moment would leave. */
async function crashed(database: Database): Promise<Database> {
  const copy = new MemoryLevel<Uint8Array, Uint8Array>(views)
  for await (const [key, value] of database.iterator()) await copy.put(key, value)
  return copy
}

async function firstDelivery(database: Database): Promise<[EventLog, Delivery]> {
  const log = await EventLog.open(database)
  return [log, await nextOf(iterate(log.consumer('plays', 'stage', twice)))]
}

it('an event that takes its process with it goes to the dead letters after its attempts', async () => {
  let database: Database = new MemoryLevel(views)
  const log = await EventLog.open(database)
  await log.append('plays', payloads)
  await log.close()
  await database.open()
  const seen: unknown[] = []
  for (let life = 0; life < 3; life++) {
    const [alive, { event, attempt }] = await firstDelivery(database)
    seen.push([event.text(), attempt])
    const left = await crashed(database)
    await alive.close()
    database = left
  }
  expect(seen).toEqual([
    ['bad', 1],
    ['bad', 2],
    ['good', 1],
  ])
  await using last = await EventLog.open(database)
  expect((await last.read('dead').toArray()).map((event) => event.text())).toEqual(['bad'])
})

it('a log that closes counts the attempts of `run`, and never repeats the last one', async () => {
  const database: Database = new MemoryLevel(views)
  const log = await EventLog.open(database)
  await log.append('plays', payloads)
  await log.close()
  const seen: string[] = []
  for (let life = 0; life < 3; life++) {
    await database.open()
    const alive = await EventLog.open(database)
    const running = alive.consumer('plays', 'stage', twice).run(
      async (event, { attempt }) => {
        seen.push(`${event.text()} ${attempt}`)
        await alive.close()
      },
      { onError: () => undefined },
    )
    await expect(running).rejects.toMatchObject({ code: 'GOETHE_CLOSED' })
  }
  expect(seen).toEqual(['bad 1', 'bad 2', 'good 1'])
})

it('a last attempt of `run` becomes a dead letter when its signal fires', async () => {
  await using log = await EventLog.open(new MemoryLevel(views))
  await log.append('plays', 'bad')
  const seen: number[] = []
  for (let life = 0; life < 2; life++) {
    const stop = new AbortController()
    const running = log.consumer('plays', 'stage', { ...twice, signal: stop.signal }).run(
      (_, { attempt }) => {
        seen.push(attempt)
        stop.abort()
      },
      { onError: () => undefined },
    )
    await expect(running).rejects.toMatchObject({ code: 'GOETHE_ABORTED' })
  }
  await log.consumer('plays', 'stage', twice).idle()
  expect([seen, await log.topics()]).toEqual([
    [1, 2],
    ['dead', 'plays'],
  ])
})

it('a crash counts an attempt of all that was held, and of nothing else', async () => {
  const database: Database = new MemoryLevel(views)
  await using log = await EventLog.open(database)
  await log.append('plays', payloads)
  const deliveries = iterate(log.consumer('plays', 'stage'))
  const [first] = [await nextOf(deliveries), await nextOf(deliveries)]
  await first!.ack()
  await using next = await EventLog.open(await crashed(database))
  const again = iterate(next.consumer('plays', 'stage'))
  const attempts = [await nextOf(again), await nextOf(again)]
  expect(attempts.map(({ event, attempt }) => [event.text(), attempt])).toEqual([
    ['good', 2],
    ['better', 1],
  ])
})

it('a crash counts no attempt of an event that no program had got, however many were under way', async () => {
  const database: Database = new MemoryLevel(views)
  await using log = await EventLog.open(database)
  await log.append('plays', Array<Uint8Array>(300).fill(payloads[0]!))
  const deliveries = iterate(log.consumer('plays', 'stage', twice))
  for (let count = 0; count < 100; count++) await nextOf(deliveries)
  // The attempts are stored with the next write.
  await log.append('others', 'event')
  await using left = await EventLog.open(await crashed(database))
  const again = iterate(left.consumer('plays', 'stage', twice))
  const attempts: number[] = []
  while (attempts.length < 200) attempts.push((await nextOf(again)).attempt)
  expect(attempts).toEqual([...Array<number>(100).fill(2), ...Array<number>(100).fill(1)])
})

it('an attempt is stored without waiting for the disk, an ack waits for it', async () => {
  const database = new NotingLevel()
  await using log = await EventLog.open(database)
  await log.append('plays', payloads)
  const deliveries = iterate(log.consumer('plays', 'stage', twice))
  const first = await nextOf(deliveries)
  database.synced = []
  await nextOf(deliveries)
  await first.ack()
  expect(database.synced).toEqual([false, true])
})

it('a last attempt begins only after the sync of its count', async () => {
  const database = new NotingLevel()
  await using log = await EventLog.open(database)
  await log.append('plays', Array<string>(20).fill('play'))
  const lastWrites: unknown[] = []
  const worker = log.consumer('plays', 'stage', { maxAttempts: 1 })
  const handle = (): void => void lastWrites.push(database.synced[database.ended - 1])
  const running = worker.run(handle, { concurrency: 10 })
  await worker.idle()
  await Promise.all([worker.close(), running])
  expect(lastWrites).toEqual(Array<boolean>(20).fill(true))
})

it('whoever waits for each ack has nothing counted ahead', async () => {
  const database: Database = new MemoryLevel(views)
  await using log = await EventLog.open(database)
  await log.append('plays', Array<Uint8Array>(30).fill(payloads[0]!))
  const deliveries = iterate(log.consumer('plays', 'stage', twice))
  for (let count = 0; count < 10; count++) await (await nextOf(deliveries)).ack()
  const held = await nextOf(deliveries)
  await log.append('others', 'event')
  await using left = await EventLog.open(await crashed(database))
  const again = iterate(left.consumer('plays', 'stage', twice))
  const attempts = [await nextOf(again), await nextOf(again)]
  expect(
    attempts.map(({ event, attempt }) => [event.sequence - held.event.sequence, attempt]),
  ).toEqual([
    [0, 2],
    [1, 1],
  ])
})
