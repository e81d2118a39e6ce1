// Tests that limits and pauses hold while the leader changes.
import { connect } from '@goethe/client'
import type { ConsumerLimit } from '@goethe/core'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { resultOf, startGoethe } from '../../packages/cli/tests-support/goethe-process.js'
import { patient } from '../server/steady-appends.js'
import { LocalCluster, hasEtcd } from './local-cluster.js'

const timeout = 300_000

describe.skipIf(!hasEtcd)('limits and pauses hold', { timeout }, () => {
  let cluster: LocalCluster

  beforeAll(async () => {
    cluster = await LocalCluster.start()
  }, timeout)

  afterAll(() => cluster[Symbol.asyncDispose](), timeout)

  async function changeLeader(how: 'handover' | 'SIGTERM' | 'SIGKILL'): Promise<void> {
    const { name, address } = await cluster.leader()
    if (how === 'handover')
      await resultOf(startGoethe(['cluster', 'handover', '--server', address]))
    else await cluster.end(name, how)
    await cluster.leader(name)
    if (how !== 'handover') await cluster.run(name)
  }

  test.each(['handover', 'SIGTERM', 'SIGKILL'] as const)('through a %s', async (topic) => {
    await cluster.allInSync()
    await using log = connect([...cluster.addresses], patient)
    const started = { slow: 0, waiting: 0, rated: 0, paused: 0 }
    const start = (name: keyof typeof started, limit?: ConsumerLimit, work?: Promise<void>) => {
      const worker = log.consumer(topic, name, { limit })
      const handle = () => (started[name]++, work)
      const running = worker.run(handle, { concurrency: 2, onError: () => undefined })
      return { [Symbol.asyncDispose]: () => worker.close({ timeoutMs: 0 }).then(() => running) }
    }
    const places = { name: `places-${topic}`, concurrency: 2 }
    await log.append(topic, ['a', 'b', 'c', 'd'])
    await log.cursor(topic, 'paused').seek('start')
    await log.pauseConsumer(topic, 'paused')

    let finish!: () => void
    // These handlers ignore their signals, so they go on under the next leader.
    await using _slow = start('slow', places, new Promise((resolve) => (finish = resolve)))
    await using _rated = start('rated', { name: `rate-${topic}`, count: 3, perMs: 3_600_000 })
    await using _paused = start('paused')
    const before = { slow: 2, waiting: 0, rated: 3, paused: 0 }
    await expect.poll(() => started, { timeout }).toEqual(before)
    await using _waiting = start('waiting', places)

    await changeLeader(topic)
    for (const name of Object.keys(started))
      await expect
        .poll(() => log.describeConsumer(topic, name), { timeout })
        .toMatchObject({ instances: 1 })
    await cluster.allInSync()
    expect(started).toEqual(before)
    expect((await log.describeConsumer(topic, 'waiting')).limit).toMatchObject({ running: 2 })

    finish()
    await using follower = connect((await cluster.followers())[0]!.address, patient)
    await follower.resumeConsumer(topic, 'paused')
    await expect.poll(() => started, { timeout }).toMatchObject({ waiting: 4, rated: 3, paused: 4 })
  })

  test('retryNow and a trim free their orders through a failover', async () => {
    await cluster.allInSync()
    await using log = connect([...cluster.addresses], patient)
    const texts = ['trimmed1', 'retried1', 'delayed1', 'trimmed2', 'retried2', 'delayed2']
    await log.append(
      'hooks',
      texts.map((payload) => ({ payload, tags: [`shop:${payload.slice(0, -1)}`] })),
    )
    const limitEach = { by: 'shop', count: 10, perMs: 1000 }
    const worker = log.consumer('hooks', 'sender', {
      hold: false,
      orderBy: 'shop',
      limitEach,
      onWarning() {},
    })
    const handled: string[] = []
    const running = worker.run((event, { attempt, nack }) =>
      event.sequence <= 3 && attempt === 1
        ? nack({ delayMs: 3_600_000 })
        : void handled.push(event.text()),
    )
    await worker.idle()
    await vi.waitFor(() => log.pauseConsumer('hooks', 'sender'), { timeout })
    await using follower = connect((await cluster.followers())[0]!.address, patient)
    const match = { tags: ['shop:retried'] }
    expect(await follower.retryNow('hooks', 'sender', { match })).toEqual({ count: 1 })

    await changeLeader('SIGKILL')
    await log.resumeConsumer('hooks', 'sender')
    await expect.poll(() => handled, { timeout }).toEqual(['retried1', 'retried2'])
    await log.trim('hooks', { before: 2 })
    await expect.poll(() => handled.slice(2), { timeout }).toEqual(['trimmed2'])
    await worker.close()
    await running
  })
})
