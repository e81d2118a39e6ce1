import dns from 'node:dns'
import { mkdtemp, rm } from 'node:fs/promises'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { inspect } from 'node:util'
import { systemClock } from '@goethe/core'
import { expect, onTestFinished, test, vi } from 'vitest'
import { loopbackServer } from '../../tests-support/loopback-server.js'
import { openBucketLog } from '../open-bucket-log.js'
import { bucketSettings } from '../options.js'
import { type ObjectStore, isPlaceGone } from './object-store.js'
import { type BucketAddress, objectsAt } from './objects-at.js'

const url = 's3://company/orders'
const credentials = { accessKeyId: 'AKIAFAUST', secretAccessKey: 'mephisto', sessionToken: 'pudel' }
const bytes = Buffer.from('a')
const tagged = { etag: '"1"' }

function opened(endpoint: string, more?: Partial<BucketAddress>): ObjectStore {
  const objects = objectsAt({ url, endpoint, credentials, ...more })
  onTestFinished(() => objects.close!())
  return objects
}

/** The answer repeats the headers of the request. */
function refuse(request: IncomingMessage, response: ServerResponse, status: number, code: string) {
  response.writeHead(status, { location: '/elsewhere', 'x-amz-bucket-region': 'eu-west-1' })
  response.end(`<Error><Code>${code}</Code>${JSON.stringify(request.headers)}</Error>`)
}

function queryOf({ url: path }: IncomingMessage): URLSearchParams {
  return new URLSearchParams(path!.split('?')[1])
}

function listing(keys: readonly string[], token?: string): string {
  const contents = keys.map(
    (key) =>
      `<Contents><Key>${key}</Key><Size>1</Size><LastModified>2026-01-01T00:00:00Z</LastModified></Contents>`,
  )
  const next = token ? `<NextContinuationToken>${token}</NextContinuationToken>` : ''
  return `<ListBucketResult><IsTruncated>${token !== undefined}</IsTruncated>${next}${contents.join('')}</ListBucketResult>`
}

test('trap: checksum headers break other providers', async () => {
  const server = await loopbackServer((_, response) => response.writeHead(200, tagged).end())
  await opened(server.endpoint).create('chain/1', bytes)
  const { url: path, headers } = server.requests[0]!
  expect(path).toBe('/company/orders/chain/1')
  expect(headers['if-none-match']).toBe('*')
  expect(Object.keys(headers).filter((name) => /checksum|trailer|encoding/.test(name))).toEqual([])
})

test.each([
  [403, 'InvalidAccessKeyId', 'GOETHE_UNAUTHENTICATED', 'credentials'],
  [403, 'SignatureDoesNotMatch', 'GOETHE_UNAUTHENTICATED', 'credentials'],
  [400, 'ExpiredToken', 'GOETHE_UNAUTHENTICATED', 'credentials'],
  [403, 'AccessDenied', 'GOETHE_FORBIDDEN', 'credentials'],
  [404, 'NoSuchBucket', 'GOETHE_INVALID_STORE', 'create it first'],
  [301, 'PermanentRedirect', 'GOETHE_INVALID_STORE', 'region, which is eu-west-1'],
  [400, 'AuthorizationHeaderMalformed', 'GOETHE_INVALID_STORE', 'region'],
  [501, 'NotImplemented', 'GOETHE_INVALID_STORE', 'conditional writes'],
  [403, 'InvalidObjectState', 'GOETHE_INVALID_STORE', 'archive'],
  [403, 'RequestTimeTooSkewed', 'GOETHE_UNAVAILABLE', 'clock'],
  [400, 'XAmzContentSHA256Mismatch', 'GOETHE_UNAVAILABLE', 'damaged in transit'],
  [400, 'IncompleteBody', 'GOETHE_UNAVAILABLE', 'damaged in transit'],
  [400, 'RequestTimeout', 'GOETHE_UNAVAILABLE', 'RequestTimeout'],
  [400, 'KMS.ThrottlingException', 'GOETHE_UNAVAILABLE', 'KMS'],
  [409, 'ConditionalRequestConflict', 'GOETHE_UNAVAILABLE', '409'],
  [503, 'SlowDown', 'GOETHE_UNAVAILABLE', 'SlowDown'],
  [502, '', 'GOETHE_UNAVAILABLE', '502'],
  [401, '', 'GOETHE_UNAVAILABLE', 'endpoint'],
  [403, '', 'GOETHE_UNAVAILABLE', 'endpoint'],
  [404, '', 'GOETHE_UNAVAILABLE', 'endpoint'],
  [307, 'TemporaryRedirect', 'GOETHE_UNAVAILABLE', 'endpoint'],
])('%i %s is %s, names "%s" and has no credentials', async (status, told, code, named) => {
  const server = await loopbackServer((...both) => refuse(...both, status, told))
  const objects = opened(server.endpoint)
  const error: unknown = await objects.get('chain/1').catch((cause: unknown) => cause)
  expect(error).toMatchObject({ code, message: expect.stringContaining(named) })
  expect(inspect(error)).not.toMatch(/AKIAFAUST|mephisto|pudel/)
  expect(server.requests).toHaveLength(1)
})

