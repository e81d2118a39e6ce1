/** Among the cursors of one consumer's name, a topic belongs to the one that has inherited it last. */
import type { EventLogApi } from '../src/contract/api/api.js'
import type { ConsumerOptions } from '../src/contract/api/consumer-api.js'
import type { ReadTopics } from '../src/contract/api/read-api.js'
import { assertArgumentError, assertEqual } from './assert.js'
import { giveUp } from './give-up.js'
import { work } from './mailer-releases.js'
import type { Suite } from './suite.js'
import { iterate, nextOf } from './support.js'

export function cededTopicTests(suite: Suite): void {
  suite.group('a topic that another cursor has inherited', () => cases(suite))
}

function cases({ test }: Suite): void {
  const earlier: [string, ReadTopics, ConsumerOptions][] = [
    ['a list', ['a/1', 'a/2'], {}],
    ['a prefix', { prefix: 'a/' }, { hold: true }],
  ]
  for (const [name, topics, options] of earlier) {
    test(`is neither held nor counted by ${name}, until a rollback`, async ({ log }) => {
      const trim = async (topic: string): Promise<number> =>
        (await log.trim(topic, { before: 'end' })).count
      await log.append('a/1', 'first')
      await drain(log, topics, options)
      await log.append('a/1', ['second', 'third'])
      await log.append('a/2', 'left')
      assertEqual(await drain(log, 'a/1'), ['second', 'third'])
      assertEqual([await trim('a/1'), await trim('a/2')], [3, 0])
      await log.append('a/1', 'open')
      const counts = (await log.cursors()).map(({ lag, waiting, lost }) => [
        lag,
        waiting,
        lost ?? 0,
      ])
      assertEqual(counts, [
        [1, 1, 0],
        [1, 1, 0],
      ])
      assertEqual(await log.cursor(topics, 'mailer').lag(), 1)

      assertEqual(await drain(log, topics, options), ['left', 'open'])
      await log.append('a/1', 'held')
      assertEqual(await trim('a/1'), 1)
    })
  }

  test('takes its failed jobs along from a prefix', async ({ log }) => {
    for (const topic of ['a/1', 'a/2']) await log.append(topic, 'bad')
    await giveUp(log, { prefix: 'a/' }, 2)
    await drain(log, 'a/1')
    assertEqual(
      (await log.cursors()).map(({ failed }) => failed),
      [1, 1],
    )
  })

  test('has no second open worker of that name on one log object', async ({ log }) => {
    await log.append('a/1', ['x', 'y'])
    await using first = log.consumer('a/1', 'mailer')
    await nextOf(iterate(first))
    await using second = log.consumer(['a/1', 'a/2'], 'mailer')
    await assertArgumentError(() => second.run(() => undefined))
    await using third = log.consumer({ prefix: 'a/' }, 'mailer', { inheritProgress: false })
    assertEqual((await nextOf(iterate(third))).event.text(), 'x')
  })
}

async function drain(
  log: EventLogApi,
  topics: ReadTopics,
  options?: ConsumerOptions,
): Promise<string[]> {
  return (await work(log, topics, options)).handled
}
