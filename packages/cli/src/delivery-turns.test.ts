import { LogEvent } from '@goethe/core'
import { expect, test } from 'vitest'
import { DeliveryTurns } from './delivery-turns.js'

test('work waits for that of the same order, and is left out if its delivery has ended', async () => {
  const turns = new DeliveryTurns('topic')
  const begun: string[] = []
  let release!: () => void
  const released = new Promise<void>((resolve) => (release = resolve))
  const run = (name: string, topic: string, extend = (): void => undefined): Promise<unknown> =>
    turns.run({ event: new LogEvent(1n, 1, topic, new Uint8Array()), extend }, async () => {
      begun.push(name)
      if (name === 'slow') await released
    })
  const expired = (): never => {
    throw new Error('The delivery has ended')
  }
  const all = [run('slow', 'a'), run('lost', 'a', expired), run('again', 'a')]
  await run('other', 'b')
  expect(begun).toEqual(['slow', 'other'])
  release()
  await Promise.all(all)
  expect(begun).toEqual(['slow', 'other', 'again'])
})
