/** `deleteTopic` with `lastId` and `ifUnused`. */
import type { EventLogApi } from '../src/contract/api/api.js'
import type { DeleteTopicOptions } from '../src/contract/api/topic-api.js'
import { isGoetheError } from '../src/contract/errors.js'
import { assert, assertEqual, assertRejects, assertRejectsWithArgumentError } from './assert.js'
import type { Suite } from './suite.js'
import { assertSound, eventsOf, numbered, range, texts } from './support.js'

const later = { key: 'k', delayMs: 3_600_000 }
const ifUnused = true

export function conditionalDeletionTests({ group, test }: Suite): void {
  group('deleteTopic with conditions', () => {
    test('lastId removes nothing of a topic with a newer event', async ({ log }) => {
      const old = await log.append('a', 'old')
      const { lastId } = await log.append('a', 'new')
      await log.schedule('a', 'later', later)
      await log.cursor('a', 'mailer').seek(2)
      const call = log.deleteTopic('a', { lastId: old.lastId })
      const { details } = await assertRejects('GOETHE_CONFLICT', call)
      assertEqual([details.topic, details.lastId], ['a', lastId])
      assertEqual(await countsOf(log), { events: 2, scheduled: 1, cursors: 1 })
      await log.deleteTopic('a', { lastId })
      assertEqual(await countsOf(log), { events: 0, scheduled: 0, cursors: 0 })
      assertEqual(await log.topics(), [])
      await assertSound(log)
    })

    test('lastId fits an emptied topic, but no topic that was created again', async ({ log }) => {
      const { lastId } = await log.append('a', 'old')
      await log.trim('a', { before: 2 })
      await log.deleteTopic('a', { lastId })
      await assertRejects('GOETHE_TOPIC_NOT_FOUND', log.deleteTopic('a', { lastId }))
      await log.append('a', 'new')
      for (const wrong of [lastId, 0n, 2n ** 64n - 1n])
        await assertRejects('GOETHE_CONFLICT', log.deleteTopic('a', { lastId: wrong }))
      assertEqual(texts(await eventsOf(log, 'a')), ['new'])
    })

    test('ifUnused keeps a topic with a scheduled event', async ({ log }) => {
      await log.schedule('a', 'later', later)
      await assertRejects('GOETHE_CONFLICT', log.deleteTopic('a', { ifUnused }))
      const { lastId } = await log.append('a', 'old')
      await assertRejects('GOETHE_CONFLICT', log.deleteTopic('a', { lastId, ifUnused }))
      assertEqual(await countsOf(log), { events: 1, scheduled: 1, cursors: 0 })
      await log.unschedule('a', later.key)
      await log.deleteTopic('a', { lastId, ifUnused })
      assertEqual(await log.topics(), [])
    })

    test('ifUnused keeps a topic whose own cursor has a hold, even at the end', async ({ log }) => {
      await log.append('a', 'old')
      await log.cursor('a', 'audit', { hold: true }).seek('end')
      const call = log.deleteTopic('a', { ifUnused })
      const { message } = await assertRejects('GOETHE_CONFLICT', call)
      assert(message.includes("consumer 'audit'"), `the error is '${message}'`)
      assertEqual(await countsOf(log), { events: 1, scheduled: 0, cursors: 1 })
      await log.setHold('a', 'audit', false)
      await log.deleteTopic('a', { ifUnused })
      assertEqual(await countsOf(log), { events: 0, scheduled: 0, cursors: 0 })
    })

    test('ifUnused keeps a topic while a cursor of several holds an event', async ({ log }) => {
      await log.append('a', ['first', 'second'])
      await log.append('ab', 'of another topic')
      const [first, second] = await eventsOf(log, 'a')
      const cursor = log.cursor({ prefix: 'a' }, 'audit', { hold: true })
      await cursor.commit(first!)
      await assertRejects('GOETHE_CONFLICT', log.deleteTopic('a', { ifUnused }))
      assertEqual(await countsOf(log), { events: 2, scheduled: 0, cursors: 1 })
      await cursor.commit(second!)
      await log.deleteTopic('a', { ifUnused })
      assertEqual(await log.topics(), ['ab'])
    })

    test('it deletes a long topic, and redacts its dead letters', async ({ log }) => {
      const { lastId } = await log.append('a', numbered('o', 2000))
      const worker = log.consumer('a', 'worker', {
        hold: false,
        maxAttempts: 1,
        deadLetter: 'failed',
      })
      for await (const delivery of worker) {
        await delivery.nack()
        break
      }
      await log.deleteTopic('a', { lastId, ifUnused })
      assertEqual(await log.topics(), ['failed'])
      assertEqual(texts(await eventsOf(log, 'failed')), [''])
      await assertSound(log)
    })

    test('no append, schedule or hold beside it is lost', async ({ log }) => {
      for (const round of range(1, 12)) {
        const topic = `t${round}`
        const { lastId } = await log.append(topic, 'old')
        const deletion = log.deleteTopic(topic, { lastId, ifUnused }).catch((error: unknown) => {
          if (!isGoetheError(error, 'GOETHE_CONFLICT')) throw error
        })
        // These calls let the deletion get further in each round.
        for (const _ of range(1, round >> 2)) await log.topics()
        if (round % 3 === 0) await log.append(topic, 'new')
        else if (round % 3 === 1) await log.schedule(topic, 'later', later)
        else await log.setHold(topic, 'audit', true)
        await deletion
      }
      const news = texts(await log.read('*').toArray()).filter((text) => text === 'new')
      const { scheduled, cursors } = await countsOf(log)
      assertEqual([news.length, scheduled, cursors], [4, 4, 4])
    })

    test('wrong options delete nothing', async ({ log }) => {
      const { lastId } = await log.append('a', 'old')
      const wrong = [{ lastId: 1 }, { lastId: null }, { lastId: -1n }, { ifUnused: 1 }, { id: 1n }]
      for (const options of [
        ...wrong,
        { lastId: undefined },
        lastId,
        Number(lastId),
        String(lastId),
        -1,
        0,
        5,
      ])
        await assertRejectsWithArgumentError(() =>
          log.deleteTopic('a', options as DeleteTopicOptions),
        )
      assertEqual(await log.topics(), ['a'])
    })

    test('deleteTopic works as the callback of map', async ({ log }) => {
      for (const topic of ['a', 'b', 'c']) await log.append(topic, 'old')
      await Promise.all(['a', 'b'].map(log.deleteTopic, log))
      assertEqual(await log.topics(), ['c'])
    })
  })
}

async function countsOf(log: EventLogApi): Promise<Record<string, number>> {
  return {
    events: (await eventsOf(log, 'a')).length,
    scheduled: (await log.scheduled('*')).length,
    cursors: (await log.cursors()).length,
  }
}
