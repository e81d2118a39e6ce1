import { expect, it } from 'vitest'
import { LogEvent } from '../../../../contract/api/log-event.js'
import { newCursorRecord } from '../../../../contract/format/cursor-record.js'
import { TopicProgress } from './topic-progress.js'

it('moves on after it has passed acknowledged events that it does not read again', () => {
  const stored = { ...newCursorRecord, acknowledged: [{ from: 2, to: 3, toId: 30n }] }
  const progress = new TopicProgress(stored)
  const handle = (sequence: number) => {
    const event = new LogEvent(BigInt(sequence * 10), sequence, 'a', new Uint8Array())
    progress.settle(progress.read(event)!)
    return progress.record(stored, 1n, 0)
  }
  expect(handle(1)).toMatchObject({ sequence: 3, acknowledged: [] })
  expect(handle(4)).toMatchObject({ sequence: 4, acknowledged: [] })
})

it('mends a record whose acknowledgements begin before its position', () => {
  const acknowledged = [{ from: 2, to: 5, toId: 50n }]
  const stored = { ...newCursorRecord, id: 30n, sequence: 3, acknowledged }
  const record = new TopicProgress(stored).record(stored, 1n, 0)
  expect(record).toMatchObject({ id: 50n, sequence: 5, acknowledged: [] })
})
