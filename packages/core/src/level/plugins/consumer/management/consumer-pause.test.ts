import { MemoryLevel } from 'memory-level'
import { expect, it } from 'vitest'
import { EventLog } from '../../../../index.js'

it('a pause recalls only the events that the program has not begun', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.append('jobs', ['a', 'b', 'c'])
  const deliveries = await log.consumer('jobs', 'worker').reserve(3)
  const recalled: string[] = []
  for (const one of deliveries) one.onRecall!(() => recalled.push(one.event.text()))
  deliveries[0]!.begin()
  await log.pauseConsumer('jobs', 'worker')
  expect(recalled).toEqual(['b', 'c'])
  // Its program may have begun it before it heard of the pause.
  await deliveries[1]!.ack()
})

it('a pause is a change of the history, so the next backup has it', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.append('jobs', 'a')
  await log.cursor('jobs', 'worker').seek('start')
  const { point } = await log.history()
  await log.pauseConsumer('jobs', 'worker')
  expect((await log.history()).point).not.toBe(point)
})
