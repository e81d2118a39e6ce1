import { afterAll, beforeAll, expect, test } from 'vitest'
import { ClusteredStores } from '../../../tests-support/clustered-stores.js'
import { testContext } from '../../../tests-support/test-context.js'
import { startHttp } from '../http-server.js'
import type { Listener } from '../../server-context.js'

let cluster: ClusteredStores
const listeners = new Map<string, Listener>()

beforeAll(async () => {
  cluster = await ClusteredStores.start()
  for (const [name, store] of cluster.stores) {
    const context = testContext(undefined as never, new AbortController().signal, {
      flags: { httpPort: 0 },
      context: {
        logFor: (_identity, options) =>
          options?.forward === false ? store.log : store.forwardingLog!,
        refusal: () => store.refusal,
        storeState: () => store.state,
        cluster: store.cluster,
      },
    })
    listeners.set(name, await startHttp(context))
  }
})

afterAll(async () => {
  await Promise.all([...listeners.values()].map((listener) => listener.stop(0)))
  await cluster[Symbol.asyncDispose]()
})

const text = { 'content-type': 'text/plain' }

/** Resolves when the headers of the answer have arrived. */
function begin(
  member: string,
  method: string,
  path: string,
  body?: string,
  headers: Record<string, string> = text,
) {
  const url = `http://127.0.0.1:${listeners.get(member)!.address.port}/v1/stream/${path}`
  return fetch(url, { method, headers, ...(body !== undefined && { body }) })
}

async function ask(...request: Parameters<typeof begin>) {
  const response = await begin(...request)
  return { status: response.status, headers: response.headers, text: await response.text() }
}

test('every member can do everything, whatever another one did just before', async () => {
  const names = [...cluster.stores.keys()]
  for (let round = 0; round < 20; round++) {
    const [one, other, third] = names.map((_, at) => names[(at + round) % 3]!) as [
      string,
      string,
      string,
    ]
    const path = `turn-${round}`
    expect((await ask(one, 'PUT', path, 'a')).status).toBe(201)
    expect((await ask(other, 'POST', path, 'b')).status).toBe(204)
    const closed = await ask(third, 'POST', path, 'c', { ...text, 'stream-closed': 'true' })
    expect(closed.status).toBe(204)
    const fork = { 'stream-forked-from': `/v1/stream/${path}` }
    expect((await ask(one, 'PUT', `${path}/fork`, 'd', fork)).status).toBe(201)
    expect((await ask(other, 'POST', path, 'd')).status).toBe(409)
    expect((await ask(other, 'GET', `${path}?consistency=linearizable`)).text).toBe('abc')
    expect((await ask(other, 'DELETE', path)).status).toBe(204)
    expect((await ask(other, 'GET', path)).status).toBe(410)
    expect((await ask(one, 'GET', `${path}/fork`)).text).toBe('abcd')
  }
})

test('a producer that changes the member repeats nothing and skips nothing', async () => {
  const names = [...cluster.stores.keys()]
  await ask(names[0]!, 'PUT', 'produced')
  for (let seq = 0; seq < 30; seq++) {
    const producer = { 'producer-id': 'p', 'producer-epoch': '0', 'producer-seq': String(seq) }
    const send = (member: string) =>
      ask(member, 'POST', 'produced', `${seq};`, { ...text, ...producer })
    const answers = await Promise.all(names.map(send))
    const statuses = answers.map(({ status }) => status)
    expect(statuses.toSorted((one, other) => one - other)).toEqual([200, 204, 204])
  }
  const all = Array.from({ length: 30 }, (_, seq) => `${seq};`).join('')
  await expect.poll(async () => (await ask(names[1]!, 'GET', 'produced')).text).toBe(all)
})

test('a reader at a follower gets what others append, and the end', async () => {
  const [follower] = cluster.followers
  await ask(cluster.leader, 'PUT', 'live', 'a')
  const { headers } = await ask(follower!, 'GET', 'live')
  const offset = headers.get('stream-next-offset')!
  const polled = ask(follower!, 'GET', `live?offset=${offset}&live=long-poll`)
  const streamed = await begin(follower!, 'GET', `live?offset=${offset}&live=sse`)
  await ask(cluster.leader, 'POST', 'live', 'b', { ...text, 'stream-closed': 'true' })
  expect((await polled).text).toBe('b')
  expect(await streamed.text()).toMatch(
    /^event: control\n[^]*event: data\ndata:b\n[^]*"streamClosed":true/,
  )
})
