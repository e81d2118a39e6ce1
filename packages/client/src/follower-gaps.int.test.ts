/**
 * Which trims stop a follower that reconnects. Each follower has got the event 'placed' and has lost its connection. It
 * asks again only when the test takes its next event, so all changes come in between.
 */
import { type LogEvent, type ReadOptions, type ReadTopics, isGoetheError } from '@goethe/core'
import { hashToken } from '@goethe/server'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { hasPostgres } from '../../postgres/tests-support/postgres-server.js'
import { useDatabase } from '../../postgres/tests-support/test-database.js'
import { startTestServer } from '../../server/tests-support/test-server.js'
import { TcpProxy } from '../tests-support/tcp-proxy.js'
import { type Client, connect } from './index.js'
import { connect as connectWeb } from './web/index.js'

const shop = { prefix: 'shop/' }
const selections: ReadTopics[] = [['shop/orders', 'shop/jobs'], shop, '*']
const tokens = { admin: 'admin'.padEnd(40, '-'), shop: 'shop'.padEnd(40, '-') }
const authTokens = [
  {
    name: 'admin',
    sha256: hashToken(tokens.admin),
    grants: [{ topics: '*', rights: ['read', 'append', 'consume', 'admin'] }],
  },
  {
    name: 'shop',
    sha256: hashToken(tokens.shop),
    grants: [{ topics: 'shop/*', rights: ['read'] }],
  },
]

describe.each(['grpc', 'http'] as const)('over %s', (transport) => {
  describe('on a directory', () => {
    followerTests(transport, async () => ({}))
  })

  describe.skipIf(!hasPostgres)('on PostgreSQL', () => {
    const database = useDatabase()
    followerTests(transport, async () => ({
      data: undefined,
      durability: undefined,
      postgres: database.server.address,
      postgresSchema: await database.unusedSchema(),
      postgresPollIntervalMs: 10,
    }))
  })
})

