/** Where new cursors and consumers begin. */
import type { EventLogApi } from '../src/contract/api/api.js'
import type { ConsumerOptions } from '../src/contract/api/consumer-api.js'
import type { CursorApi } from '../src/contract/api/cursor-api.js'
import type { ReadTopics } from '../src/contract/api/read-api.js'
import { dateOf } from '../src/contract/clock.js'
import { assert, assertEqual, assertRejects } from './assert.js'
import { codeOf, printedBy } from './printed-warnings.js'
import type { Suite } from './suite.js'
import { abortController, iterate, nextOf } from './support.js'

/** This is in the future for the clock of a test's log, and for the real one of a client. */
const midnight = new Date('2100-01-01')
const withClock = { needs: ['clock'] } as const
const inProcess = { needs: ['clock', 'inProcess'] } as const

export function startTests(suite: Suite): void {
  suite.group("a cursor's 'from'", () => cursorTests(suite))
  suite.group("a consumer's 'from' in the future", () => consumerTests(suite))
}

function cursorTests({ test }: Suite): void {
  test('applies only while the cursor is new', async ({ log }) => {
    for (const day of '135') await log.append('orders', day, { time: new Date(`2019-05-0${day}`) })
    for (const topics of ['orders', '*']) {
      const open = (): CursorApi =>
        log.cursor(topics, `billing ${topics}`, { from: '2019-05-03', hold: true })
      assertEqual([await open().position(), await open().lag()], [undefined, 2])
      assertEqual((await open().position()) !== undefined, true)
      assertEqual(await drain(open()), ['3', '5'])
      assertEqual([await open().lag(), await drain(open())], [0, []])
      await open().seek('start')
      assertEqual(await drain(open()), ['1', '3', '5'])
    }
  })

  test('lag() saves the position of another cursor, which may move on', async ({ log }) => {
    await log.append('orders', ['1', '2'])
    await log.cursor('orders', 'old').seek(2)
    const heir = log.cursor('orders', 'new', { from: 'cursor:old' })
    assertEqual(await heir.lag(), 1)
    await log.cursor('orders', 'old').seek('end')
    assertEqual(await drain(heir), ['2'])
  })

  test("'end' is the end at the first read, even if that commits nothing", async ({ log }) => {
    for (const text of ['first', 'second']) {
      assertEqual(await drain(log.cursor('orders', text, { from: 'end' })), [])
      await log.append('orders', text)
      assertEqual(await drain(log.cursor('orders', text, { from: 'end' })), [text])
    }
  })

  test("'end' gets an append that follows the start of its read", async ({ log }) => {
    await log.append('orders', 'old')
    const next = nextOf(
      iterate(log.cursor('orders', 'billing', { from: 'end' }).read({ follow: true })),
    )
    await log.append('orders', 'new')
    assertEqual((await next).text(), 'new')
  })

  test(
    'a future time skips the events before it, and says so once',
    withClock,
    async ({ log, clock }) => {
      const open = (): CursorApi => log.cursor('orders', 'billing', { from: midnight })
      const codes = await printedBy(async () => {
        assertEqual(await drain(open()), [])
        const live = nextOf(iterate(open().read({ follow: true })))
        clock.set(new Date(midnight.getTime() - 1000))
        assertEqual(await drain(open()), [])
        await log.append('orders', 'evening')
        clock.set(midnight)
        await log.append('orders', 'midnight')
        assertEqual((await live).text(), 'midnight')
        assertEqual([await drain(open()), await drain(open())], [['midnight'], []])
      })
      assertEqual(codes, ['GOETHE_STARTS_LATER'])
    },
  )

  test('a later reader fences one that waits for a future time', async ({ log }) => {
    await log.append('orders', 'noon')
    const waiting = log.cursor('orders', 'billing', { from: midnight })
    await printedBy(async () => assertEqual(await drain(waiting), []))
    const [event] = await log.cursor('orders', 'billing').read().toArray()
    await assertRejects('GOETHE_FENCED', waiting.commit(event!))
  })

  test('a move to a future time warns, and its advice works', async ({ log }) => {
    const cursor = log.cursor('orders', 'billing')
    assertEqual(await printedBy(() => cursor.seek('end')), [])
    assertEqual(
      [...new Set(await printedBy(() => cursor.seek(midnight)))],
      ['GOETHE_FUTURE_POSITION'],
    )
    await log.append('orders', 'noon')
    assertEqual(await cursor.lag(), 1)
    await cursor.delete()
    assertEqual(await log.cursor('orders', 'billing', { from: midnight }).lag(), 0)
  })

  test('a start beyond the next sequence warns, and means the end', async ({ log }) => {
    await log.append('orders', ['1', '2', '3'])
    const ways: ((name: string, from: number) => Promise<unknown>)[] = [
      (name, from) => log.cursor('orders', name, { from }).read().toArray(),
      (name, from) => log.cursor('orders', name, { from }).lag(),
      (name, from) => log.cursor('orders', name).read({ from }).toArray(),
      (name, from) => log.cursor('orders', name).seek(from),
    ]
    for (const [at, way] of ways.entries()) {
      const codesOf = async (from: number): Promise<string[]> => [
        ...new Set(await printedBy(async () => void (await way(`${at}-${from}`, from)))),
      ]
      assertEqual([at, await codesOf(4), await codesOf(5)], [at, [], ['GOETHE_FUTURE_POSITION']])
    }
    await log.append('orders', '4')
    for (const at of ways.keys()) assertEqual(await drain(log.cursor('orders', `${at}-5`)), ['4'])
  })

  test('a second reader makes the first one learn of consumers', async ({ log }) => {
    await log.append('orders', ['Faust', 'Egmont'])
    const first = log.cursor('orders', 'billing')
    const [event] = await first.read().toArray()
    await log.cursor('orders', 'billing').read().toArray()
    const { message } = await assertRejects('GOETHE_FENCED', first.commit(event!))
    assert(message.includes('log.consumer'), message)
  })
}

