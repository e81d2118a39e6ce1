import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { checking } from '../../../../../tests-support/seeds.js'
import { LogEvent } from '../../../../contract/api/log-event.js'
import type { CursorRecord } from '../../../../contract/format/cursor-record.js'
import { newLogCursorRecord } from '../../../../contract/format/log-cursor-record.js'
import { LogProgress } from './log-progress.js'
import type { Task } from './progress.js'

/** What a plain list knows of an event. */
interface Known {
  event: LogEvent
  isSettled: boolean
  attempts: number
  dueMs: number | undefined
}

const eventAt = (id: bigint): LogEvent => new LogEvent(id, 1, 'a', new Uint8Array())

const step = fc.record({
  what: fc.constantFrom('read', 'read', 'deliver', 'settle', 'settle', 'postpone', 'restart'),
  which: fc.nat(30),
  gap: fc.constantFrom(0, 0, 1, 5),
})

it('knows of each event what a list of all of them would, also when it was stored between', async () => {
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 80, size: 'max' }), (steps) => {
      const list: Known[] = []
      const tasks = new Map<bigint, Task>()
      let progress = new LogProgress()
      let record: CursorRecord = newLogCursorRecord
      let read = 0
      const readNext = (): void => {
        const { event, isSettled } = list[read++]!
        const task = progress.read(event)
        expect(task === undefined).toBe(isSettled)
        if (task !== undefined) tasks.set(event.id, task)
      }
      for (const { what, which, gap } of steps) {
        const open = list.slice(0, read).filter(({ isSettled }) => !isSettled)
        const one = open[which % Math.max(open.length, 1)]
        const task = one && tasks.get(one.event.id)!
        if (what === 'read') {
          if (read === list.length) {
            const id = (list.at(-1)?.event.id ?? 0n) + BigInt(gap + 1)
            const event = new LogEvent(id, 1, `topic ${which}`, new Uint8Array())
            list.push({ event, isSettled: false, attempts: 0, dueMs: undefined })
          }
          readNext()
        } else if (what === 'restart') {
          record = progress.record(record, 0n, 0)
          progress = new LogProgress(record, 0n, 0)
          tasks.clear()
          read = list.findIndex(({ event }) => event.id > record.id)
          if (read < 0) read = list.length
          // The program may acknowledge some events before the next ones are read again.
          for (let count = which % 4; count > 0 && read < list.length; count--) readNext()
        } else if (one === undefined || task === undefined) continue
        else if (what === 'deliver') {
          progress.delivered(task, ++one.attempts)
          one.dueMs = undefined
        } else if (what === 'postpone') progress.postpone(task, (one.dueMs = which + 1))
        else {
          progress.settle(task)
          one.isSettled = true
        }
        for (const { event, isSettled, attempts, dueMs } of list) {
          const known = tasks.get(event.id)
          if (isSettled || known === undefined) continue
          expect([progress.attempts(known), progress.dueMs(known)]).toEqual([attempts, dueMs])
        }
        record = progress.record(record, 0n, 0)
        const first = list.findIndex(({ isSettled }) => !isSettled)
        const passed = list.slice(0, first < 0 ? list.length : first)
        expect(record.id).toBe(passed.at(-1)?.event.id ?? 0n)
        const { spans, open: count } = record.ahead!
        expect(count).toBe(list.filter(({ isSettled }) => !isSettled).length)
        expect(spans.reduce((sum, { acknowledged }) => sum + acknowledged, 0)).toBe(
          list.slice(passed.length).filter(({ isSettled }) => isSettled).length,
        )
      }
    }),
    checking(100),
  )
})

it('takes few bytes for many events with the same state', () => {
  const progress = new LogProgress()
  const tasks: Task[] = []
  for (let id = 1n; id <= 1000n; id++) {
    tasks.push(progress.read(new LogEvent(id * 7n, 1, 'a', new Uint8Array()))!)
  }
  for (const task of tasks.slice(0, 900)) progress.delivered(task, 1)
  for (const task of tasks.slice(100, 200)) progress.settle(task)
  for (const task of tasks.slice(300, 800)) progress.postpone(task, 60_000)
  const { ahead } = progress.record(newLogCursorRecord, 0n, 0)
  expect(ahead!.spans.map(({ to, attempts, delayMs }) => [to, attempts, delayMs])).toEqual([
    [700n, 1, 0],
    [1400n, undefined, 0],
    [2100n, 1, 0],
    [5600n, 1, 60_000],
    [6300n, 1, 0],
    [7000n, 0, 0],
  ])
})

it('settles what was not read again because it is gone', () => {
  const before = new LogProgress()
  const tasks = [1n, 2n, 3n, 4n].map((id) => before.read(eventAt(id))!)
  before.settle(tasks[2]!)
  const record = before.record(newLogCursorRecord, 0n, 0)
  const after = new LogProgress(record)
  expect(after.read(eventAt(3n))).toBeUndefined()
  expect(after.record(record, 0n, 0).id).toBe(3n)
  expect(after.pass({ id: 9n, sequence: 0 })).toBe(true)
  expect(after.record(record, 0n, 0)).toMatchObject({ id: 9n, ahead: { open: 0, spans: [] } })
})

it.each([3n, 4n])('keeps an acknowledgement when a narrower query skips to event %s', (id) => {
  const wide = new LogProgress()
  const tasks = [1n, 2n, 3n].map((one) => wide.read(eventAt(one))!)
  wide.settle(tasks[1]!)
  const record = wide.record(newLogCursorRecord, 0n, 0)
  const narrow = new LogProgress(record)
  for (const one of [1n, id]) narrow.delivered(narrow.read(eventAt(one))!, 1)
  const wideAgain = new LogProgress(narrow.record(record, 0n, 0))
  expect([1n, 2n, id].filter((one) => wideAgain.read(eventAt(one)))).toEqual([1n, id])
})
