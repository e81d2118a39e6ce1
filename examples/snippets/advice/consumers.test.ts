import { type ConsumerApi, type EventHandler, type RunOptions } from 'goethe/core'
import { versions, withSchemas } from 'goethe/schemas'
import { expect } from 'vitest'
import { z } from 'zod'
import { dayMs, follow } from './follow.js'

const ignore = (): void => undefined
const letters = { maxAttempts: 1, deadLetter: 'failed' }
const heir = { inheritProgress: true }

/** Resolves to the texts of the handled events. */
async function drain(
  worker: Pick<ConsumerApi, 'run' | 'idle' | 'close'>,
  handler?: EventHandler,
  options?: RunOptions,
): Promise<string[]> {
  const texts: string[] = []
  const running = worker.run(handler ?? ((event) => void texts.push(event.text())), {
    onError: ignore,
    ...options,
  })
  await worker.idle()
  await worker.close()
  await running
  return texts
}

follow('ONE_AT_A_TIME', '{ concurrency: 4 } to run()', ({ log, follows }) =>
  drain(
    log.consumer('a', 'w', { limit: { name: 'api', concurrency: 4 } }),
    ignore,
    follows ? { concurrency: 4 } : {},
  ),
)

follow('MISSING_TAG', 'Correct the name', async ({ log, follows }) => {
  await log.append(
    'a',
    Array.from({ length: 100 }, () => ({ tags: ['user:1'] })),
  )
  await drain(log.consumer('a', 'w', { orderBy: follows ? 'user' : 'userId' }))
})

follow('SKIPS_DEAD_LETTERS', 'a consumer of its own', async ({ log, follows }) => {
  await log.append('a', '1')
  await drain(log.consumer('a', 'w', letters), (_, { nack }) => nack())
  expect(await drain(log.consumer(follows ? 'failed' : ['a', 'failed'], 'audit'))).toEqual(['1'])
})

follow('STARTS_ANEW', 'delete this cursor and start again', async ({ log, follows, printed }) => {
  await log.append('a', '1')
  await drain(log.consumer('a', 'w'))
  await log.append('a', '2')
  await drain(log.consumer(['a', 'b'], 'w', { from: 'end', inheritProgress: false }))
  printed.length = 0
  if (follows) await log.cursor(['a', 'b'], 'w').delete()
  expect(await drain(log.consumer(['a', 'b'], 'w', { from: 'end', ...heir }))).toEqual(
    follows ? ['2'] : [],
  )
})

follow('WAITS_FOR_WORKERS', 'have stopped', async ({ log, follows, printed }) => {
  await log.append('a', '1')
  await log.append('b', '2')
  const earlier = log.consumer('a', 'w')
  const running = earlier.run(ignore)
  await earlier.idle()
  if (follows) await Promise.all([earlier.close(), running])
  // The new release is another program. One log object would refuse its worker.
  const ofOtherProgram = { [Symbol.for('goethe.anyMatch')]: true }
  const drained = drain(log.consumer(['a', 'b'], 'w', { ...heir, ...ofOtherProgram }))
  if (!follows) await expect.poll(() => printed).not.toEqual([])
  await earlier.close()
  expect(await drained).toEqual(['2'])
})

follow('NARROWER_MATCH', 'move the cursor back', async ({ log, follows, printed }) => {
  await log.append('a', '1')
  await drain(log.consumer('a', 'w'))
  const { firstId } = await log.append('a', '2')
  await drain(log.consumer(['a', 'b'], 'w', { match: { types: ['Paid'] }, ...heir }))
  if (!follows) return
  printed.length = 0
  await log.cursor(['a', 'b'], 'w').seek(firstId)
  expect(await drain(log.consumer(['a', 'b'], 'w', heir))).toEqual(['2'])
})

follow('FAILS_ON_REDACTED', 'if (event.redacted) return', async ({ log, follows }) => {
  await log.append('a', { tags: ['job:1'], data: { to: 'Lotte' } })
  await log.redact('a', { match: { tags: ['job:1'] }, reason: 'removed', keepTags: ['job'] })
  await drain(log.consumer('a', 'w', letters), (event) => {
    if (follows && event.redacted) return
    expect(event.data).toEqual({ to: 'Lotte' })
  })
})

follow('LIMIT_DIFFERS', "the same 'concurrency'", async ({ log, follows }) => {
  const first = log.consumer('a', 'w', {
    limit: { name: 'api', concurrency: 1 },
    onWarning: ignore,
  })
  const running = first.run(ignore)
  await first.idle()
  await drain(
    log.consumer('b', 'w', { limit: { name: 'api', concurrency: follows ? 1 : 2 } }),
    ignore,
    { concurrency: 1 },
  )
  await Promise.all([first.close(), running])
})

follow('EVENTS_LOST', '{ hold: true }', async ({ log, follows }) => {
  await log.append('a', '1')
  await drain(log.consumer('a', 'w', { hold: follows }))
  await log.append('a', ['2', '3'])
  await log.trim('a', { before: 3 })
  expect(await drain(log.consumer('a', 'w', { hold: follows }))).toEqual(
    follows ? ['2', '3'] : ['3'],
  )
})

follow('OLD_HOLD', "log.cursor('a', 'old').delete()", async ({ log, clock, follows }) => {
  await log.setRetention('a', { count: 1 })
  await drain(log.consumer('a', 'old', { hold: true }))
  await log.append('a', ['1', '2'])
  if (follows) await log.cursor('a', 'old').delete()
  clock.advance(9 * dayMs)
  await log.enforceRetention()
  expect((await log.describe('a')).count).toBe(follows ? 1 : 2)
})

follow('NEWER_EVENT', 'declares this version', async ({ log, follows }) => {
  const newer = withSchemas(log, { Paid: versions(z.number()).next(z.string(), String) })
  await newer.append('a', { type: 'Paid', data: '1' })
  const reader = follows ? newer : withSchemas(log, { Paid: z.number() })
  const read: unknown[] = []
  await drain(reader.consumer('a', 'w'), ({ data }) => void read.push(data))
  expect(read).toEqual(follows ? ['1'] : [])
})
