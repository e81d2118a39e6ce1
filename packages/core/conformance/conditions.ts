import type { EventLogApi } from '../src/contract/api/api.js'
import type { ConflictingEvents } from '../src/contract/api/append-api.js'
import type { EventQuery } from '../src/contract/api/read-api.js'
import { assert, assertArgumentError, assertEqual, assertRejects } from './assert.js'
import { pick, randomOf } from './random.js'
import type { Suite } from './suite.js'
import { assertSound, eventsOf, range, texts } from './support.js'

const ofAlice = { tags: ['name:alice'] }

export function conditionTests({ group, test }: Suite): void {
  group('append: unless', () => {
    test('an event that matches prevents the append, wherever it is', async ({ log }) => {
      await log.append('users', { type: 'Registered', tags: ['name:alice'] })
      const error = await assertRejects(
        'GOETHE_CONFLICT',
        log.append('people', 'second', { unless: { match: ofAlice, in: '*' } }),
      )
      assert(error.message.includes("'users'"), `no topic in: ${error.message}`)
      assertEqual(await eventsOf(log, 'people'), [])
      await log.append('people', 'bob', { unless: { match: { tags: ['name:bob'] }, in: '*' } })
      assertEqual(texts(await eventsOf(log, 'people')), ['bob'])
    })

    test('by default it concerns the topic of the append', async ({ log }) => {
      await log.append('a', ofAlice)
      await log.append('b', ofAlice, { unless: { match: ofAlice } })
      await assertRejects('GOETHE_CONFLICT', log.append('b', 'x', { unless: { match: ofAlice } }))
      await log.append('c', 'x', { unless: { match: ofAlice, in: { prefix: 'other' } } })
    })

    test('events up to `after` do not count', async ({ log }) => {
      const first = await log.append('a', ofAlice)
      const conflict = { match: ofAlice, after: first.lastId }
      const second = await log.append('a', ['plain', ofAlice], { unless: conflict })
      await assertRejects('GOETHE_CONFLICT', log.append('a', 'x', { unless: conflict }))
      const between = { match: ofAlice, after: second.firstId }
      await assertRejects('GOETHE_CONFLICT', log.append('a', 'x', { unless: between }))
      await log.append('a', 'last', { unless: { ...conflict, after: second.lastId } })
      assertEqual((await eventsOf(log, 'a')).length, 4)
    })

    test('without a query, every event counts', async ({ log }) => {
      await log.append('a', 'first', { unless: {} })
      await assertRejects('GOETHE_CONFLICT', log.append('a', 'second', { unless: {} }))
      await assertRejects('GOETHE_CONFLICT', log.append('b', 'x', { unless: { in: '*' } }))
      await log.append('b', 'x', { unless: { match: {} } })
    })

    test('of appends that are called together, only the first can win', async ({ log }) => {
      const outcomes = await Promise.allSettled(
        range(1, 50).map((number) =>
          log.append(`t${number % 3}`, ofAlice, { unless: { match: ofAlice, in: '*' } }),
        ),
      )
      assertEqual(outcomes.filter(({ status }) => status === 'fulfilled').length, 1)
      assertEqual((await log.read('*').toArray()).length, 1)
    })

    test('one entry of an appendAll that is prevented prevents all', async ({ log }) => {
      await log.append('a', ofAlice)
      const entries = [
        { topic: 'b', payloads: 'x' },
        { topic: 'c', payloads: 'y', unless: { match: ofAlice, in: 'a' } },
      ]
      await assertRejects('GOETHE_CONFLICT', log.appendAll(entries))
      assertEqual((await log.read('*').toArray()).length, 1)
      // The entries of one call do not prevent each other.
      await log.appendAll([
        { topic: 'd', payloads: { tags: ['name:bob'] } },
        { topic: 'd', payloads: 'y', unless: { match: { tags: ['name:bob'] } } },
      ])
    })

    test('a repeated append of a producer gets its first receipt', async ({ log }) => {
      const append = () =>
        log.append('a', ofAlice, {
          unless: { match: ofAlice },
          producer: { id: 'p', sequence: 1 },
        })
      const first = await append()
      const again = await append()
      assertEqual([again.firstId, again.repeated], [first.firstId, true])
    })

    test('a trimmed or deleted event prevents nothing', async ({ log }) => {
      await log.append('a', ofAlice)
      await log.append('a', 'plain')
      await log.trim('a', { before: 2 })
      await log.append('a', ofAlice, { unless: { match: ofAlice } })
      await log.deleteTopic('a')
      await log.append('a', ofAlice, { unless: { match: ofAlice, in: '*' } })
    })

    for (const seed of [1, 2]) {
      test(
        `decisions on the same events never contradict each other (seed ${seed})`,
        { cost: seed > 1 ? 'long' : undefined },
        async (s) => {
          const random = randomOf(seed)
          const accounts = range(1, 5).map((number) => `account:${number}`)
          const workers = range(1, 6).map(async (worker) => {
            for (let turn = 0; turn < 5; turn++) {
              await transfer(
                s.log,
                `t${worker % 4}`,
                pick(random, accounts),
                pick(random, accounts),
              )
            }
          })
          await Promise.all(workers)
          // Each event says how many events of its accounts it was based on.
          const counts = new Map<string, number>()
          for (const { data, tags } of await s.log.read('*').toArray()) {
            for (const tag of tags) {
              assertEqual((data as Record<string, number>)[tag], counts.get(tag) ?? 0, tag)
              counts.set(tag, (counts.get(tag) ?? 0) + 1)
            }
          }
          assertEqual((await s.log.read('*').toArray()).length, 30)
          await assertSound(s.log)
        },
      )
    }

    test('decisions survive a restart', { needs: ['reopen'] }, async (subject) => {
      const { lastId } = await subject.log.append('a', ofAlice)
      await subject.log.append('a', 'x', { unless: { match: ofAlice, after: lastId } })
      await subject.reopen()
      const { log } = subject
      await assertRejects('GOETHE_CONFLICT', log.append('a', 'x', { unless: { match: ofAlice } }))
      await log.append('a', 'x', { unless: { match: ofAlice, after: lastId } })
    })

    test('a wrong condition is refused', async ({ log }) => {
      const wrong: unknown[] = [
        5,
        { match: [] },
        { after: 5 },
        { after: -1n },
        { in: '' },
        { to: 1n },
      ]
      for (const unless of wrong) {
        await assertArgumentError(() =>
          log.append('a', 'x', { unless: unless as ConflictingEvents }),
        )
      }
    })
  })
}

/** Decides on all events of two accounts, and tries again if one of them has changed meanwhile. */
async function transfer(log: EventLogApi, topic: string, from: string, to: string): Promise<void> {
  const tags = from === to ? [from] : [from, to]
  const match: EventQuery = tags.map((tag) => ({ tags: [tag] }))
  for (;;) {
    const seen = await log.read('*', { match }).toArray()
    const counts = tags.map((tag) => [tag, seen.filter((event) => event.tags.includes(tag)).length])
    const event = { type: 'Transferred', tags, data: Object.fromEntries(counts) as object }
    try {
      await log.append(topic, event, {
        unless: { match, in: '*', after: seen.at(-1)?.id ?? 0n },
      })
      return
    } catch (error) {
      if ((error as { code?: string }).code !== 'GOETHE_CONFLICT') throw error
    }
  }
}
