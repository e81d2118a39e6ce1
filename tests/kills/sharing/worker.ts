/** A process that appends, follows and consumes. It ends with an error if one of its calls fails. */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { type SharedLog, openSharedLog } from '@goethe/shared'
import { writeReport } from '../reports.js'

export interface Job {
  readonly name: string
  readonly directory: string
}

export type Message =
  | { type: 'appended'; text: string; sequence: number; isOwner: boolean }
  | { type: 'read' | 'handled'; text: string; sequence: number }
  | { type: 'stopped' }

const report: (message: Message) => void = writeReport

const appendsInFlight = 4

/** Stops appending at the first line of its input, and closes the log at the end of it. */
export async function work({ name, directory }: Job): Promise<void> {
  const log = await openSharedLog(directory)
  const reader = log.read('orders', { from: 'end', follow: true })
  const consumer = log.consumer('orders', 'billing', { ackTimeoutMs: 2000, retryDelayMs: 0 })
  const reading = (async () => {
    let last: number | undefined
    for await (const event of reader) {
      assert.equal(event.sequence, (last ?? event.sequence - 1) + 1, 'A reader has lost its place')
      last = event.sequence
      report({ type: 'read', text: event.text(), sequence: last })
    }
  })()
  const consuming = consumer.run(
    (event) => report({ type: 'handled', text: event.text(), sequence: event.sequence }),
    // An acknowledgement fails if its owner is killed, and the event comes again.
    { onError: () => undefined },
  )
  const ended = once(process.stdin, 'end')
  await appendUntil(log, name, once(process.stdin, 'data'))
  report({ type: 'stopped' })
  await ended
  await Promise.all([reader.close(), reading, consumer.close(), consuming])
  await log.close()
}

async function appendUntil(log: SharedLog, name: string, end: Promise<unknown>): Promise<void> {
  let isOver = false
  void end.then(() => (isOver = true))
  let count = 0
  const lane = async (): Promise<void> => {
    for (; !isOver; await sleep(Math.random() * 10)) {
      const text = `${name} ${++count}`
      const { firstSequence } =
        count % 5 === 0
          ? await log.append('orders', { type: 'Placed', tags: [`worker:${name}`], payload: text })
          : await log.append('orders', text)
      report({ type: 'appended', text, sequence: firstSequence, isOwner: log.isOwner })
    }
  }
  await Promise.all(Array.from({ length: appendsInFlight }, lane))
}
