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

test('a new leader waits for a busy worker, and keeps its keys back', async () => {
  const query = (instance: string): string => `topic=jobs&orderBy=customer&instance=${instance}`
  const busy = `/v1/consumers/bank/busy?${query('busy')}`
  const take = async (member: string, instance: string): Promise<unknown> =>
    (await post(member, `/v1/consumers/bank/take?${query(instance)}`)).json['deliveries']
  const before = cluster.leader
  const store = cluster.stores.get(before)!
  const jobs = [4, 5].map((customer) => ({ payload: 'job', tags: [`customer:${customer}`] }))
  await store.log.append('jobs', jobs)
  await take(before, 'busy')
  await take(before, 'idle')
  const ended = new Promise((onEnd) => {
    store.log.consumer('mails', 'streamed', { orderBy: 'topic' }).attend!({ busyKeys: [], onEnd })
  })
  await store.handOver(60_000)
  await cluster.settled()
  // A worker with a stream hears of the change, although it asks for no event.
  await ended
  const keys = { busy: ['customer:4'] }
  expect(await post(before, busy, keys)).toMatchObject({ status: 421 })
  const taken = take(cluster.leader, 'idle')
  expect(await post(cluster.leader, busy, keys)).toEqual({ status: 200, json: {} })
  expect(await taken).toMatchObject([{ event: { tags: ['customer:5'] } }])
})