test('a missing bucket is an outage only for a kind of request that has worked', async () => {
  const server = await loopbackServer((request, response) =>
    server.requests.length === 1
      ? response.writeHead(200, tagged).end()
      : refuse(request, response, 404, 'NoSuchBucket'),
  )
  const objects = opened(server.endpoint)
  await objects.put('knock', bytes)
  await expect(objects.put('knock', bytes)).rejects.toMatchObject({ code: 'GOETHE_UNAVAILABLE' })
  await expect(objects.put('knock', bytes)).rejects.toSatisfy(isPlaceGone)
  await expect(objects.create('a', bytes)).rejects.toMatchObject({ code: 'GOETHE_INVALID_STORE' })
})

test('the 200 of a gateway is no object, no listing and no write', async () => {
  const server = await loopbackServer(({ method }, response) =>
    response.end(method === 'PUT' ? 'Back soon' : '<!DOCTYPE html>Back soon'),
  )
  const objects = opened(server.endpoint)
  const error = { code: 'GOETHE_UNAVAILABLE', message: expect.stringContaining('endpoint') }
  await expect(objects.get('chain/1')).rejects.toMatchObject(error)
  await expect(objects.list('chain/')).rejects.toMatchObject(error)
  await expect(objects.create('chain/1', bytes)).rejects.toMatchObject(error)
})

test('a 200 with a weak ETag is no write', async () => {
  const server = await loopbackServer((_, response) =>
    response.setHeader('etag', 'W/"2"').end('{}'),
  )
  await expect(opened(server.endpoint).create('chain/1', bytes)).rejects.toMatchObject({
    code: 'GOETHE_UNAVAILABLE',
  })
})

test.each(['', 'OK'])('a 200 with %j and no header of S3 is no success', async (text) => {
  const objects = opened((await loopbackServer((_, response) => response.end(text))).endpoint)
  const error = { code: 'GOETHE_UNAVAILABLE' }
  await expect(objects.get('chain/1')).rejects.toMatchObject(error)
  await expect(objects.create('chain/1', bytes)).rejects.toMatchObject(error)
  await expect(objects.put('knock', bytes)).rejects.toMatchObject(error)
  await expect(objects.delete('chain/1')).rejects.toMatchObject(error)
})

test("writes with durability 'bucket' survive answers that pass", async () => {
  const stored = new Map<string, Buffer>()
  let refusal: readonly [number, string] | undefined
  const { endpoint } = await loopbackServer(async (request, response) => {
    const body = await buffer(request)
    const key = request.url!.slice('/company/'.length)
    if (request.method === 'PUT' && refusal !== undefined) {
      refuse(request, response, ...refusal)
      refusal = undefined
    } else if (key.startsWith('?')) {
      const query = queryOf(request)
      const keys = [...stored.keys()].filter((one) => one.startsWith(query.get('prefix')!))
      response.end(listing(keys.sort()))
    } else if (request.method === 'GET') {
      if (stored.has(key)) response.writeHead(200, tagged).end(stored.get(key))
      else refuse(request, response, 404, 'NoSuchKey')
    } else if (request.headers['if-none-match'] && stored.has(key)) response.writeHead(412).end()
    else {
      if (request.method === 'PUT') stored.set(key, body)
      else stored.delete(key)
      response.writeHead(200, tagged).end()
    }
  })
  const directory = await mkdtemp(join(tmpdir(), 'goethe-s3-'))
  onTestFinished(() => rm(directory, { recursive: true }))
  const bucket = { url, endpoint, credentials }
  await using log = await openBucketLog(directory, { bucket, durability: 'bucket' })
  for (refusal of [
    [403, 'RequestTimeTooSkewed'],
    [400, 'XAmzContentSHA256Mismatch'],
    [404, ''],
    [404, 'NoSuchBucket'],
  ] as const) {
    await log.append('orders', 'Faust')
    expect(refusal).toBeUndefined()
  }
  expect(await log.read('orders').toArray()).toHaveLength(4)
})

