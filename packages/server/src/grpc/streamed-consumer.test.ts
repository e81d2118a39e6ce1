import { manualClock } from '@goethe/core/testing'
import { expect, test } from 'vitest'
import type { ConsumeCommand } from '@goethe/protocol'
import type { ServedConsumer } from '../store/served-log.js'
import { StreamedConsumer } from './streamed-consumer.js'

const nothing: ConsumeCommand = { credit: 0, acks: [], nacks: [], extends: [], releases: [] }

/** An instance to which nothing is delivered. */
function idleInstance(): StreamedConsumer {
  const consumer: Partial<ServedConsumer> = { close: () => Promise.resolve() }
  return new StreamedConsumer('one', consumer as ServedConsumer, manualClock())
}

const nextTurn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve))

test('no more commands are read from a program that does not read its reports', async () => {
  const instance = idleInstance()
  let read = (): void => undefined
  const send = (): Promise<void> => {
    return new Promise((resolve) => {
      read = resolve
    })
  }
  instance.attach(send, 0n).catch(() => undefined)
  await nextTurn()
  // The server now writes the report with the instance's name, and nothing reads it.
  let isHeard = false
  for (let count = 0; count < 1000; count++) instance.command({ ...nothing, acks: [1] })
  void instance.readyForCommand().then(() => {
    isHeard = true
  })
  await nextTurn()
  expect(isHeard).toBe(false)
  read()
  await nextTurn()
  read()
  await nextTurn()
  expect(isHeard).toBe(true)
})

test('a command can name at most 40,000 deliveries', () => {
  const acks = new Array<number>(40_001).fill(1)
  expect(() => idleInstance().command({ ...nothing, acks })).toThrow(
    'A command refers to 40001 deliveries',
  )
})
