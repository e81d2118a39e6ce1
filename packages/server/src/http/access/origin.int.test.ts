import { request } from 'node:http'
import { describe, expect, test } from 'vitest'
import { type TestServer, startTestServer } from '../../../tests-support/test-server.js'

const origin = 'https://app.example.com'

describe('web pages', () => {
  test('cannot append if their origin is not allowed', async () => {
    await using server = await startTestServer()
    const answer = await server.send('POST', '/v1/topics/a/events', 'x', { origin })
    expect(answer).toMatchObject({ status: 403, json: { code: 'GOETHE_FORBIDDEN' } })
    expect(answer.headers.get('access-control-allow-origin')).toBeNull()
    expect((await server.get('/v1/topics')).json['topics']).toEqual([])
  })

  test('can append from an allowed origin, after a preflight request', async () => {
    await using server = await startTestServer({ flags: { httpAllowedOrigins: origin } })
    const preflight = await server.send('OPTIONS', '/v1/topics/a/events', undefined, {
      origin,
      'access-control-request-method': 'POST',
      'access-control-request-headers': 'ce-id,CE-Priority, other',
    })
    expect(preflight.status).toBe(204)
    expect(preflight.headers.get('access-control-allow-headers')).toMatch(/, ce-id, ce-priority$/)
    expect(preflight.headers.get('access-control-allow-methods')).toContain('POST')
    const answer = await server.send('POST', '/v1/topics/a/events', 'x', { origin })
    expect(answer.status).toBe(200)
    expect(answer.headers.get('access-control-allow-origin')).toBe(origin)
    expect((await server.get('/v1/topics', { origin: 'https://other.example.com' })).status).toBe(
      403,
    )
  })

  test('get errors, too, if their origin is allowed', async () => {
    await using server = await startTestServer({ flags: { httpAllowedOrigins: '*' } })
    const { status, headers } = await server.get('/v1/topics/none', { origin })
    expect([status, headers.get('access-control-allow-origin')]).toEqual([404, '*'])
  })

  test('can append from the same site behind a TLS proxy that keeps the Host header', async () => {
    await using server = await startTestServer({ flags: { httpAllowedHosts: 'app.example.com' } })
    const headers = { host: 'app.example.com', origin }
    expect(await statusOf(server, '/v1/topics', headers)).toBe(200)
    const other = { host: 'app.example.com', origin: 'https://evil.example.com' }
    expect(await statusOf(server, '/v1/topics', other)).toBe(403)
  })
})

describe('a server without authentication', () => {
  const paths = ['/v1/topics', '/v1/status', '/metrics', '/cluster']

  test.each(paths)('reveals nothing at %s to a host name that others can control', async (path) => {
    await using server = await startTestServer()
    for (const host of ['evil.example.com', 'localhost.example.com', '127.0.0.1.example.com']) {
      expect(await statusOf(server, path, { host })).toBe(403)
    }
  })

  test.each(['localhost:1338', 'a.localhost', '[::1]:1338', '10.1.2.3:1338', '[fd00::1]:80'])(
    'answers probes and scrapers on the same network that call it %s',
    async (host) => {
      await using server = await startTestServer()
      for (const path of ['/v1/topics', '/metrics', '/readyz']) {
        expect(await statusOf(server, path, { host })).toBe(200)
      }
    },
  )

  test('refuses a public host name although it is insecure', async () => {
    await using server = await startTestServer({ flags: { insecure: true } })
    for (const host of ['ads.example.net:1338', 'ads.example.net.', 'goethe.svc.example.net']) {
      for (const path of [...paths, '/']) expect(await statusOf(server, path, { host })).toBe(403)
    }
  })

  test('accepts the names of private networks only if it is insecure', async () => {
    await using insecure = await startTestServer({ flags: { insecure: true } })
    await using local = await startTestServer()
    for (const host of [
      'goethe:1338',
      'shop_goethe_1',
      'host.docker.internal',
      'goethe.weimar.svc:1338',
      'goethe-0.goethe-members.weimar.svc.cluster.local.:1338',
    ]) {
      expect(await statusOf(insecure, '/v1/topics', { host })).toBe(200)
      expect(await statusOf(local, '/v1/topics', { host })).toBe(403)
    }
  })

  test.each([
    ['Log.example.com', ['log.EXAMPLE.com:8080'], ['a.log.example.com', 'example.com']],
    ['.example.com', ['example.com', 'a.log.example.com'], ['otherexample.com']],
    ['*', ['ads.example.net'], []],
  ])('with the allowed host %s accepts %j, but not %j', async (allowed, accepted, refused) => {
    await using server = await startTestServer({ flags: { httpAllowedHosts: allowed } })
    for (const path of ['/v1/topics', '/metrics']) {
      for (const host of accepted) expect(await statusOf(server, path, { host })).toBe(200)
      for (const host of refused) expect(await statusOf(server, path, { host })).toBe(403)
    }
  })

  test('tells any name whether it is alive and ready', async () => {
    await using server = await startTestServer()
    for (const path of ['/livez', '/readyz']) {
      expect(await statusOf(server, path, { host: 'goethe.example.com' })).toBe(200)
    }
  })
})

function statusOf(
  { url }: TestServer,
  path: string,
  headers: Record<string, string>,
): Promise<number> {
  return new Promise((resolve, reject) => {
    const sent = request(url + path, { headers }, (response) => {
      response.resume().on('end', () => {
        resolve(response.statusCode!)
      })
    })
    sent.on('error', reject).end()
  })
}