test('a listing follows its tokens past empty pages', async () => {
  const pages = new Map([
    [null, listing([], 'a+b/&amp;&#61;')],
    ['a+b/&=', listing([], '2')],
    ['2', listing(['orders/chain/7'], '3')],
  ])
  const { endpoint } = await loopbackServer((request, response) =>
    response.end(pages.get(queryOf(request).get('continuation-token'))),
  )
  expect(await opened(endpoint).list('chain/')).toMatchObject({
    objects: [{ name: 'chain/7' }],
    hasMore: true,
  })
})

test('a listing goes on after a foreign key with escapes, and repeats no object', async () => {
  const keys = ['orders/a&amp;b &lt;&#x1F600;&gt;', 'orders/b']
  const server = await loopbackServer((_, response) => response.end(listing(keys)))
  const objects = opened(server.endpoint)
  const { name } = (await objects.list('')).objects[0]!
  expect(name).toBe('a&b <😀>')
  expect((await objects.list('', name)).objects).toMatchObject([{ name: 'b' }])
  expect(queryOf(server.requests[1]!).get('start-after')).toBe(`orders/${name}`)
})

test.each(['', 'again'])('empty pages with the token %j never mean the end', async (token) => {
  const { endpoint } = await loopbackServer((_, response) => response.end(listing([], token)))
  await expect(opened(endpoint).list('chain/')).rejects.toThrow('cut short')
})

test('a busy server is no reason for a warning', async () => {
  const { endpoint } = await loopbackServer((...both) => refuse(...both, 503, 'SlowDown'))
  await expect(opened(endpoint).warnings!()).rejects.toMatchObject({ code: 'GOETHE_UNAVAILABLE' })
})

test('a virtual host has the bucket in its name', async () => {
  const { port, requests } = await loopbackServer((_, response) =>
    response.writeHead(200, tagged).end(listing([])),
  )
  const lookup = vi.spyOn(dns, 'lookup').mockImplementation((...all: unknown[]) => {
    const done = all.at(-1) as (error: null, found: dns.LookupAddress[]) => void
    process.nextTick(done, null, [{ address: '127.0.0.1', family: 4 }])
  })
  onTestFinished(() => lookup.mockRestore())
  const objects = opened(`http://localhost:${port}`, { virtualHost: true })
  await objects.get('chain/1')
  await objects.list('chain/')
  expect(requests.map(({ headers, url: path }) => `${headers.host}${path}`)).toEqual([
    `company.localhost:${port}/orders/chain/1`,
    `company.localhost:${port}/?list-type=2&prefix=orders%2Fchain%2F`,
  ])
})

test('an address with a password is refused, and not repeated', () => {
  for (const options of [
    { url: 's3://a:mephisto@b/c' },
    { url: 's3://b', endpoint: 'http://a:mephisto@127.0.0.1' },
  ])
    expect(() => bucketSettings(options, systemClock())).toThrow(/^(?!.*mephisto).*credentials/)
})

test.each([
  [404, '404 page not found', 1],
  [200, '<!doctype html><html>Back soon</html>', 1],
  [200, '', 1],
  [404, '<Error><Code>NoSuchLifecycleConfiguration</Code></Error>', 0],
  [200, '<VersioningConfiguration/>', 0],
])('the answer %i %j for a setting gives %i warnings', async (status, body, count) => {
  const { endpoint } = await loopbackServer((_, response) => response.writeHead(status).end(body))
  const warnings = Array.from({ length: count }, () => expect.stringContaining('does not tell'))
  expect(await opened(endpoint).warnings!()).toEqual(warnings)
})
