import type { AppendEntry, EventLogApi, Receipt } from '@goethe/core'
import { expect, test } from 'vitest'
import { BatchAppender } from './batch-appender.js'

const event = (number: number) => ({
  topic: 'orders',
  payload: Buffer.from(String(number)),
  time: undefined,
})

test('a batch is sent once the previous one is stored, with everything that was added meanwhile', async () => {
  const log = new SlowLog()
  const appender = new BatchAppender(log.api)
  for (const number of [1, 2, 3]) {
    await appender.add(event(number), 'A line')
    appender.flush()
  }
  expect(log.batches).toEqual([['1']])
  log.answer()
  await log.next()
  expect(log.batches).toEqual([['1'], ['2', '3']])
  log.answer()
  expect(await appender.finish()).toMatchObject({ count: 3, last: { lastSequence: 3 } })
})

test('nothing after a failed batch is stored', async () => {
  const log = new SlowLog()
  const appender = new BatchAppender(log.api)
  await appender.add(event(1), 'A line')
  appender.flush()
  await appender.add(event(2), 'A line')
  appender.flush()
  log.fail(new Error('no room'))
  await appender.settle()
  await expect(appender.add(event(3), 'A line')).rejects.toThrow('no room')
  await expect(appender.finish()).rejects.toThrow('no room')
  expect(log.batches).toEqual([['1']])
  expect(appender.appended.count).toBe(0)
})

test('each batch expects the last event of the previous one', async () => {
  const log = new SlowLog()
  const appender = new BatchAppender(log.api, { expect: 'empty' })
  await appender.add(event(1), 'A line')
  appender.flush()
  await appender.add(event(2), 'A line')
  appender.flush()
  log.answer()
  await log.next()
  log.answer()
  await appender.finish()
  expect(log.expectations).toEqual(['empty', 1])
})

/** A log whose appends end when the test decides. */
class SlowLog {
  readonly batches: string[][] = []
  readonly expectations: unknown[] = []
  #answer!: (receipts: Receipt[]) => void
  #fail!: (error: Error) => void
  #entries: readonly AppendEntry[] = []
  #sequence = 0
  #onBatch: () => void = () => undefined

  readonly api = {
    appendAll: (entries: readonly AppendEntry[]) => {
      this.#entries = entries
      this.batches.push(entries.flatMap(({ payloads }) => [payloads].flat().map(String)))
      this.expectations.push(entries[0]!.expect)
      this.#onBatch()
      return new Promise<Receipt[]>((resolve, reject) => {
        this.#answer = resolve
        this.#fail = reject
      })
    },
  } as unknown as EventLogApi

  /** Resolves when the next batch arrives. */
  next(): Promise<void> {
    return new Promise((resolve) => (this.#onBatch = resolve))
  }

  answer(): void {
    const receipts = this.#entries.map(({ topic, payloads }) => {
      const count = [payloads].flat().length
      const firstSequence = this.#sequence + 1
      this.#sequence += count
      return { topic, count, firstSequence, lastSequence: this.#sequence, firstId: 1n, lastId: 1n }
    })
    this.#answer(receipts as unknown as Receipt[])
  }

  fail(error: Error): void {
    this.#fail(error)
  }
}
