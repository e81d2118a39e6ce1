/** No reader can change what another one sees. */
import type { LogEvent } from '../src/contract/api/log-event.js'
import { assertEqual } from './assert.js'
import type { Suite } from './suite.js'
import { eventsOf, iterate, nextOf, numbered } from './support.js'

const placed = { type: 'Placed', tags: ['order:1'], metadata: { users: ['ada'] }, payload: 'Faust' }

export function ownEventTests({ group, test }: Suite): void {
  group('a reader that changes its events', () => {
    test('changes nothing for later reads', async ({ log }) => {
      await log.append('short', [placed, { type: 'Noted' }, 'plain'])
      await log.append('long', [placed, ...numbered('m', 1100)])
      for (const text of 'abc') await log.append('single', text)
      const match = { types: ['Placed'] }
      const reads = [
        () => log.read('short').toArray(),
        () => log.read('short', { reverse: true }).toArray(),
        () => log.read('long', { match }).toArray(),
        () => log.read('*', { match }).toArray(),
        () => log.read('*', { limit: 4 }).toArray(),
        ...[1, 3, 1101].map((sequence) => async () => [(await log.seek('long', sequence))!]),
        async () => [(await log.seek('single', 3))!],
      ]
      for (const read of reads) {
        const first = (await read()).map(spoil)
        // The log keeps some things only after the second read.
        for (let again = 0; again < 2; again++) assertEqual((await read()).map(spoil), first)
      }
    })

    test('changes nothing for live readers and dead letters', async ({ log }) => {
      const live = nextOf(iterate(log.read('orders', { follow: true })))
      const other = nextOf(iterate(log.read('orders', { follow: true })))
      await log.append('orders', placed)
      assertEqual(spoil(await live), spoil(await other))
      const options = { maxAttempts: 1, deadLetter: 'failed' }
      const { event, nack } = await nextOf(iterate(log.consumer('orders', 'billing', options)))
      spoil(event)
      await nack()
      const [letter] = await eventsOf(log, 'failed')
      assertEqual(
        [letter!.text(), letter!.tags, letter!.metadata!['users']],
        ['Faust', ['order:1'], ['ada']],
      )
    })
  })
}

/** Changes all that can be changed, and returns what the event was before. */
function spoil(event: LogEvent): string {
  const before = JSON.stringify(event)
  event.payload.fill(33)
  Reflect.set(event.tags, 0, 'spoiled')
  Reflect.set(event.metadata?.['users'] ?? [], 0, 'spoiled')
  return before
}
