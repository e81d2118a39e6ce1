import type { NewEvent } from '../src/contract/api/append-api.js'
import type { EventQuery, EventQueryItem, ReadOptions } from '../src/contract/api/read-api.js'
import type { LogEvent } from '../src/contract/api/log-event.js'
import { assertArgumentError, assertEqual } from './assert.js'
import { chance, pick, randomOf } from './random.js'
import type { Suite } from './suite.js'
import { ids, iterate, nextOf, range, texts } from './support.js'

const topics = ['orders', 'order-mails', 'payments']
const types = ['Placed', 'Paid', 'Sent']
const tags = ['order:1', 'order:2', 'order:3', 'customer:1', 'größe:1']

export function queryTests({ group, test }: Suite): void {
  group('read: match', () => {
    test('finds events by one of the types and all of the tags', async ({ log }) => {
      await log.append('orders', [
        { type: 'Placed', tags: ['order:1', 'customer:1'], payload: '1' },
        { type: 'Paid', tags: ['order:1'], payload: '2' },
        { type: 'Placed', tags: ['order:2', 'customer:1'], payload: '3' },
        'plain',
      ])
      const found = async (match: EventQuery): Promise<string[]> =>
        texts(await log.read('orders', { match }).toArray())
      assertEqual(await found({ types: ['Placed'] }), ['1', '3'])
      assertEqual(await found({ types: ['Placed', 'Paid'] }), ['1', '2', '3'])
      assertEqual(await found({ tags: ['order:1'] }), ['1', '2'])
      assertEqual(await found({ tags: ['customer:1', 'order:1'] }), ['1'])
      assertEqual(await found({ types: ['Paid'], tags: ['customer:1'] }), [])
      assertEqual(await found([{ types: ['Paid'] }, { tags: ['order:2'] }]), ['2', '3'])
      assertEqual(await found({ types: ['Unknown'] }), [])
      assertEqual(await found({}), ['1', '2', '3', 'plain'])
    })

    for (const seed of [1, 2, 3, 4]) {
      test(
        `finds what a filter of all events finds (seed ${seed})`,
        { cost: seed === 2 || seed === 3 ? 'long' : undefined },
        async ({ log }) => {
          const random = randomOf(seed)
          const appends = range(1, 120).map(() => {
            return log.append(
              pick(random, topics),
              range(1, pick(random, [1, 1, 2, 40])).map(() => anyEvent(random)),
            )
          })
          await Promise.all(appends)
          const all = await log.read('*').toArray()
          for (let count = 0; count < 60; count++) {
            const match = anyQuery(random)
            const selector = pick(random, ['*', 'orders', { prefix: 'order' }] as const)
            const options = anyOptions(random, all)
            const read = await log.read(selector, { ...options, match }).toArray()
            const expected = all.filter((event) => isSelected(selector, event.topic))
            assertEqual(
              ids(read),
              ids(within(expected, options).filter((event) => matches(match, event))).slice(
                0,
                options.limit,
              ),
              JSON.stringify({ match, selector }),
            )
          }
        },
      )
    }

    test('a live read gets the events that match, as they arrive', async ({ log }) => {
      const match = { tags: ['order:1'] }
      await log.append('orders', [{ tags: ['order:1'], payload: 'before' }, 'plain'])
      const live = iterate(log.read('*', { match, follow: true }))
      assertEqual((await nextOf(live)).text(), 'before')
      const next = nextOf(live)
      await log.append('payments', ['plain', { tags: ['order:2'] }])
      await log.append('payments', { tags: ['order:1'], payload: 'after' })
      assertEqual((await next).text(), 'after')
      await live.return?.()
    })

    test('a wrong query is refused', async ({ log }) => {
      for (const match of wrongQueries) {
        await assertArgumentError(() => log.read('a', { match: match as EventQuery }).toArray())
      }
    })
  })
}

const wrongQueries: unknown[] = [
  [],
  'Placed',
  null,
  { type: 'Placed' },
  { types: 'Placed' },
  { types: [] },
  { tags: [] },
  { tags: [''] },
  { tags: [5] },
  [{ types: ['Placed'] }, 5],
]

function anyEvent(random: () => number): NewEvent {
  return {
    payload: 'x',
    ...(chance(random, 0.7) && { type: pick(random, types) }),
    tags: tags.filter(() => chance(random, 0.3)),
  }
}

function anyQuery(random: () => number): EventQuery {
  const item = (): EventQueryItem => {
    const some = tags.filter(() => chance(random, 0.2))
    return {
      ...(chance(random, 0.5) && { types: [pick(random, types), pick(random, types)] }),
      ...(some.length > 0 && { tags: some }),
    }
  }
  return chance(random, 0.5) ? item() : [item(), item()]
}

function anyOptions(random: () => number, all: readonly LogEvent[]): ReadOptions {
  return {
    reverse: chance(random, 0.3),
    ...(chance(random, 0.5) && { from: pick(random, all).id }),
    ...(chance(random, 0.3) && { to: pick(random, all).id }),
    ...(chance(random, 0.3) && { limit: pick(random, [1, 3, 50]) }),
  }
}

function isSelected(selector: string | { prefix: string }, topic: string): boolean {
  if (typeof selector !== 'string') return topic.startsWith(selector.prefix)
  return selector === '*' || selector === topic
}

function within(events: LogEvent[], { from, to, reverse }: ReadOptions): LogEvent[] {
  const first = from as bigint | undefined
  const end = to as bigint | undefined
  const isWithin = ({ id }: LogEvent): boolean =>
    reverse === true
      ? (first === undefined || id <= first) && (end === undefined || id > end)
      : (first === undefined || id >= first) && (end === undefined || id < end)
  const found = events.filter(isWithin)
  return reverse === true ? found.reverse() : found
}

function matches(match: EventQuery, event: LogEvent): boolean {
  const items = Array.isArray(match) ? (match as EventQueryItem[]) : [match as EventQueryItem]
  return items.some(
    (item) =>
      (item.types === undefined || item.types.includes(event.type ?? '')) &&
      (item.tags ?? []).every((tag) => event.tags.includes(tag)),
  )
}
