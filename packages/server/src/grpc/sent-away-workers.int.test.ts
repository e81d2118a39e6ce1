import { setImmediate as nextTurn } from 'node:timers/promises'
import { manualClock } from '@goethe/core/testing'
import type { ConsumeReport } from '@goethe/protocol'
import { openLog } from '@goethe/store'
import { expect, onTestFinished, test, vi } from 'vitest'
import { tempFolder } from '../../tests-support/temp-folder.js'
import { RoleWatch } from '../consume/role-watch.js'
import { WorkerRegistry } from '../consume/worker-registry.js'
import { everybody } from '../identity.js'
import { StreamedConsumers } from './streamed-consumers.js'

const nothing = { credit: 0, acks: [], nacks: [], extends: [], releases: [] }
const unavailable = { code: 'GOETHE_UNAVAILABLE' }

/** A worker runs one event, and has room for another. Then its server is cut off. */
async function cutOffServer() {
  const clock = manualClock()
  const folder = await tempFolder()
  onTestFinished(() => folder[Symbol.asyncDispose]())
  const log = await openLog(folder.path, { durability: 'os', clock })
  const isTroubled = vi.fn<() => boolean>(() => false)
  const role = { isCheap: true, isTroubled, confirm: () => new Promise<void>(() => undefined) }
  const consumers = new StreamedConsumers(new WorkerRegistry(clock, new RoleWatch(clock, role)))
  onTestFinished(() => consumers.close().then(() => log.close()))
  await log.append('mails', 'running')
  const opening = { topic: 'mails', consumer: 'mailer', deadLetter: '' }
  const worker = consumers.add(log.consumer('mails', 'mailer'), opening, everybody)
  const sent: ConsumeReport['deliveries'] = []
  const attach = () =>
    worker
      .attach(async ({ deliveries }) => void sent.push(...deliveries), BigInt(sent.length))
      .catch((error: unknown) => error)
  const ended = attach()
  worker.command({ ...nothing, credit: 2 })
  await expect.poll(() => sent).toHaveLength(1)
  isTroubled.mockReturnValue(true)
  const recover = () => {
    isTroubled.mockReturnValue(false)
    void attach()
  }
  return { clock, log, worker, sent, ended, recover }
}

test('a worker that finds no successor keeps its delivery', async () => {
  const { clock, log, worker, ended, recover } = await cutOffServer()
  clock.advance(1000)
  expect(await Promise.race([ended, nextTurn()])).toMatchObject(unavailable)
  const expire = vi.fn<() => void>()
  worker.detach(expire)
  clock.advance(120_000)
  recover()
  worker.command({ ...nothing, acks: [1] })
  await worker.settled()
  expect([expire.mock.calls, await log.cursor('mails', 'mailer').lag()]).toEqual([[], 0])
})

test('a cut-off server holds back new events, and counts no attempt', async () => {
  const { log, worker, sent, ended, recover } = await cutOffServer()
  await log.append('mails', 'next')
  expect(await ended).toMatchObject(unavailable)
  expect(sent).toHaveLength(1)
  recover()
  worker.command({ ...nothing, credit: 1 })
  await expect.poll(() => sent[1]).toMatchObject({ sequence: 2, attempt: 1 })
})
