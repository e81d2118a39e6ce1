import { setImmediate as nextTurn } from 'node:timers/promises'
import { manualClock } from '@goethe/core/testing'
import { expect, it, vi } from 'vitest'
import { connect } from '../index.js'

const urls = ['http://127.0.0.1:1', 'http://127.0.0.1:2']

const failingAt = (syscall: string) => () =>
  Promise.reject(new TypeError('fetch failed', { cause: { code: 'EHOSTUNREACH', syscall } }))

it.each([
  ['connect', 'GOETHE_UNAVAILABLE'],
  ['write', 'GOETHE_OUTCOME_UNKNOWN'],
  ['read', 'GOETHE_OUTCOME_UNKNOWN'],
])('an append that loses its route in %s ends with %s', async (syscall, code) => {
  await using client = connect(urls, { fetch: failingAt(syscall) })
  await expect(client.append('orders', 'Egmont')).rejects.toMatchObject({ code })
})

it('a failed token for a retry does not hide that the append was sent', async () => {
  const cause = new Error('The login is down')
  const token = vi
    .fn<() => Promise<string>>()
    .mockResolvedValueOnce('first')
    .mockRejectedValue(cause)
  await using client = connect(urls, { token, fetch: failingAt('read') })
  await expect(client.append('orders', 'Egmont')).rejects.toMatchObject({
    code: 'GOETHE_OUTCOME_UNKNOWN',
    cause,
  })
})

/** A client whose requests wait until the test responds. Each append has a request of its own. */
function heldClient() {
  const clock = manualClock()
  const held: { body: string; respond: () => void }[] = []
  const receipts = [{ firstId: '1', firstSequence: 1, count: 1, durability: 'fsync' }]
  const fetch: typeof globalThis.fetch = (_, init) =>
    new Promise((resolve) => {
      held.push({ body: init!.body as string, respond: () => resolve(Response.json({ receipts })) })
    })
  const client = connect(urls[0]!, { fetch, clock })
  const append = (key: string): Promise<string> =>
    client.append('orders', key, { idempotencyKey: key }).then(
      () => 'stored',
      ({ code }: { code: string }) => code,
    )
  return { clock, held, append }
}

it('rejects expired appends without sending them, and sends a later one', async () => {
  const { clock, held, append } = heldClient()
  const burst = ['first', 'second', 'third'].map(append)
  await nextTurn()
  clock.advance(20_000)
  const later = append('later')
  clock.advance(10_000)
  expect(await Promise.all(burst)).toEqual([
    'GOETHE_DEADLINE',
    'GOETHE_UNAVAILABLE',
    'GOETHE_UNAVAILABLE',
  ])
  await nextTurn()
  expect(held.map(({ body }) => JSON.parse(body).idempotencyKey)).toEqual(['first', 'later'])
  held[1]!.respond()
  expect(await later).toBe('stored')
})

it('waits for the response to an append that it has sent just before the deadline', async () => {
  const { clock, held, append } = heldClient()
  const burst = ['first', 'second', 'third'].map(append)
  await nextTurn()
  clock.advance(29_999)
  held[0]!.respond()
  await vi.waitFor(() => expect(held).toHaveLength(2))
  clock.advance(1000)
  held[1]!.respond()
  expect(await Promise.all(burst)).toEqual(['stored', 'stored', 'GOETHE_UNAVAILABLE'])
  expect(held).toHaveLength(2)
})
