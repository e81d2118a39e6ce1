import { setImmediate } from 'node:timers/promises'
import { MemoryLevel } from 'memory-level'
import { expect, test } from 'vitest'
import { EventLog, type EventHandler } from '../../index.js'
import { manualClock } from '../../testing.js'

const clock = manualClock()

async function work(ms: number): Promise<void> {
  await setImmediate()
  clock.advance(ms)
}

/** Has the handler work on one event, and returns the errors in the dead letters. */
async function failuresOf(handler: EventHandler): Promise<unknown[]> {
  await using log = await EventLog.open(new MemoryLevel(), { clock })
  await log.append('mails', ['first', 'last'])
  const options = { ackTimeoutMs: 300, maxAttempts: 1, deadLetter: 'failed' }
  const consumer = log.consumer('mails', 'mailer', options)
  await consumer.run(
    (event, delivery) => (event.sequence === 1 ? handler(event, delivery) : consumer.close()),
    { handlerTimeoutMs: 5000, onError: () => undefined },
  )
  const letters = await log.read('failed').toArray()
  return letters.map(({ metadata }) => (metadata!['deadLetter'] as { error: string }).error)
}

test('a handler may take longer than the acknowledgement timeout', async () => {
  expect(await failuresOf(() => work(4900))).toEqual([])
})

test('a handler that hangs fails, and the next event is handled', async () => {
  const failures = await failuresOf(() => new Promise(() => void work(5000)))
  expect(failures).toEqual([expect.stringContaining('did not end within 5000 ms')])
})

test('a handler that extends its delivery does not hang', async () => {
  const failures = await failuresOf((_, { extend }) =>
    work(4000)
      .then(extend)
      .then(() => work(4000)),
  )
  expect(failures).toEqual([])
})
