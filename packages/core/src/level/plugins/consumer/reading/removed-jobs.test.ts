import { MemoryLevel } from 'memory-level'
import { expect, it, onTestFinished, vi } from 'vitest'
import { EventLog } from '../../../../index.js'
import { Lanes } from '../waiting/lanes.js'

const options = { orderBy: 'customer', onWarning: () => undefined }
const tags = ['customer:4']
const anHour = { delayMs: 3_600_000 }

it.each(['jobs', '*'])('a trim of finished events of %s passes over no job', async (topics) => {
  const sweeps = vi.spyOn(Lanes.prototype, 'removeAll')
  onTestFinished(() => sweeps.mockRestore())
  await using log = await EventLog.open(new MemoryLevel())
  await log.append(
    'jobs',
    ['finished', 'stuck', 'behind'].map((payload) => ({ payload, tags })),
  )
  const worker = log.consumer(topics, 'worker', { hold: false, ...options })
  await (await worker.take(1))[0]!.ack()
  await (await worker.take(1))[0]!.postpone(anHour)

  await log.trim('jobs', { before: 2 })
  expect(sweeps).toHaveBeenCalledTimes(0)
  await log.trim('jobs', { before: 3 })
  expect(sweeps).toHaveBeenCalledTimes(1)
  expect((await worker.take(1))[0]!.event.text()).toBe('behind')
})

it('the removal of a finished topic passes over no job of another topic', async () => {
  const sweeps = vi.spyOn(Lanes.prototype, 'removeAll')
  onTestFinished(() => sweeps.mockRestore())
  await using log = await EventLog.open(new MemoryLevel())
  await log.append('stuck', { payload: 'stuck', tags })
  await log.append('finished', 'finished')
  const worker = log.consumer('*', 'worker', { hold: false, ...options })
  await (await worker.take(1))[0]!.postpone(anHour)
  await (await worker.take(1))[0]!.ack()

  await log.trim('finished', { before: 'end' })
  await log.deleteTopic('finished')
  expect(sweeps).toHaveBeenCalledTimes(0)
  await log.deleteTopic('stuck')
  expect(sweeps).toHaveBeenCalled()
})

it('a delayed replay frees its order once its dead letter is trimmed', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.append('jobs', { payload: 'stuck', tags })
  const worker = log.consumer('jobs', 'worker', {
    hold: false,
    ...options,
    maxAttempts: 3,
    deadLetter: 'dead',
  })
  await (await worker.take(1))[0]!.nack({ permanent: true })
  await log.replayDeadLetters('dead')
  await (await worker.take(1))[0]!.nack(anHour)
  await log.append('jobs', { payload: 'behind', tags })

  // This cursor protects the replays.
  await log.cursor('dead', 'dead-letter-replay').delete()
  await log.trim('dead', { before: 'end' })
  expect((await worker.take(1))[0]!.event.text()).toBe('behind')
})
