import type { ArgumentError } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import { z } from 'zod'
import type { Program } from '../program.js'
import { dataOf, endOf } from './support.js'

const exact = { exact: true } as const
const inEuros = z.object({ euros: z.number() })
const inCents = z.object({ cents: z.number().positive() })
const toCents = ({ euros }: { euros: number }) => ({ cents: euros * 100 })

export const schemas: Program[] = [
  {
    title: 'a form shows the wrong field of a refused batch',
    async run({ goethe, log }) {
      const checked = goethe.withSchemas(log, { Paid: inCents }, exact)
      const batch = [5, -5].map((cents) => ({ type: 'Paid' as const, data: { cents } }))
      const paths = await checked
        .append('payments', batch)
        .catch(({ issues }: ArgumentError) => issues?.map(({ path }) => path.at(-1)))
      return [paths, await log.topics()]
    },
    gives: [['cents'], ['orders']],
  },
  {
    title: 'a schema strips a password, keeps a date and adds a tag',
    async run({ goethe, log }) {
      const schema = z.object({ user: z.number(), at: z.coerce.date() })
      const checked = goethe.withSchemas(
        log,
        { Joined: { schema, tags: ({ user }) => [`user:${user}`] } },
        exact,
      )
      const form = { user: 4, at: new Date('2019-05-03'), password: 'secret' }
      await checked.append('users', { type: 'Joined', data: form })
      const match = { tags: ['user:4'] }
      return [await dataOf(checked.read('users', { match })), await dataOf(log.read('users'))]
    },
    gives: [
      [{ user: 4, at: new Date('2019-05-03') }],
      [{ user: 4, at: '2019-05-03T00:00:00.000Z' }],
    ],
  },
  {
    title: 'a new field with a default appears in old events',
    async run({ goethe, log }) {
      await goethe
        .withSchemas(log, { Paid: inCents }, exact)
        .append('payments', { type: 'Paid', data: { cents: 5 } })
      const Paid = inCents.extend({ currency: z.string().default('EUR') })
      return dataOf(goethe.withSchemas(log, { Paid }, exact).read('payments'))
    },
    gives: [{ cents: 5, currency: 'EUR' }],
  },
  {
    title: 'a team adds schemas to a log with events, and commits a typed one',
    async run({ goethe, log }) {
      const cursor = goethe.withSchemas(log, { Placed: z.number() }).cursor('orders', 'billing')
      const page = await cursor.read({ limit: 2 }).toArray()
      await cursor.commit(page.at(-1)!)
      return dataOf(cursor.read())
    },
    gives: [3, 4, 5, 6],
  },
  {
    title: "two releases read each other's events during a rolling update",
    async run({ goethe, log }) {
      const first = goethe.withSchemas(
        log,
        { Paid: goethe.versions(inEuros).prepare(inCents, toCents) },
        exact,
      )
      const second = goethe.withSchemas(
        log,
        { Paid: goethe.versions(inEuros).next(inCents, toCents) },
        exact,
      )
      await first.append('payments', { type: 'Paid', data: { euros: 1 } })
      await second.append('payments', { type: 'Paid', data: { cents: 5 } })
      return [await dataOf(first.read('payments')), await dataOf(second.read('payments'))]
    },
    gives: [
      [{ cents: 100 }, { cents: 5 }],
      [{ cents: 100 }, { cents: 5 }],
    ],
  },
  {
    title: 'a reader sets aside a malformed event and one of a newer version',
    async run({ goethe, log }) {
      await log.append('payments', [
        { type: 'Paid', data: { euros: 'one' } },
        { type: 'Paid', data: { cents: 5 }, metadata: { schemaVersion: 2 } },
        { type: 'Paid', data: { euros: 1 } },
      ])
      const events = await goethe
        .withSchemas(log, { Paid: inEuros }, exact)
        .read('payments')
        .toArray()
      return events.map((event) => {
        try {
          return event.data
        } catch (error) {
          if (!(error instanceof goethe.SchemaError)) throw error
          return error instanceof goethe.NewerVersionError ? 'newer' : 'malformed'
        }
      })
    },
    gives: ['malformed', 'newer', { euros: 1 }],
  },
  {
    title: 'a server checks the events of an old and a new producer',
    async run({ goethe, clock }) {
      await using plain = await goethe.EventLog.open(new MemoryLevel(), { clock })
      const checked = goethe.withSchemas(
        plain,
        { Paid: goethe.versions(inEuros).next(inCents, toCents) },
        exact,
      )
      await using server = await goethe.serve(checked, { grpc: { port: 0 }, http: { port: 0 } })
      await using client = goethe.connect(`goethe://127.0.0.1:${server.addresses.grpc.port}`, {
        clock,
      })
      await client.append('payments', { type: 'Paid', data: { euros: 1 } })
      await client.append('payments', {
        type: 'Paid',
        data: { cents: 5 },
        metadata: { schemaVersion: 2 },
      })
      const refusal = await endOf(client.append('payments', { type: 'Paid', data: {} }))
      return [refusal, await dataOf(checked.read('payments'))]
    },
    gives: ['ArgumentError', [{ cents: 100 }, { cents: 5 }]],
    ways: ['memory'],
  },
]
