import { expect, it } from 'vitest'
import { curlCommand, goetheCommand, typeScriptCode } from './commands.js'
import { filterOf } from './event-filter.js'

const all = filterOf('orders', {})
const some = filterOf("it's", {
  type: 'Paid',
  tags: 'order:17 eu',
  from: '2026-01-01',
  order: 'oldest',
})

it('are for the events that the page shows', () => {
  expect(goetheCommand(all)).toBe('goethe read orders --reverse --limit 100')
  expect(goetheCommand(some)).toBe(
    `goethe read 'it'\\''s' --type Paid --tag order:17 --tag eu --from 2026-01-01 --limit 100`,
  )
  expect(curlCommand(all, 'http://127.0.0.1:1338', false)).toBe(
    `curl 'http://127.0.0.1:1338/v1/topics/orders/events?reverse=true&limit=100'`,
  )
  expect(curlCommand(some, 'https://log.example.com', true)).toBe(
    `curl -H "Authorization: Bearer $GOETHE_TOKEN" 'https://log.example.com/v1/topics/it'\\''s/events?` +
      `type=Paid&tag=order%3A17&tag=eu&from=2026-01-01&limit=100'`,
  )
  expect(typeScriptCode(some)).toContain(
    `log.read("it's", { match: { types: ["Paid"], tags: ["order:17","eu"] }, ` +
      `from: new Date("2026-01-01"), limit: 100 })`,
  )
})

it.each([
  ['-1h', 'new Date(Date.now() - 3600000)'],
  ['2026-01-31 12:00', 'new Date("2026-01-31T12:00:00.000Z")'],
  ['1769860800000000001', '1769860800000000001n'],
  ['after:1769860800000000001', '{ after: 1769860800000000001n }'],
  ['seq:42', '42'],
  ['cursor:billing', '{"cursor":"billing"}'],
  ['start', '"start"'],
])('the code for the position %s is %s', (from, code) => {
  expect(typeScriptCode(filterOf('a', { from, order: 'oldest' }))).toContain(`from: ${code},`)
})
