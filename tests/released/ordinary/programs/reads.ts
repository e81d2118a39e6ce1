import { type Program, allWays } from '../program.js'
import { dataOf, endOf, loop, numbered } from './support.js'

export const reads: Program[] = [
  {
    title: 'an API pages forwards with the last id as text, twice',
    async run({ log }) {
      const pages: string[] = []
      // A cache may answer the second visitor.
      for (let visitor = 0; visitor < 2; visitor++) {
        let page = await log.read('orders', { limit: 4 }).toArray()
        while (page.length > 0) {
          pages.push(page.map(({ data }) => data).join())
          page = await log
            .read('orders', { from: { after: String(page.at(-1)!.id) }, limit: 4 })
            .toArray()
        }
      }
      return pages
    },
    gives: ['1,2,3,4', '5,6', '1,2,3,4', '5,6'],
    ways: allWays,
  },
  {
    title: 'a feed loads older events while a new one arrives',
    async run({ log }) {
      const newest = await log.read('orders', { reverse: true, limit: 2 }).toArray()
      await log.append('orders', { data: 7 })
      return dataOf(log.read('orders', { from: { before: newest.at(-1)! }, limit: 3 }))
    },
    gives: [4, 3, 2],
    ways: allWays,
  },
  {
    title: 'a reader keeps its own offset, and polls beyond the end',
    async run({ log }) {
      const pages: unknown[][] = []
      for (const from of [1, 5, 7]) pages.push(await dataOf(log.read('orders', { from, limit: 4 })))
      await log.append('orders', { data: 7 })
      return [...pages, await dataOf(log.read('orders', { from: 7, limit: 4 }))]
    },
    gives: [[1, 2, 3, 4], [5, 6], [], [7]],
  },
  {
    title: 'a report reads one period in both directions',
    async run({ log }) {
      const period = { since: '2019-05-02', until: new Date('2019-05-05') }
      return Promise.all(
        [false, true].map((reverse) => dataOf(log.read('orders', { reverse, ...period }))),
      )
    },
    gives: [
      [2, 3, 4],
      [4, 3, 2],
    ],
    ways: allWays,
  },
  {
    title: 'a dashboard reads the last two days',
    async run({ log }) {
      return dataOf(log.read('orders', { since: '-2d' }))
    },
    gives: [5, 6],
  },
  {
    title: 'a tool looks up the offsets for times',
    async run({ log }) {
      const found = [await log.seek('orders', '2019-05-06T12:00Z')]
      for (const nearest of ['next', 'previous', 'closest'] as const)
        found.push(await log.seek('orders', '2019-05-03T06:00Z', { nearest }))
      return found.map((event) => event?.sequence)
    },
    gives: [undefined, 4, 3, 3],
  },
  {
    title: 'a cache gets the last event of a key',
    async run({ log }) {
      return (await log.seek('orders', 'end', { match: { tags: ['customer:1'] } }))?.data
    },
    gives: 5,
  },
  {
    title: 'a service loads a stream that does not exist',
    async run({ log }) {
      return [
        await dataOf(log.read('cart')),
        await log.seek('cart', 'end'),
        await endOf(log.describe('cart')),
      ]
    },
    gives: [[], undefined, 'GOETHE_TOPIC_NOT_FOUND'],
  },
  {
    title: 'the page of a category gets the events of a new stream',
    async run({ log }) {
      const page = () => dataOf(log.read({ prefix: 'cart-' }, { limit: 10 }))
      await log.append('cart-b', { data: 1 })
      const before = await page()
      await log.append('cart-a', { data: 2 })
      await log.append('cart-b', { data: 3 })
      return [before, await page()]
    },
    gives: [[1], [1, 2, 3]],
  },
  {
    title: 'a reader filters the whole log by types or tags',
    async run({ log }) {
      await log.append('payments', [
        { type: 'Paid', data: 7 },
        { type: 'Refunded', data: 8 },
      ])
      return dataOf(log.read('*', { match: [{ types: ['Paid'] }, { tags: ['customer:0'] }] }))
    },
    gives: [2, 4, 6, 7],
  },
  {
    title: 'a subscription catches up, and then gets live events',
    async run({ log }) {
      return loop(log.read('orders', { from: 5, follow: true, limit: 4 }), async ({ data }) => {
        if (data === 6) await log.append('orders', numbered(7, 9))
      })
    },
    gives: [5, 6, 7, 8],
    ways: allWays,
  },
  {
    title: 'a caller waits for the reply to its request',
    async run({ log }) {
      const { lastId } = await log.append('requests', 'ping')
      const match = { tags: ['request:2'] }
      const reply = dataOf(
        log.read('replies', { from: { after: lastId }, match, follow: true, limit: 1 }),
      )
      for (const data of [1, 2]) await log.append('replies', { data, tags: [`request:${data}`] })
      return reply
    },
    gives: [2],
  },
  {
    title: 'a loop that appends to its own topic ends',
    async run({ log }) {
      return loop(log.read('orders'), () => log.append('orders', { data: 0 }))
    },
    gives: [1, 2, 3, 4, 5, 6],
  },
  {
    title: 'a subscriber closes its reader inside the loop',
    async run({ log }) {
      const reader = log.read('orders', { follow: true })
      return loop(reader, ({ data }) => data === 6 && reader.close())
    },
    gives: [1, 2, 3, 4, 5, 6],
  },
  {
    title: 'a route returns an event as JSON',
    async run({ log }) {
      return JSON.parse(JSON.stringify(await log.seek('orders', 1)))
    },
    gives: {
      topic: 'orders',
      id: '1556668800000000000',
      sequence: 1,
      time: '2019-05-01T00:00:00.000Z',
      type: 'Placed',
      tags: ['customer:1'],
      payload: '1',
    },
  },
  {
    title: 'a chart counts the events of each day',
    async run({ log }) {
      await log.append('orders', numbered(7, 9))
      const days = await log.histogram('orders', { since: '2019-05-06', interval: '1d' })
      return days.map(({ start, count }) => [start.getUTCDate(), count])
    },
    gives: [
      [6, 1],
      [7, 3],
    ],
  },
]
