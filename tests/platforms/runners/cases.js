// What must work under each test runner, on each kind of log. The runner provides `test`, `expect` and the hooks.
import { readFile } from 'node:fs/promises'
import { decide } from 'goethe/core'
import { Projection, levelStore } from 'goethe/projections'
import { allIdle } from 'goethe/testing'
import { workflows } from 'goethe/workflows'
import { MemoryLevel } from 'memory-level'

const patient = { timeoutMs: 60_000 }

/** `timers` is `vi` or `jest`. The settings of the run decide whether fake timers are on when Goethe loads. */
export function testLog(open, timers) {
  describe.each(['real', 'fake'])('with %s timers', (kind) => {
    const named = (name) => `${name}-${kind}`
    let log

    beforeEach(async () => {
      if (kind === 'real') timers.useRealTimers()
      else timers.useFakeTimers()
      log = await open()
    })

    afterEach(async () => {
      await log.close()
      timers.useRealTimers()
    })

    test('a live reader gets texts and bytes of each realm', async () => {
      const topic = named('bytes')
      await log.append(topic, 'a')
      const reading = log.read(topic, { from: new Date(0), follow: true, limit: 4 }).toArray()
      await log.append(topic, Buffer.from('b'))
      await log.append(topic, [new TextEncoder().encode('c'), { payload: Uint8Array.of(100) }])
      expect((await reading).map((event) => event.text())).toEqual(['a', 'b', 'c', 'd'])
      expect(await log.describe(topic)).toMatchObject({ count: 4 })
    })

    test('a consumer starts a workflow', async () => {
      const topic = named('orders')
      async function ship(run, order) {
        expect(order).toStrictEqual({ item: 'Faust' })
        return Promise.all([
          run.step('pack', () => order.item),
          run.step('bill', () => [new Date(0), Buffer.from('12')]),
        ])
      }
      const flows = workflows(log, { ship })
      const worker = await flows.work()
      const consumer = log.consumer(topic, 'shipping')
      const running = consumer.run(({ data }) => flows.start('ship', named('order'), data))
      await log.append(topic, { data: { item: 'Faust' } })
      await allIdle(log, [consumer, worker], patient)
      expect(await flows.result(named('order'))).toStrictEqual([
        'Faust',
        [new Date(0), Buffer.from('12')],
      ])
      await Promise.all([consumer.close(), running, worker.close()])
    })

    test('a decision waits for a promise of Node.js', async () => {
      const topic = named('files')
      const model = { initial: () => 0, evolve: (count) => count + 1 }
      await decide(log, topic, model, () => readFile('package.json'))
      expect((await log.read(topic).toArray())[0].data).toMatchObject({ private: true })
    })

    test('a projection catches up', async () => {
      await log.append(named('sales'), ['a', 'b'])
      const level = new MemoryLevel()
      await level.open()
      const store = levelStore(level, 'counts')
      const apply = (events, transaction) => transaction.put('last', events.at(-1).sequence)
      const projection = new Projection(log, named('sales'), { store, apply })
      await projection.catchUp()
      expect(await store.get('last')).toBe(2)
      await projection.close()
    })

    test('trims and redactions take effect', async () => {
      const topic = named('people')
      await log.append(topic, ['a', { payload: 'b', tags: ['lotte'] }, 'c'])
      await log.trim(topic, { before: 2 })
      await log.redact(topic, { match: { tags: ['lotte'] }, reason: 'asked', keepTags: [] })
      await log.waitForErasure()
      expect((await log.read(topic).toArray()).map((event) => event.text())).toEqual(['', 'c'])
    })
  })
}
