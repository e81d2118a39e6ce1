/** Each entry of a list needs its right: the first, the last, and one between allowed ones. */
import { openLog } from '@goethe/store'
import { checkReadTopics } from '@goethe/core/internal/arguments'
import { describe, expect, test } from 'vitest'
import { tempFolder } from '../../tests-support/temp-folder.js'
import { allowsSelector, includes } from '../grants.js'
import type { Grant } from '../identity.js'
import type { ServedLog } from '../store/served-log.js'
import { authorized } from './authorized-log.js'

const rights: Grant['rights'] = ['read', 'append', 'consume', 'admin']
const grants: Grant[] = ['a', 'b', 'c'].map((topics) => ({ topics, rights }))
const due = { key: 'k', event: 'x', delayMs: 3_600_000 }

const calls: Record<string, (log: ServedLog, topics: string[]) => unknown> = {
  'the entries of appendAll': (log, topics) =>
    log.appendAll(topics.map((topic) => ({ topic, payloads: 'x' }))),
  'the conditions of appendAll': (log, topics) =>
    log.appendAll(
      topics.map((topic) => {
        return { topic: 'a', payloads: 'x', unless: { in: topic, match: { tags: ['t'] } } }
      }),
    ),
  'the scheduled events of appendAll': (log, topics) =>
    log.appendAll(
      topics.map((topic) => ({ topic: 'a', payloads: 'x', schedule: [{ topic, ...due }] })),
    ),
  unless: (log, topics) => log.append('a', 'x', { unless: { in: topics } }),
  schedule: (log, topics) =>
    log.append('a', [], { schedule: topics.map((topic) => ({ topic, ...due })) }),
  unschedule: (log, topics) =>
    log.append('a', [], { unschedule: topics.map((topic) => ({ topic, key: 'k' })) }),
  'unschedule beside schedule': (log, topics) =>
    log.append('a', [], {
      schedule: [due],
      unschedule: topics.map((topic) => ({ topic, key: 'old' })),
    }),
  'the conditions of scheduled events': (log, topics) =>
    log.append('a', [], {
      schedule: topics.map((topic) => ({ ...due, key: topic, unless: { in: topic } })),
    }),
  'the condition of a scheduled event': (log, topics) =>
    log.append('a', [], { schedule: [{ unless: { in: topics }, ...due }] }),
  read: (log, topics) => log.read(topics).toArray(),
  history: (log, topics) => log.history({ of: topics }),
  cursor: (log, topics) => log.cursor(topics, 'c').seek('end'),
  'the name of a cursor': (log, topics) => log.cursor(`*::${topics.join(':')}`, 'c').seek('end'),
  consumer: (log, topics) => log.consumer(topics, 'c').close(),
  cursors: (log, topics) => log.cursors({ topic: `*::${topics.join(':')}` }),
  describeConsumer: (log, topics) => log.describeConsumer(topics, 'c'),
  reportProjection: (log, topics) => log.reportProjection(topics, 'p', { version: 1, state: 'ok' }),
}

// The names keep their places if a list is sorted.
describe.each([[['A', 'a', 'b']], [['a', 'a2', 'b']], [['a', 'b', 'd']]])('%j', (topics) => {
  const forbidden = topics.find((topic) => !'abc'.includes(topic))!

  test.each(Object.keys(calls))('is refused in %s', async (name) => {
    await using folder = await tempFolder()
    await using log = await openLog(folder.path, { durability: 'os' })
    const mine = authorized(log, { name: 'me', grants })
    await expect(async () => calls[name]!(mine, topics)).rejects.toMatchObject({
      code: 'GOETHE_FORBIDDEN',
      message: expect.stringContaining(`'${forbidden}'`),
    })
    expect([await log.topics(), await log.scheduled('*')]).toEqual([[], []])
    await calls[name]!(mine, ['a', 'b', 'c'])
  })

  test('is not covered by the grants', () => {
    const others = topics.map((one) => ({ topics: one, rights }))
    expect(allowsSelector(grants, 'read', checkReadTopics(topics))).toBe(false)
    expect([includes(grants, others), includes(others, others)]).toEqual([false, true])
  })

  test('keeps the dead letters of its consumer from a replay', async () => {
    await using folder = await tempFolder()
    await using log = await openLog(folder.path, { durability: 'os' })
    await log.append('a', 'x')
    for await (const { nack } of log.consumer(topics, 'c', { maxAttempts: 1, deadLetter: 'c' })) {
      await nack()
      break
    }
    const mine = authorized(log, { name: 'me', grants })
    expect(await mine.replayDeadLetters('c')).toMatchObject({ count: 0, unknown: 1 })
    expect(await log.replayDeadLetters('c')).toMatchObject({ count: 1, unknown: 0 })
  })
})
