import { once } from 'node:events'
import { type IncomingMessage, createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { inspect } from 'node:util'
import { systemClock } from '@goethe/core'
import { expect, test } from 'vitest'
import { bucketSettings } from '../options.js'

const credentials = { accessKeyId: 'AKIAFAUST', secretAccessKey: 'mephisto', sessionToken: 'pudel' }

/** A server that gives every request the same answer, and repeats its headers in that. */
async function answering(status: number, code: string) {
  const requests: IncomingMessage[] = []
  const server = createServer((request, response) => {
    requests.push(request.resume())
    response.writeHead(status, { location: '/elsewhere' })
    response.end(`<Error><Code>${code}</Code>${JSON.stringify(request.headers)}</Error>`)
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const endpoint = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const { bucket } = bucketSettings(
    { url: 's3://company/orders', endpoint, credentials },
    systemClock(),
  )
  return {
    bucket,
    requests,
    async [Symbol.asyncDispose]() {
      bucket.end()
      await once(server.close(), 'close')
    },
  }
}

test('trap: checksum headers break other providers', async () => {
  await using server = await answering(200, '')
  await server.bucket.create('chain/1', Buffer.from('a'))
  const { url, headers } = server.requests[0]!
  expect(url).toBe('/company/orders/chain/1')
  expect(headers['if-none-match']).toBe('*')
  expect(Object.keys(headers).filter((name) => /checksum|trailer|encoding/.test(name))).toEqual([])
})

test.each([
  [403, 'InvalidAccessKeyId', 'GOETHE_UNAUTHENTICATED'],
  [403, 'AccessDenied', 'GOETHE_FORBIDDEN'],
  [404, 'NoSuchBucket', 'GOETHE_INVALID_STORE'],
  [404, '', 'GOETHE_INVALID_STORE'],
  [307, 'TemporaryRedirect', 'GOETHE_INVALID_STORE'],
])('%i %s is an error without credentials', async (status, told, code) => {
  await using server = await answering(status, told)
  const error: unknown = await server.bucket.get('chain/1').catch((cause: unknown) => cause)
  expect(error).toMatchObject({ code })
  expect(inspect(error)).not.toMatch(/AKIAFAUST|mephisto|pudel/)
  expect(server.requests).toHaveLength(1)
})

test('an address with a password is refused, and not repeated', () => {
  for (const options of [
    { url: 's3://a:mephisto@b/c' },
    { url: 's3://b', endpoint: 'http://a:mephisto@127.0.0.1' },
  ])
    expect(() => bucketSettings(options, systemClock())).toThrow(/^(?!.*mephisto).*credentials/)
})
