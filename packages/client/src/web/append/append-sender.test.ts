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
