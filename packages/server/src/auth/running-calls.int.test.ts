import { type Method, create, eventLogMethods, messages as m } from '@goethe/protocol'
import { status } from '@grpc/grpc-js'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { onEachStore } from '../../tests-support/each-store.js'
import { type GrpcCaller, grpcCaller } from '../../tests-support/grpc-caller.js'
import type { LimitedServer } from '../../tests-support/limited-server.js'
import { defaultConfig } from '../config/read-config.js'
import type { Grant } from '../identity.js'
import { hashToken } from './tokens.js'

const read = eventLogMethods.read as unknown as Method<never, never>
const follow = create(m.ReadRequestSchema, {
  topics: create(m.SelectorSchema, { topics: { case: 'topic', value: 'orders-1' } }),
  follow: true,
})

let limited: LimitedServer
let caller: GrpcCaller

/** How many streams wait for new events. */
async function tails(): Promise<number> {
  const { text } = await limited.server.get('/metrics', {
    authorization: `Bearer ${limited.rootToken}`,
  })
  return [...text.matchAll(/^goethe_tails\{.*\} (\d+)$/gm)].reduce(
    (sum, [, n]) => sum + Number(n),
    0,
  )
}

/** Reloads the server with a configuration that gives the caller these grants. */
function reload(grants: Grant[] | undefined): void {
  const entry = (name: string, token: string, granted: Grant[]) => {
    return { name, sha256: hashToken(token), grants: granted }
  }
  const authTokens = [entry('root', limited.rootToken, [{ topics: '*', rights: ['read'] }])]
  if (grants !== undefined) authTokens.push(entry('clerk', limited.token, grants))
  limited.server.server.reload(defaultConfig({ authTokens }))
}

onEachStore(({ startLimitedServer }) => {
  beforeEach(async () => {
    limited = await startLimitedServer()
    caller = grpcCaller(limited.server.server.addresses.grpc.port, { token: limited.token })
  })
  afterEach(async () => {
    caller.close()
    await limited.server[Symbol.asyncDispose]()
  })

  test('streams on both ports end when the token of their caller is removed', async () => {
    const overHttp = limited.server.get('/v1/topics/orders-1/events?follow=true', {
      authorization: `Bearer ${limited.token}`,
    })
    const overGrpc = caller.ask(read, follow)
    await expect.poll(tails).toBe(2)
    reload(undefined)
    const reason = 'The credentials of this caller were removed: call again'
    expect(await overGrpc).toMatchObject({ code: status.UNAVAILABLE, details: reason })
    const { text } = await overHttp
    expect(text).toContain('event: problem')
    expect(text).toContain(reason)
  })

  test('a stream continues when its caller gains rights, and ends when it loses one', async () => {
    const ended = caller.ask(read, follow)
    await expect.poll(tails).toBe(1)
    reload([{ topics: '*', rights: ['read', 'append', 'consume', 'admin'] }])
    await limited.server.server.log.append('orders-1', Buffer.from('still there'))
    reload([{ topics: 'orders-*', rights: ['append'] }])
    const { code, details, messages } = await ended
    expect([code, details]).toEqual([
      status.UNAVAILABLE,
      'The permissions of this caller have changed: call again',
    ])
    expect(messages.length).toBeGreaterThan(0)
  })
})
