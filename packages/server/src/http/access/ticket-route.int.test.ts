import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { manualClock } from '../../../../core/src/testing.js'
import { onEachStore } from '../../../tests-support/each-store.js'
import { TestEventSource } from '../../../tests-support/event-source.js'
import type { LimitedServer } from '../../../tests-support/limited-server.js'
import { Tickets } from '../../auth/tickets.js'

onEachStore(({ startLimitedServer }) => {
  describe('a ticket', () => {
    let limited: LimitedServer
    beforeAll(async () => {
      limited = await startLimitedServer()
    })
    afterAll(() => limited.server[Symbol.asyncDispose]())

    const made = async (body: object): Promise<string> => {
      const headers = { authorization: `Bearer ${limited.token}` }
      const { status, json } = await limited.server.send('POST', '/v1/tickets', body, headers)
      expect(status).toBe(200)
      return json['ticket'] as string
    }

    test('lets a page follow a topic without a token', async () => {
      const ticket = await made({ topic: 'orders-1' })
      const { url } = limited.server
      await using source = await TestEventSource.open(
        `${url}/v1/topics/orders-1/events?ticket=${ticket}`,
      )
      expect(JSON.parse((await source.event())!.data)).toMatchObject({ payload: 'in orders-1' })
    })

    test('opens nothing else', async () => {
      const ticket = await made({ prefix: 'orders-' })
      const asked = [
        ['GET', `/v1/events?prefix=orders-&ticket=${ticket}`],
        ['GET', `/v1/events?ticket=${ticket}`],
        ['GET', `/v1/topics/secret/events?ticket=${ticket}`],
        ['GET', `/v1/topics/orders-1/events?ticket=${ticket.slice(0, -2)}`],
        ['GET', `/v1/topics/orders-1?ticket=${ticket}`],
        ['POST', `/v1/topics/orders-1/events?ticket=${ticket}`],
        ['POST', `/v1/tickets?ticket=${ticket}`],
      ] as const
      const answers = asked.map(async ([method, path]) => {
        const body = method === 'POST' ? {} : undefined
        return (await limited.server.send(method, path, body)).status
      })
      expect(await Promise.all(answers)).toEqual([200, 403, 403, 401, 401, 401, 401])
    })

    test.each([{ topic: 'orders-*' }, { topic: '*' }, {}, { prefix: null }])(
      'is refused for %j, because it would cover more than it names',
      async (body) => {
        const headers = { authorization: `Bearer ${limited.rootToken}` }
        expect((await limited.server.send('POST', '/v1/tickets', body, headers)).status).toBe(400)
      },
    )

    test('is refused for topics that the caller may not read', async () => {
      const headers = { authorization: `Bearer ${limited.token}` }
      const { status } = await limited.server.send('POST', '/v1/tickets', { prefix: 'o' }, headers)
      expect(status).toBe(403)
    })
  })
})

test('a ticket expires, and is good for all members with the same secret', () => {
  const clock = manualClock()
  const nowMs = Number(clock.now() / 1_000_000n)
  const claims = { by: 'token:shop', topics: 'orders', until: nowMs + 1000 }
  const ticket = new Tickets(clock, ['new', 'old']).issue(claims)
  const other = new Tickets(clock, ['newer', 'new'])
  expect(other.identify(ticket)).toEqual({
    name: 'token:shop',
    grants: [{ topics: 'orders', rights: ['read'] }],
    expiresAtMs: claims.until,
  })
  expect(() => new Tickets(clock).identify(ticket)).toThrow('not valid')
  clock.advance(1000)
  expect(() => other.identify(ticket)).toThrow('has expired')
})
