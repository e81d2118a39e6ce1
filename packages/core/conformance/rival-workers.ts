/** Workers of one program that share a name must share their query. */
import type { EventLogApi } from '../src/contract/api/api.js'
import type { ConsumerApi, ConsumerOptions } from '../src/contract/api/consumer-api.js'
import { assertArgumentError, assertEqual, assertThrowsArgumentError } from './assert.js'
import type { Suite } from './suite.js'
import { abortController, iterate } from './support.js'

const placed = { match: { types: ['Placed'] } }
const paid = { match: { types: ['Paid'] } }

export function rivalWorkerTests({ group, test }: Suite): void {
  group('a second worker with the same name', () => {
    test('is refused with another match, and the first goes on', async ({ log }) => {
      const first = shop(log, placed)
      const got: unknown[] = []
      const running = first.run(({ type }) => void got.push(type))
      for (const options of [paid, {}]) {
        await assertArgumentError(() => shop(log, options).run(() => undefined))
        assertThrowsArgumentError(() => iterate(shop(log, options)))
      }
      await log.append('orders', [{ type: 'Paid' }, { type: 'Placed' }])
      await first.idle()
      await first.close()
      await running
      assertEqual(got, ['Placed'])
    })

    test('may write the same match in another way, or have other topics', async ({ log }) => {
      const workers = [
        shop(log, { match: { types: ['Placed', 'Paid'] } }),
        shop(log, { match: [paid.match, placed.match] }),
        log.consumer('refunds', 'shop', paid),
      ]
      const runs = workers.map((worker) => worker.run(() => undefined))
      for (const worker of workers) await worker.close()
      assertEqual(await Promise.all(runs), [undefined, undefined, undefined])
    })

    test('may replace one that was closed or aborted', async ({ log }) => {
      const first = shop(log, placed)
      const running = first.run(() => undefined)
      await first.close()
      const abort = abortController()
      iterate(shop(log, { ...paid, signal: abort.signal }))
      abort.abort()
      const last = shop(log, {})
      const ran = last.run(() => last.close())
      await log.append('orders', { type: 'Placed' })
      assertEqual(await Promise.all([running, ran]), [undefined, undefined])
    })
  })
}

function shop(log: EventLogApi, options: ConsumerOptions): ConsumerApi {
  return log.consumer('orders', 'shop', options)
}
