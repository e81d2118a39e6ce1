import { expect, it } from 'vitest'
import {
  curlCommand,
  goetheCommand,
  isCommandTopic,
  serverOptions,
  typeScriptCode,
} from './commands.js'
import { filterOf } from './event-filter.js'

const data = '--data log'
const all = { ...filterOf({ topic: 'orders' }, {}), limit: 100 }
const some = {
  ...filterOf({ topic: "it's" }, { type: 'Paid', tags: 'order:17 eu', order: 'oldest' }),
  since: '2026-01-01',
  limit: 100,
}

it('are for the events that the page shows', () => {
  expect(goetheCommand(all, data)).toBe('goethe read orders --reverse --limit 100 --data log')
  expect(goetheCommand(some, data)).toBe(
    `goethe read 'it'\\''s' --type Paid --tag order:17 --tag eu --since 2026-01-01 --limit 100 --data log`,
  )
  expect(curlCommand(all, 'http://127.0.0.1:1338', false)).toBe(
    `curl 'http://127.0.0.1:1338/v1/topics/orders/events?reverse=true&limit=100'`,
  )
  expect(curlCommand(some, 'https://log.example.com', true)).toBe(
    `curl -H "Authorization: Bearer $GOETHE_TOKEN" 'https://log.example.com/v1/topics/it'\\''s/events?` +
      `type=Paid&tag=order%3A17&tag=eu&since=2026-01-01&limit=100'`,
  )
  expect(typeScriptCode(some)).toContain(
    `log.read("it's", { match: { types: ["Paid"], tags: ["order:17","eu"] }, ` +
      `since: new Date("2026-01-01"), limit: 100 })`,
  )
})

it('name the server, and keep a topic from looking like an option or a prefix', () => {
  const server = serverOptions('[::1]', { port: 1337, tls: true })
  expect(goetheCommand({ ...all, topic: '-dash' }, server)).toBe(
    `goethe read --reverse --limit 100 --server 'goethe://[::1]:1337' --tls -- -dash`,
  )
  expect(isCommandTopic({ ...all, topic: 'a*' })).toBe(false)
})

it.each([
  ['-1h', 'new Date(Date.now() - 3600000)'],
  ['2026-01-31 12:00', 'new Date("2026-01-31T12:00:00.000Z")'],
  ['1769860800000000001', '1769860800000000001n'],
])('the code for the time %s is %s', (since, code) => {
  expect(typeScriptCode({ ...all, since })).toContain(`since: ${code},`)
})

it.each(['newest', 'oldest'] as const)(
  'have the prefix, the period and the start, %s first',
  (order) => {
    const start = '1769860800000000001'
    const read = {
      ...filterOf({ prefix: 'acme/' }, { order }),
      since: '2026-01-01',
      until: '2026-02-01',
      start,
      limit: 100,
    }
    expect(goetheCommand(read, data)).toContain(
      `read 'acme/*' --since 2026-01-01 --until 2026-02-01 --from ${start} `,
    )
    expect(curlCommand(read, '', false)).toContain(
      `/v1/events?prefix=acme%2F&since=2026-01-01&until=2026-02-01&from=${start}&`,
    )
    expect(typeScriptCode(read)).toContain(
      `({ prefix: "acme/" }, { since: new Date("2026-01-01"), until: new Date("2026-02-01"), from: ${start}n,`,
    )
  },
)