function followerTests(transport: 'grpc' | 'http', storeFlags: () => Promise<object>): void {
  let stack: AsyncDisposableStack
  let proxy: TcpProxy
  /** It does not go through the proxy. */
  let log: Client
  let restart: () => Promise<void>

  beforeEach(async () => {
    stack = new AsyncDisposableStack()
    const start = async (flags: Record<string, unknown>) => {
      const started = stack.use(await startTestServer({ flags }))
      const { addresses } = started.server
      log = stack.use(connect(`goethe://127.0.0.1:${addresses.grpc.port}`, { token: tokens.admin }))
      return started
    }
    const first = await start({ ...(await storeFlags()), authTokens })
    proxy = stack.use(await TcpProxy.start(first.server.addresses[transport].port))
    restart = async () => {
      await log.close()
      await first.server.stop({ deadlineMs: 0 })
      proxy.target = (await start(first.flags)).server.addresses[transport].port
    }
  })
  afterEach(() => stack.disposeAsync())

  async function follow(
    topics: ReadTopics,
    options: ReadOptions = {},
    token = tokens.admin,
  ): Promise<AsyncIterator<LogEvent>> {
    const client = stack.use(
      transport === 'grpc'
        ? connect(proxy.address, { token })
        : connectWeb(`http://127.0.0.1:${proxy.port}`, { token }),
    )
    const events = client.read(topics, { follow: true, ...options })[Symbol.asyncIterator]()
    expect((await events.next()).value.text()).toBe('placed')
    proxy.cut()
    return events
  }

  const followEach = async (): Promise<AsyncIterator<LogEvent>[]> => {
    const followers = []
    for (const topics of selections) followers.push(await follow(topics))
    return followers
  }
  const order = (text: string) => log.append('shop/orders', { type: 'Order', payload: text })
  const empty = (topic: string) => log.trim(topic, { before: 'end' })
  const loseEvent = (topic = 'shop/jobs') => log.append(topic, 'job').then(() => empty(topic))

  test('a follower gets the events before one that it has lost, and rejects', async () => {
    await order('placed')
    const followers = [...(await followEach()), await follow(shop, {}, tokens.shop)]
    await order('paid')
    await loseEvent()
    await order('last')
    for (const events of followers) expect(await rest(events)).toEqual(['paid', 'lost shop/jobs'])
  })

  test('a follower rejects when it catches up, also in a single topic', async () => {
    await order('placed')
    const followers = [...(await followEach()), await follow('shop/orders')]
    await loseEvent('shop/orders')
    for (const events of followers) expect(await rest(events)).toEqual(['lost shop/orders'])
  })

  test('the earliest of several losses stops a follower', async () => {
    await order('placed')
    const events = await follow(shop)
    await loseEvent('shop/mails')
    await order('paid')
    for (const topic of ['shop/jobs', 'shop/tasks']) await loseEvent(topic)
    expect(await rest(events)).toEqual(['lost shop/mails'])
  })

  test('a loss counts after a restart of the server', async () => {
    await order('placed')
    const events = await follow(shop)
    await loseEvent()
    await restart()
    await order('last')
    expect(await rest(events)).toEqual(['lost shop/jobs'])
  })

  test('a trim before the read does not count, even after a restart', async () => {
    await order('placed')
    await loseEvent()
    const followers = await followEach()
    await restart()
    await order('last')
    for (const events of followers) expect(await rest(events)).toEqual(['last'])
  })

  test('a trim of events that a follower has got does not count', async () => {
    await order('placed')
    const events = await follow(shop)
    await log.append('shop/jobs', 'job')
    expect((await events.next()).value.text()).toBe('job')
    proxy.cut()
    for (const topic of ['shop/jobs', 'shop/orders']) await empty(topic)
    await order('last')
    expect(await rest(events)).toEqual(['last'])
  })

  test('a loss beyond the end of a loop or its limit does not count', async () => {
    await order('placed')
    const [loop, limited] = [await follow(shop), await follow(shop, { limit: 2 })]
    await order('paid')
    await loseEvent()
    expect((await loop.next()).value.text()).toBe('paid')
    await loop.return?.()
    expect(await rest(limited)).toEqual(['paid'])
  })

  test('a follower with `match`, `skipTrimmed` or a period goes on', async () => {
    await order('placed')
    const followers = [
      await follow(shop, { match: { types: ['Order'] } }),
      await follow(shop, { skipTrimmed: true }),
      await follow(shop, { since: '-1h' }),
    ]
    await loseEvent()
    await order('last')
    for (const events of followers) expect(await rest(events)).toEqual(['last'])
  })

  test('other topics, dead letters and deleted topics do not count', async () => {
    await order('placed')
    const followers = [await follow(shop), await follow(['shop/orders', 'shop/job'])]
    await loseEvent('other')
    await loseEvent()
    await log.deleteTopic('shop/jobs')
    await log.append('shop/jobs', 'job')
    const worker = log.consumer('shop/jobs', 'worker', { maxAttempts: 1 })
    await (await worker[Symbol.asyncIterator]().next()).value.nack()
    await expect.poll(() => log.read('shop/jobs/dead-letters').toArray()).toHaveLength(1)
    await worker.close()
    await log.cursor('shop/jobs', 'worker').delete()
    expect((await empty('shop/jobs/dead-letters')).count).toBe(1)
    await order('last')
    expect(await rest(followers[0]!)).toEqual(['job', 'last'])
    expect(await rest(followers[1]!)).toEqual(['last'])
  })
}

/** The texts of the next events, up to the end or the event 'last'. A loss ends the list too. */
async function rest(events: AsyncIterator<LogEvent>): Promise<string[]> {
  const texts: string[] = []
  try {
    for await (const event of { [Symbol.asyncIterator]: () => events }) {
      texts.push(event.text())
      if (event.text() === 'last') break
    }
  } catch (error) {
    if (!isGoetheError(error, 'GOETHE_EVENT_NOT_FOUND')) throw error
    texts.push(`lost ${String(error.details.topic)}`)
  }
  return texts
}
