import { afterEach, beforeEach, expect, it } from 'vitest'
import type { EventLog } from '@goethe/core'
import type { ServedCluster } from '../../../server/src/served-cluster.js'
import { untilConnected } from '../../tests-support/served.js'
import { TestServer, memoryLog } from '../../tests-support/test-server.js'
import { type Client, connect } from '../index.js'

/**
 * Two members with one log. The first one leads until it hangs; then it answers no append and no
 * call.
 */
let log: EventLog
let servers: TestServer[]
let client: Client
let leads: boolean[]
let hangs: boolean
/** How often the client asked a member who leads. */
let asked: number

const never = new Promise<never>(() => undefined)

beforeEach(async () => {
  log = await memoryLog()
  leads = [true, false]
  hangs = false
  asked = 0
  const hanging = new Proxy(log, {
    get(target, name) {
      const value: unknown = Reflect.get(target, name, target)
      if (typeof value !== 'function') return value
      return hangs && name !== 'status' ? () => never : value.bind(target)
    },
  })
  const member = async (index: number, served: EventLog): Promise<TestServer> => {
    const status = (): unknown => {
      asked++
      return { ...nobody, role: leads[index] ? 'leader' : 'follower', writable: leads[index] }
    }
    const cluster = { status, majorityClock: (own: unknown) => own } as ServedCluster
    return TestServer.start(served, { context: { cluster, logFor: () => served } })
  }
  servers = [await member(0, hanging), await member(1, log)]
  client = connect(servers.map(({ address }) => address))
  await untilConnected(client)
})

afterEach(async () => {
  await client.close()
  await Promise.all(servers.map((server) => server.stop(0)))
  await log.close()
})

/** The answer of a member that knows no other members. */
const nobody = { member: 'a', epoch: 1, inSync: [], furthest: [], summary: [], members: [] }

it('appends, calls and readers go on at the new leader while the old one hangs', async () => {
  await client.append('t', Buffer.from('1'))
  const events = client.read('t', { follow: true })[Symbol.asyncIterator]()
  expect((await events.next()).value?.text()).toBe('1')
  const moved = new Promise<string>((resolve) => {
    client.on('reconnect', ({ address }) => {
      resolve(address)
    })
  })
  hangs = true
  const calls = Promise.all([client.append('t', Buffer.from('2')), client.describe('t')])
  leads = [false, true]
  expect((await calls)[0].firstSequence).toBe(2)
  expect(`goethe://${await moved}`).toBe(servers[1]!.address)
  expect((await events.next()).value?.text()).toBe('2')
  await events.return?.()
})

it('a leader that is slow keeps its callers, as long as nobody else leads', async () => {
  let losses = 0
  client.on('disconnect', () => losses++)
  hangs = true
  const described = client.describe('t').catch((error: unknown) => error)
  // By now, the client has asked the other members, and each answers that it leads itself.
  await expect.poll(() => asked).toBeGreaterThan(1)
  expect(losses).toBe(0)
  leads = [false, true]
  expect(await described).toMatchObject({ code: 'GOETHE_TOPIC_NOT_FOUND' })
})

it('a leader that is slow keeps a caller that knows only its address', async () => {
  const single = connect(servers[0]!.address)
  await untilConnected(single)
  let losses = 0
  single.on('disconnect', () => losses++)
  hangs = true
  const stop = new AbortController()
  const waiting = single.waitForErasure({ signal: stop.signal }).catch((error: unknown) => error)
  // Each round asks twice, so the first one has ended by now.
  await expect.poll(() => asked, { timeout: 30_000 }).toBeGreaterThan(2)
  expect(losses).toBe(0)
  stop.abort()
  expect(await waiting).toMatchObject({ code: 'GOETHE_ABORTED' })
  await single.close()
})
