/** A server whose clock stands still answers pings but sends no heartbeat, like a frozen one behind a gateway. */
import { manualClock } from '@goethe/core/testing'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { TestServer, memoryLog } from '../tests-support/test-server.js'
import { HeartbeatWatch } from './connection/heartbeat-watch.js'
import { type Client, connect } from './index.js'

const flags = { 'keepalive.timeMs': 1000 }

describe.each<[string, (client: Client) => AsyncIterable<unknown>]>([
  ['a live reader', (client) => client.read('jobs', { follow: true })],
  ['a worker', (client) => client.consumer('jobs', 'worker')],
])('%s', (_, open) => {
  async function waitAtFirstOfTwo(isFrozen: boolean) {
    const clock = manualClock()
    const logs = [await memoryLog({ clock }), await memoryLog({ clock })] as const
    const servers = [
      await TestServer.start(logs[0], { flags }, isFrozen ? manualClock() : clock),
      await TestServer.start(logs[1], { flags }, clock),
    ]
    const client = connect(
      servers.map(({ address }) => address),
      { clock, deadlineMs: 1e7 },
    )
    onTestFinished(async () => {
      await client.close()
      for (const server of servers) await server.stop(0).then(() => server.log.close())
    })
    await logs[0].append('jobs', 'first')
    const events = open(client)[Symbol.asyncIterator]()
    await events.next()
    clock.advance(1)
    await logs[1].append('jobs', 'at the second server')
    const text = events.next().then(({ value }) => (value.event ?? value).text())
    return { clock, client, log: logs[0], text }
  }

  it('leaves a server without heartbeats', async () => {
    const { clock, text } = await waitAtFirstOfTwo(true)
    const ticker = setInterval(() => clock.advance(20), 1)
    onTestFinished(() => clearInterval(ticker))
    expect(await text).toBe('at the second server')
  })

  it.each([
    ['takes the other calls of its client along', 7000, 'jobs'],
    ['lets a slow answer to another call arrive', 2000, 'of the first server'],
  ])('%s', async (_, delayMs, topic) => {
    const { clock, client, log, text } = await waitAtFirstOfTwo(true)
    let answer!: (topics: string[]) => void
    const asked = new Promise<void>((onAsked) => {
      vi.spyOn(log, 'topics').mockImplementation(() => {
        onAsked()
        return new Promise((resolve) => (answer = resolve))
      })
    })
    const topics = client.topics()
    await asked
    text.catch(() => undefined)
    let hasLeft = false
    client.on('disconnect', () => (hasLeft = true))
    for (let seconds = 0; seconds < 10 && !hasLeft; seconds++) clock.advance(1000)
    clock.advance(delayMs)
    answer(['of the first server'])
    const ticker = setInterval(() => clock.advance(topic === 'jobs' ? 20 : 0), 1)
    onTestFinished(() => clearInterval(ticker))
    expect([hasLeft, await topics]).toEqual([true, [topic]])
  })

  it('hears of a large message before it comes', async () => {
    using watch = vi.spyOn(HeartbeatWatch.prototype, 'watch')
    const { log, text } = await waitAtFirstOfTwo(false)
    const announced: unknown[] = []
    watch.mock.calls[0]![0].on('data', ({ nextBytes }) => announced.push(nextBytes))
    await log.append('jobs', 'x'.repeat(100_000))
    await text
    expect(announced).toEqual([expect.closeTo(100_000, -3), undefined])
  })

  it('stays with a quiet server', async () => {
    const { clock, client, log, text } = await waitAtFirstOfTwo(false)
    for (let second = 0; second < 20; second++) {
      clock.advance(1000)
      // Its answer follows the heartbeat.
      await client.topics()
    }
    await log.append('jobs', 'at the first server')
    expect(await text).toBe('at the first server')
  })
})
