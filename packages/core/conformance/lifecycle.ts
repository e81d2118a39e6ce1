import { rootOf } from '../src/level/store/database.js'
import { EventLog } from '../src/level/event-log.js'
import { assert, assertEqual, assertRejects } from './assert.js'
import type { Suite, TestDatabase } from './suite.js'
import {
  assertSound,
  eventsOf,
  iterate,
  nextOf,
  numbered,
  payload,
  range,
  sequences,
  texts,
} from './support.js'

export function lifecycleTests({ group, test }: Suite): void {
  group('open and close', () => {
    test('await using closes it', async ({ log }) => {
      await log[Symbol.asyncDispose]()
      await assertRejects('GOETHE_CLOSED', log.topics())
    })

    test('the id stays after reopening', { needs: ['inProcess', 'reopen'] }, async (subject) => {
      const { id } = subject.inProcess
      assert(/^[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$/.test(id), id)
      await subject.reopen()
      assertEqual(subject.inProcess.id, id)
      assert((await subject.another()).inProcess.id !== id, 'another log has the same id')
    })

    test('a second log on the same store is GOETHE_LOCKED', { needs: ['embedded'] }, async (s) => {
      await assertRejects('GOETHE_LOCKED', EventLog.open(s.database, { soleWriter: true }))
      assertEqual((await s.log.append('a', payload('1'))).firstSequence, 1)
      assertEqual(texts(await eventsOf(s.log, 'a')), ['1'])
    })

    test(
      'of two that open at a time one is refused',
      { needs: ['embedded', 'reopen'] },
      async (s) => {
        await s.log.close()
        const outcomes = await Promise.allSettled([
          EventLog.open(s.database, { soleWriter: true }),
          EventLog.open(s.database, { soleWriter: true }),
        ])
        const opened = outcomes.flatMap((outcome) => {
          return outcome.status === 'fulfilled' ? [outcome.value] : []
        })
        assertEqual(opened.length, 1)
        for (const log of opened) await log.close()
      },
    )

    test(
      "the application's sublevels stay beside the log",
      { needs: ['embedded', 'reopen'] },
      async (s) => {
        const own = s.database.sublevel<string, string>('own', { valueEncoding: 'utf8' })
        await own.put('key', 'value')
        await s.log.append('a', payload('1'))
        await own.put('key2', 'value')
        assertEqual(await own.get('key'), 'value')
        assertEqual(await own.keys().all(), ['key', 'key2'])
        await assertSound(s.log)
      },
    )

    test(
      'clear state: a closed log leaves the store to the next',
      { needs: ['embedded', 'reopen'] },
      async (s) => {
        for (const number of range(1, 5)) {
          await s.log.append('a', payload(`${number}`))
          await s.reopen()
        }
        assertEqual(sequences(await eventsOf(s.log, 'a')), range(1, 5))
      },
    )
  })

  group('events and status', () => {
    const needs = ['embedded'] as const

    test(
      "'append' tells each receipt, 'commit' each group",
      { needs },
      async ({ log, embedded }) => {
        const appended: string[] = []
        const committed: number[] = []
        embedded.on('append', ({ topic, count }) => appended.push(`${topic} ${count}`))
        embedded.on('commit', ({ events }) => committed.push(events))
        await Promise.all([
          log.append('a', numbered('a', 2)),
          log.append('b', payload('b')),
          log.appendAll([
            { topic: 'c', payloads: payload('c') },
            { topic: 'a', payloads: payload('a') },
          ]),
        ])
        assertEqual(appended, ['a 2', 'b 1', 'c 1', 'a 1'])
        assertEqual(
          committed.reduce((sum, events) => sum + events, 0),
          5,
        )
      },
    )

    test('appends in flight share a commit', { needs }, async ({ log, embedded }) => {
      await log.append('a', payload('first'))
      const { commits } = embedded.status()
      await Promise.all(range(1, 500).map(() => log.append('a', payload('x'))))
      assert(embedded.status().commits - commits <= 3, 'each append had a commit of its own')
    })

    test(
      "'append' tells each receipt with events",
      { needs: ['inProcess'] },
      async ({ log, inProcess }) => {
        const told: unknown[] = []
        inProcess.on('append', (receipt) => told.push(receipt))
        const first = await log.append('a', numbered('a', 2))
        await log.schedule('a', 'later', { key: 'later', delayMs: 3_600_000 })
        const others = await log.appendAll(['b', 'a'].map((topic) => ({ topic, payloads: 'x' })))
        assertEqual(told, [first, ...others])
      },
    )

    test(
      "events can be read once 'append' is emitted",
      { needs: ['inProcess'] },
      async ({ log, inProcess }) => {
        const seen = new Promise<number>((resolve) => {
          inProcess.once(
            'append',
            () => void eventsOf(log, 'a').then(({ length }) => resolve(length)),
          )
        })
        await log.append('a', payload('1'))
        assertEqual(await seen, 1)
      },
    )

    test("'clock' tells that it is behind", { needs }, async ({ log, embedded, clock }) => {
      const told: number[] = []
      embedded.on('clock', ({ behindMs }) => told.push(behindMs))
      await log.append('a', payload('1'))
      clock.set(clock.now() - 5_000_000_000n)
      await log.append('a', payload('2'))
      assertEqual(told, [5000])
      assertEqual(embedded.status().clockBehindMs, 5000)
      clock.advance(6000)
      await log.append('a', payload('3'))
      assertEqual(embedded.status().clockBehindMs, 0)
    })

    test("'close' is emitted once", { needs: ['inProcess'] }, async ({ log, inProcess }) => {
      let closed = 0
      inProcess.on('close', () => closed++)
      await Promise.all([log.close(), log.close()])
      assertEqual(closed, 1)
    })

    test('a closed log is not writable', { needs }, async ({ log, embedded }) => {
      await log.close()
      assertEqual(embedded.status().writable, false)
    })

    test('status counts what was appended', { needs }, async ({ log, embedded }) => {
      const { lastId } = await log.append('a', [payload('123'), payload('45')])
      const status = embedded.status()
      assertEqual(
        [status.lastId, status.appendedEvents, status.appendedBytes, status.writable],
        [lastId, 2, 5, true],
      )
    })
  })

  group('a store that fails', () => {
    const needs = ['embedded', 'reopen'] as const

    test('a failed write rejects, shows nothing and ends writing', { needs }, async (subject) => {
      const { log, embedded, database } = subject
      await log.append('a', payload('1'))
      const errors: string[] = []
      embedded.on('error', ({ code }) => errors.push(code))
      const restore = failWrites(database)
      const calls = [
        log.append('a', payload('2')),
        log.append('b', payload('3')),
        log.cursor('a', 'm').seek(1),
      ]
      for (const call of calls) await assertRejects('GOETHE_WRITE_FAILED', call)
      restore()
      await assertRejects('GOETHE_WRITE_FAILED', log.append('a', payload('4')))
      assertEqual(errors, ['GOETHE_WRITE_FAILED'])
      assertEqual(texts(await log.read('*').toArray()), ['1'])
      assertEqual(embedded.status().writable, false)
      await subject.reopen()
      assertEqual((await subject.log.append('a', payload('2'))).firstSequence, 2)
      await assertSound(subject.log)
    })

    test('a follower is not told what was not written', { needs }, async (subject) => {
      const { log, database } = subject
      const iterator = iterate(log.read('a', { follow: true }))
      const first = nextOf(iterator)
      await log.append('a', payload('1'))
      await first
      const code = codeOfEndedWaits(database)
      const next = assertRejects(code, iterator.next())
      const restore = failWrites(database)
      await assertRejects('GOETHE_WRITE_FAILED', log.append('a', payload('2')))
      restore()
      if (code === 'GOETHE_CLOSED') await log.close()
      await next
    })

    test('a failed write ends the workers that wait', { needs }, async (subject) => {
      const { log, database } = subject
      await log.append('a', payload('1'))
      const worker = log.consumer('a', 'mailer')
      const code = codeOfEndedWaits(database)
      const running = assertRejects(
        code,
        worker.run(() => undefined),
      )
      await worker.idle()
      const restore = failWrites(database)
      await assertRejects('GOETHE_WRITE_FAILED', log.append('b', payload('2')))
      restore()
      if (code === 'GOETHE_CLOSED') await log.close()
      await running
      await assertRejects(code, () => log.consumer('a', 'other').run(() => undefined))
    })
  })
}

/** A member of a cluster keeps those who wait after a failed write, until it closes the log to open it again. */
function codeOfEndedWaits(database: TestDatabase): string {
  return 'localCopy' in rootOf(database).root ? 'GOETHE_CLOSED' : 'GOETHE_WRITE_FAILED'
}

/** Makes every batch of the database's root fail until it is taken back. */
function failWrites(database: TestDatabase): () => void {
  const root: { batch: unknown; writeNow?: unknown } = rootOf(database).root
  const own = Object.getOwnPropertyDescriptors(root)
  // A store that can write at once would need no batch.
  root.writeNow = () => false
  const batch = root.batch as (...args: unknown[]) => { write(): Promise<void> }
  root.batch = (...args: unknown[]) => {
    const chained = batch.apply(root, args)
    chained.write = () => Promise.reject(new Error('the disk is full'))
    return chained
  }
  return () => {
    for (const name of ['batch', 'writeNow']) {
      if (own[name] === undefined) Reflect.deleteProperty(root, name)
      else Object.defineProperty(root, name, own[name])
    }
  }
}
