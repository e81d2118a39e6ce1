import { afterAll, beforeAll, expect, test } from 'vitest'
import { ClusteredStores } from '../../tests-support/clustered-stores.js'
import { testContext } from '../../tests-support/test-context.js'
import { startHttp } from '../http/http-server.js'
import type { Listener } from '../server-context.js'

const path = '/v1/topics/mails/consumers/mailer/take'

let cluster: ClusteredStores
const listeners = new Map<string, Listener>()

beforeAll(async () => {
  cluster = await ClusteredStores.start()
  for (const [name, store] of cluster.stores) {
    const context = testContext(undefined as never, new AbortController().signal, {
      flags: { httpPort: 0 },
      context: { logFor: () => store.forwardingLog!, refusal: () => store.refusal },
    })
    listeners.set(name, await startHttp(context))
  }
})

afterAll(async () => {
  await Promise.all([...listeners.values()].map((listener) => listener.stop(0)))
  await cluster[Symbol.asyncDispose]()
})

async function post(member: string, to: string, body?: object) {
  const response = await fetch(`http://127.0.0.1:${listeners.get(member)!.address.port}${to}`, {
    method: 'POST',
    ...(body !== undefined && {
      body: JSON.stringify(body),
      headers: { 'content-type': 'application/json' },
    }),
  })
  return { status: response.status, json: (await response.json()) as Record<string, unknown> }
}

test('a member that does not lead names the leader, which has the consumers', async () => {
  const { leader, followers } = cluster
  const details = { leaderUrl: `http://${leader}.test:1338` }
  const refused = { status: 421, json: { code: 'GOETHE_NOT_LEADER', details } }
  await cluster.stores.get(leader)!.log.append('mails', 'a')
  expect(await post(followers[0]!, path)).toMatchObject(refused)
  const { json } = await post(leader, path)
  const [delivery] = json['deliveries'] as { token: string }[]
  const acks = { tokens: [delivery!.token] }
  expect(await post(followers[0]!, '/v1/deliveries/ack', acks)).toMatchObject(refused)
  expect((await post(leader, '/v1/deliveries/ack', acks)).json).toEqual({ count: 1, expired: [] })
  const idle = '/v1/consumers/mailer/idle?topic=mails'
  expect(await post(followers[0]!, idle)).toMatchObject(refused)
  await expect.poll(async () => (await post(leader, idle)).json).toEqual({ idle: true })
})