function consumerTests({ test }: Suite): void {
  test(
    'skips the events before that time, also across restarts',
    withClock,
    async ({ log, clock }) => {
      assertEqual(await work(log, 'orders', { from: midnight }), ['GOETHE_STARTS_LATER'])
      await log.append('orders', 'evening')
      assertEqual(await work(log, 'orders', { from: midnight }), ['GOETHE_STARTS_LATER'])
      clock.set(midnight)
      await log.append('orders', 'midnight')
      assertEqual(await work(log, 'orders', { from: midnight }), ['midnight'])
    },
  )

  test('begins by itself when the time has come', inProcess, async ({ log, clock }) => {
    const worker = log.consumer('orders', 'billing', {
      from: dateOf(clock.now() + 61_000_000_000n),
      onWarning() {},
    })
    const next = nextOf(iterate(worker))
    for (const [delayMs, text] of [
      [60_000, 'early'],
      [999, 'almost'],
      [1, 'in time'],
    ] as const) {
      await worker.idle()
      clock.advance(delayMs)
      await log.append('orders', text)
    }
    assertEqual((await next).event.text(), 'in time')
  })

  test('a time within the next minute means the end', inProcess, async ({ log, clock }) => {
    const from = dateOf(clock.now() + 60_000_000_000n)
    assertEqual(await work(log, 'orders', { from }), [])
    await log.append('orders', 'now')
    assertEqual(await work(log, 'orders', { from }), ['now'])
  })

  test('does not stop a consumer that has a position, or inherits one', async ({ log }) => {
    await log.append('orders', 'handled')
    await work(log, 'orders', {})
    await log.append('orders', 'first')
    assertEqual(await work(log, 'orders', { from: midnight }), ['first'])
    await log.append('orders', 'second')
    assertEqual(await work(log, ['orders', 'refunds'], { from: midnight, inheritProgress: true }), [
      'second',
    ])
  })

  test('a sequence beyond the next one warns, and means the end', async ({ log }) => {
    await log.append('orders', ['1', '2', '3'])
    for (const topic of ['refunds', 'trimmed']) {
      await log.append(topic, ['1', '2', '3'])
      if (topic === 'trimmed') await log.trim(topic, { before: 4 })
      assertEqual(await work(log, topic, { from: 4 }), [])
    }
    for (const topic of ['orders', 'missing']) {
      const { promise: warning, resolve: onWarning } = Promise.withResolvers<string>()
      const worker = log.consumer(topic, 'billing', { from: 5, onWarning })
      const next = nextOf(iterate(worker))
      assertEqual(codeOf(await warning), 'GOETHE_FUTURE_POSITION')
      await worker.idle()
      await log.append(topic, 'early')
      assertEqual((await next).event.text(), 'early')
      await worker.close()
    }
  })

  test('the wait ends with the signal, and with the log', async ({ log }) => {
    const controller = abortController()
    const workers = [controller.signal, undefined].map((signal) =>
      log.consumer('orders', 'billing', { from: midnight, signal, onWarning() {} }),
    )
    const aborted = assertRejects('GOETHE_ABORTED', iterate(workers[0]!).next())
    const closed = assertRejects('GOETHE_CLOSED', iterate(workers[1]!).next())
    for (const worker of workers) await worker.idle()
    controller.abort()
    await aborted
    await log.close()
    await closed
  })
}

async function drain(cursor: CursorApi): Promise<string[]> {
  const texts: string[] = []
  for await (const event of cursor.read()) {
    texts.push(event.text())
    await cursor.commit(event)
  }
  return texts
}

/** Runs a worker until it is idle. Returns its events, and the codes of its warnings. */
async function work(
  log: EventLogApi,
  topics: ReadTopics,
  options: ConsumerOptions,
): Promise<string[]> {
  const seen: string[] = []
  const onWarning = (text: string): void => void seen.push(codeOf(text))
  const worker = log.consumer(topics, 'billing', { onWarning, ...options })
  const running = worker.run((event) => void seen.push(event.text()))
  await worker.idle()
  await worker.close()
  await running
  return seen
}
