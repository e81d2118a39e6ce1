import { expect, test } from 'vitest'
import { TopicLocks } from './topic-locks.js'

/** Works that end when they are told to, and a list of what has begun and ended. */
function recorded(locks: TopicLocks) {
  const events: string[] = []
  const ends = new Map<string, () => void>()
  const work = (name: string) => async () => {
    events.push(`${name} begins`)
    await new Promise<void>((resolve) => ends.set(name, resolve))
    events.push(`${name} ends`)
  }
  return {
    events,
    together: (name: string, topic = 'a') => locks.together(topic, work(name)),
    alone: (name: string, topic = 'a') => locks.alone(topic, work(name)),
    async end(name: string) {
      await expect.poll(() => ends.has(name)).toBe(true)
      ends.get(name)!()
    },
  }
}

test('a work that runs alone waits for those before it, and those after it wait for it', async () => {
  const { events, together, alone, end } = recorded(new TopicLocks())
  const works = [together('one'), together('two'), alone('three'), together('four'), alone('five')]
  works.push(together('other', 'b'))
  for (const name of ['other', 'two', 'one', 'three', 'four', 'five']) await end(name)
  await Promise.all(works)
  expect(events.filter((event) => !event.startsWith('other'))).toEqual([
    'one begins',
    'two begins',
    'two ends',
    'one ends',
    'three begins',
    'three ends',
    'four begins',
    'four ends',
    'five begins',
    'five ends',
  ])
})

test('a work that fails does not stop the next ones', async () => {
  const locks = new TopicLocks()
  const failed = locks.alone('a', () => Promise.reject(new Error('no')))
  const next = locks.together('a', () => Promise.resolve(1))
  await expect(failed).rejects.toThrow('no')
  expect([await next, await locks.alone('a', () => Promise.resolve(2))]).toEqual([1, 2])
})
