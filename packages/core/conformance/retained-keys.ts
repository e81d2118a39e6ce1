/** Retention keeps an idempotency key for a day. */
import type { EventLogApi } from '../src/contract/api/api.js'
import { assertEqual } from './assert.js'
import type { Suite } from './suite.js'
import { eventsOf, texts } from './support.js'

const hourMs = 3_600_000
const inProcess = { needs: ['inProcess', 'clock'] } as const

export function retainedKeyTests({ group, test }: Suite): void {
  group('idempotency keys under retention', () => {
    for (const retention of [{ count: 1 }, { ageMs: hourMs }]) {
      test(`a key outlasts ${Object.keys(retention)[0]} for a day`, inProcess, async (subject) => {
        const { log, clock } = subject
        await log.setRetention('a', retention)
        await log.append('a', 'before')
        await appendKeyed(log)
        await log.append('a', 'after')
        clock.advance(23 * hourMs)
        await subject.inProcess.enforceRetention()
        await subject.inProcess.enforceRetention()
        assertEqual(await appendKeyed(log), 2)
        assertEqual(texts(await eventsOf(log, 'a')), ['refund', 'after'])
        clock.advance(2 * hourMs)
        await subject.inProcess.enforceRetention()
        assertEqual(await appendKeyed(log), 4)
      })
    }

    test(
      'a limit of bytes takes young keys, but only as many as it must',
      inProcess,
      async (subject) => {
        const { log } = subject
        await log.setRetention('a', { count: 1, bytes: 200 })
        for (const key of ['1', '2', '3', '4'])
          await log.append('a', key.repeat(100), { idempotencyKey: key })
        await subject.inProcess.enforceRetention()
        assertEqual((await log.describe('a')).count, 2)
      },
    )

    test('a trim takes a young key', async ({ log }) => {
      await appendKeyed(log)
      assertEqual((await log.trim('a', { before: 'end' })).count, 1)
    })
  })
}

/** Resolves with the sequence in the receipt. */
async function appendKeyed(log: EventLogApi): Promise<number> {
  return (await log.append('a', 'refund', { idempotencyKey: 'delivery-17' })).lastSequence
}
