import { getEventListeners } from 'node:events'
import { Readable, Writable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import type { LogEvent } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import { type Program, allWays, embeddedWays } from '../program.js'
import { dataOf, endOf, loop, numbered, poll, startService } from './support.js'

export const cursors: Program[] = [
  {
    title: 'a job continues after its last commit',
    async run({ log }) {
      const job = () => poll(log.cursor('orders', 'billing'), { limit: 4 })
      return [await job(), await job(), await job()]
    },
    gives: [[1, 2, 3, 4], [5, 6], []],
    ways: allWays,
  },
  {
    title: 'a loop leaves at a failed event, and gets it again',
    async run({ log }) {
      const cursor = log.cursor('orders', 'billing')
      for await (const event of cursor.read()) {
        if (event.data === 4) break
        await cursor.commit(event)
      }
      return poll(cursor)
    },
    gives: [4, 5, 6],
  },
  {
    title: 'a job seeks back to a failed event of its page, and polls again',
    async run({ log }) {
      const cursor = log.cursor('orders', 'billing')
      const page = await cursor.read().toArray()
      await cursor.seek(page[3]!.id)
      return [await poll(cursor), await cursor.lag()]
    },
    gives: [[4, 5, 6], 0],
  },
  {
    title: 'a slow handler cannot commit over the retry of an earlier event',
    async run({ log }) {
      const cursor = log.cursor('orders', 'billing')
      const page = await cursor.read().toArray()
      await cursor.seek(page[3]!.id)
      return [await endOf(cursor.commit(page[5]!)), await poll(cursor)]
    },
    gives: ['GOETHE_FENCED', [4, 5, 6]],
  },
  {
    title: 'an old instance learns that a new one has taken over',
    async run({ log }) {
      const old = log.cursor('orders', 'billing')
      const page = await old.read().toArray()
      await poll(log.cursor('orders', 'billing'), { limit: 2 })
      return [await endOf(old.commit(page.at(-1)!)), await old.lag()]
    },
    gives: ['GOETHE_FENCED', 4],
  },
  {
    title: 'a service aborts its loop, and skips to the end',
    async run({ log }) {
      const cursor = log.cursor('orders', 'billing')
      const service = await startService(cursor, 'idle')
      service.abort()
      await cursor.seek('end')
      return service.end()
    },
    gives: 'GOETHE_ABORTED',
  },
  {
    title: 'a service closes its reader, and deletes its cursor',
    async run({ log }) {
      const cursor = log.cursor('orders', 'billing')
      const service = await startService(cursor, 'idle')
      await Promise.all([service.reader.close(), cursor.delete()])
      return [await service.end(), await log.cursors()]
    },
    gives: ['done', []],
    ways: allWays,
  },
  {
    title: 'a service closes the log under its loop',
    async run({ log }) {
      const service = await startService(log.cursor('orders', 'billing'), 'idle')
      await log.close()
      return service.end()
    },
    gives: 'GOETHE_CLOSED',
  },
  {
    title: 'two services abort their loops, and close the log',
    async run({ log }) {
      const idle = await startService(log.cursor('orders', 'billing'), 'idle')
      const busy = await startService(log.cursor('orders', 'mailing'), 'busy')
      idle.abort()
      busy.abort()
      await log.close()
      return [await idle.end(), await busy.end()]
    },
    gives: ['GOETHE_ABORTED', 'GOETHE_ABORTED'],
  },
  {
    title: 'a job collects events until its signal fires, and then commits them',
    async run({ log }) {
      const cursor = log.cursor('orders', 'billing')
      const stop = new AbortController()
      const batch: LogEvent[] = []
      const reader = cursor.read({ follow: true, limit: 100, signal: stop.signal })
      const end = await endOf(loop(reader, (event) => batch.push(event) === 4 && stop.abort()))
      await cursor.commit(batch.at(-1)!)
      return [end, await cursor.lag()]
    },
    gives: ['GOETHE_ABORTED', 2],
    ways: allWays,
  },
  {
    title: 'a long poll replaces one that it has given up',
    async run({ log }) {
      const cursor = log.cursor('orders', 'billing')
      await poll(cursor)
      const givenUp = endOf(poll(cursor, { follow: true, limit: 1 }))
      await cursor.lag()
      const next = poll(cursor, { follow: true, limit: 1 })
      const end = await givenUp
      await log.append('orders', { data: 7 })
      return [end, await next]
    },
    gives: ['GOETHE_FENCED', [7]],
  },
  {
    title: 'a loop stores the next offset with a seek',
    async run({ log }) {
      const cursor = log.cursor('orders', 'billing')
      return [
        await loop(cursor.read(), ({ sequence }) => cursor.seek(sequence + 1)),
        await cursor.lag(),
      ]
    },
    gives: [[1, 2, 3, 4, 5, 6], 0],
  },
  {
    title: 'a loop seeks past each of its batches',
    async run({ log }) {
      await log.append('orders', numbered(7, 600))
      const cursor = log.cursor('orders', 'billing')
      let count = 0
      for await (const batch of cursor.read().batches()) {
        count += batch.length
        await cursor.seek({ after: batch.at(-1)! })
      }
      return [count, await cursor.lag()]
    },
    gives: [600, 0],
  },
  {
    title: 'a pipeline commits in its last stream',
    async run({ log }) {
      const cursor = log.cursor('orders', 'billing')
      const write = (event: LogEvent, _: unknown, done: (error?: Error) => void) =>
        void cursor.commit(event).then(() => done(), done)
      await pipeline(cursor.read(), new Writable({ objectMode: true, write }))
      return cursor.lag()
    },
    gives: 0,
  },
  {
    title: 'a stream handles four events at once, and commits in order',
    async run({ log }) {
      const cursor = log.cursor('orders', 'billing')
      await Readable.from(cursor.read())
        .map(async (event: LogEvent) => event, { concurrency: 4 })
        .forEach((event: LogEvent) => cursor.commit(event))
      return cursor.lag()
    },
    gives: 0,
  },
  {
    title: 'a loop commits without waiting, and repeats its last commit at the end',
    async run({ log }) {
      const cursor = log.cursor('orders', 'billing')
      const page = await cursor.read().toArray()
      await Promise.all([...page, page.at(-1)!].map((event) => cursor.commit(event)))
      return cursor.lag()
    },
    gives: 0,
    ways: allWays,
  },
  {
    title: 'a job skips two events of a page, and commits each other one',
    async run({ log }) {
      const cursor = log.cursor('orders', 'billing')
      for (const event of await cursor.read().toArray()) {
        if (event.data === 3 || event.data === 4) await cursor.seek({ after: event })
        else await cursor.commit(event)
      }
      return cursor.lag()
    },
    gives: 0,
  },
  {
    title: 'a loop empties the arrays that it gets',
    async run({ log }) {
      const cursor = log.cursor('orders', 'billing')
      for await (const batch of cursor.read().batches())
        while (batch.length > 0) await cursor.commit(batch.shift()!)
      return cursor.lag()
    },
    gives: 0,
  },
  {
    title: 'a job commits an event that has travelled as JSON',
    async run({ log }) {
      const cursor = log.cursor('orders', 'billing')
      const [event] = await cursor.read().toArray()
      await cursor.commit(JSON.parse(JSON.stringify(event)))
      return cursor.lag()
    },
    gives: 5,
  },
  {
    title: 'each run of a job reads an overlapping window',
    async run({ log }) {
      const cursor = log.cursor('orders', 'billing')
      const job = () => loop(cursor.read({ from: '-2d' }), (event) => cursor.commit(event))
      const first = await job()
      await log.append('orders', { data: 7 })
      return [first, await job(), await cursor.lag()]
    },
    gives: [[5, 6], [5, 6, 7], 0],
  },
  {
    title: 'two requests peek at the same page',
    async run({ log }) {
      const cursor = log.cursor('orders', 'billing')
      return Promise.all([1, 2].map(() => dataOf(cursor.read({ limit: 2 }))))
    },
    gives: [
      [1, 2],
      [1, 2],
    ],
  },
  {
    title: 'a health check looks ahead while the loop runs',
    async run({ log }) {
      const cursor = log.cursor('orders', 'billing')
      const seen: unknown[] = []
      await loop(cursor.read({ limit: 2 }), async (event) => {
        await cursor.commit(event)
        const [next] = await dataOf(log.read('orders', { from: { cursor: 'billing' }, limit: 1 }))
        seen.push({ next, lag: await log.cursor('orders', 'billing', { from: 'end' }).lag() })
      })
      return seen
    },
    gives: [
      { next: 2, lag: 5 },
      { next: 3, lag: 4 },
    ],
  },
  {
    title: "a loop goes on after a seek to an operator's wrong input",
    async run({ log }) {
      const cursor = log.cursor('orders', 'billing')
      let refusal = ''
      await loop(cursor.read(), async (event) => {
        if (event.data === 2) refusal = await endOf(cursor.seek('last week'))
        await cursor.commit(event)
      })
      return [refusal, await cursor.lag()]
    },
    gives: ['ArgumentError', 0],
  },
  {
    title: 'a live loop drops its backlog, and gets the next event',
    async run({ log }) {
      const cursor = log.cursor('orders', 'billing')
      return loop(cursor.read({ follow: true, limit: 2 }), async (event) => {
        if (event.data !== 1) return cursor.commit(event)
        await cursor.seek('end')
        return log.append('orders', { data: 7 })
      })
    },
    gives: [1, 7],
  },
  {
    title: 'an operator resets a cursor to a day, to the end and to the start',
    async run({ log }) {
      const pages = [await poll(log.cursor('orders', 'billing'), { limit: 2 })]
      for (const position of ['2019-05-04', 'end', 'start']) {
        await log.cursor('orders', 'billing').seek(position)
        pages.push(await poll(log.cursor('orders', 'billing'), { limit: 2 }))
      }
      return pages
    },
    gives: [[1, 2], [4, 5], [], [1, 2]],
  },
  {
    title: 'a job that starts at the end polls only if it has a lag',
    async run({ log }) {
      const cursor = () => log.cursor('orders', 'billing', { from: 'end' })
      const before = await cursor().lag()
      await log.append('orders', numbered(7, 8))
      return [before, await cursor().lag(), await poll(cursor())]
    },
    gives: [0, 2, [7, 8]],
    ways: allWays,
  },
  {
    title: 'a job that starts two days ago keeps that start after a look at its lag',
    async run({ log, clock }) {
      const cursor = () => log.cursor('orders', 'billing', { from: '-2d' })
      const lag = await cursor().lag()
      clock.set(new Date('2019-05-20'))
      return [lag, await poll(cursor())]
    },
    gives: [2, [5, 6]],
    ways: embeddedWays,
  },
  {
    title: 'an hourly job starts at the present Date, and polls only if it has a lag',
    async run({ log, clock }) {
      async function tick(from: Date): Promise<unknown[]> {
        clock.set(from)
        const cursor = log.cursor('orders', 'billing', { from })
        return (await cursor.lag()) > 0 ? poll(cursor) : []
      }
      const first = await tick(new Date('2019-05-07T01:00Z'))
      await log.append('orders', { data: 7 })
      return [first, await tick(new Date('2019-05-07T02:00Z'))]
    },
    gives: [[], [7]],
  },
  {
    title: 'metrics ask for the lag while a new cursor begins to read',
    async run({ log }) {
      const billing = () => log.cursor('orders', 'billing', { from: 3 })
      const cursor = billing()
      const [, handled] = await Promise.all([cursor.lag(), poll(cursor), billing().lag()])
      return [handled, await cursor.lag()]
    },
    gives: [[3, 4, 5, 6], 0],
  },
  {
    title: 'a tool asks a read-only log for the lag of a new cursor',
    async run({ goethe, clock, open }) {
      const store = new MemoryLevel()
      const writer = await open(store)
      await writer.append('orders', numbered(1, 6))
      await writer.close()
      await store.open()
      await using reader = await goethe.EventLog.open(store, { clock, readOnly: true })
      return await reader.cursor('orders', 'billing', { from: 3 }).lag()
    },
    gives: 4,
    ways: ['memory'],
  },
  {
    title: 'a daily job reads until midnight',
    async run({ log }) {
      const cursor = log.cursor('orders', 'billing')
      return [
        await poll(cursor, { until: '2019-05-03' }),
        await poll(cursor, { until: '2019-05-04' }),
      ]
    },
    gives: [[1, 2], [3]],
  },
  {
    title: 'many reads share one signal, and leave no listener on it',
    async run({ log }) {
      const { signal } = new AbortController()
      const cursor = log.cursor('orders', 'billing')
      for (let round = 0; round < 12; round++) {
        await cursor.read({ signal }).toArray()
        for await (const _ of cursor.read({ signal, follow: true })) break
        await loop(log.read('*', { signal, limit: 3 }), () => undefined)
      }
      return getEventListeners(signal, 'abort').length
    },
    gives: 0,
  },
]
