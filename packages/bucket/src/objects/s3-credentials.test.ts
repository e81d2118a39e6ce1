import { manualClock } from '@goethe/core/testing'
import { expect, test, vi } from 'vitest'
import { type BucketCredentials, RenewedCredentials, answerMs } from './s3-credentials.js'

const minute = 60_000
const never = (): Promise<never> => new Promise(() => undefined)

function world() {
  const clock = manualClock()
  const source = vi.fn<() => Promise<BucketCredentials>>()
  const keys = (accessKeyId: string, lifeMs?: number): BucketCredentials => ({
    accessKeyId,
    secretAccessKey: 'secret',
    expiration: lifeMs ? new Date(Number(clock.now() / 1_000_000n) + lifeMs) : undefined,
  })
  const credentials = new RenewedCredentials('s3://company', source, clock)
  const key = async (): Promise<string> => (await credentials.current()).accessKeyId
  return { clock, source, keys, credentials, key }
}

test('requests share one question', async () => {
  const { source, keys, key } = world()
  source.mockResolvedValue(keys('A'))
  expect([...(await Promise.all([key(), key()])), await key()]).toEqual(['A', 'A', 'A'])
  expect(source).toHaveBeenCalledOnce()
})

test.each([
  [3 * minute, 2 * minute],
  [60 * minute, 5 * minute],
  [undefined, 5 * minute],
])('credentials for %s ms are renewed after %i ms', async (lifeMs, renewalMs) => {
  const { clock, source, keys, key } = world()
  source.mockResolvedValueOnce(keys('A', lifeMs)).mockResolvedValue(keys('B'))
  await key()
  clock.advance(renewalMs - 1)
  await key()
  expect(source).toHaveBeenCalledOnce()
  clock.advance(1)
  await key()
  expect(await key()).toBe('B')
})

test.each([
  ['hangs', never],
  ['fails', () => Promise.reject(new Error('down'))],
])('the old credentials serve while a renewal %s, and the log asks again', async (_, renew) => {
  const { clock, source, keys, key } = world()
  source.mockResolvedValueOnce(keys('A', 60 * minute)).mockImplementationOnce(renew)
  source.mockResolvedValue(keys('B'))
  await key()
  clock.advance(5 * minute)
  expect([await key(), await key()]).toEqual(['A', 'A'])
  clock.advance(answerMs)
  await key()
  expect(await key()).toBe('B')
})

test('a source that never answers is an outage, and is asked again', async () => {
  const { clock, source, keys, key } = world()
  source.mockImplementationOnce(never).mockResolvedValue(keys('B'))
  const first = key()
  clock.advance(answerMs)
  await expect(first).rejects.toMatchObject({ code: 'GOETHE_UNAVAILABLE' })
  expect(await key()).toBe('B')
})

test('a late answer serves the next request', async () => {
  const { clock, source, keys, key } = world()
  let answer!: (found: BucketCredentials) => void
  source.mockReturnValueOnce(new Promise((resolve) => (answer = resolve)))
  source.mockImplementation(never)
  const first = key()
  clock.advance(answerMs)
  await expect(first).rejects.toThrow('does not answer')
  await Promise.resolve(answer(keys('LATE')))
  expect(await key()).toBe('LATE')
})

test('a failing source is an outage once it has worked, and its error is not repeated', async () => {
  const { clock, source, keys, key } = world()
  source.mockRejectedValue(new Error('mephisto'))
  const message = expect.not.stringContaining('mephisto')
  await expect(key()).rejects.toMatchObject({ code: 'GOETHE_UNAUTHENTICATED', message })
  source.mockResolvedValueOnce(keys('A', minute))
  await key()
  clock.advance(minute)
  await expect(key()).rejects.toMatchObject({ code: 'GOETHE_UNAVAILABLE', message })
})

test('closing ends the wait for a source', async () => {
  const { source, credentials, key } = world()
  source.mockImplementation(never)
  const waiting = key()
  credentials.close()
  await expect(waiting).rejects.toMatchObject({ code: 'GOETHE_UNAVAILABLE' })
})

test.each([
  ['ECONNREFUSED', 'GOETHE_UNAVAILABLE'],
  ['ENOENT', 'GOETHE_UNAUTHENTICATED'],
])('a function that fails at once with the cause %s gives %s', async (cause, code) => {
  const { source, key } = world()
  source.mockRejectedValue(new TypeError('fetch failed', { cause: { code: cause } }))
  await expect(key()).rejects.toMatchObject({
    code,
    message: expect.stringContaining('the function'),
  })
})

test('refused credentials stay while their source has no others', async () => {
  const { source, keys, credentials, key } = world()
  source.mockResolvedValueOnce(keys('A', 60 * minute)).mockRejectedValue(new Error('down'))
  await expect(credentials.insteadOf(await credentials.current())).rejects.toThrow('no credentials')
  expect(await key()).toBe('A')
})
