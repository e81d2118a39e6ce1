import fc from 'fast-check'
import { expect, it } from 'vitest'
import { checking } from '../../../tests-support/seeds.js'
import { EventAttributes } from '../../contract/api/event-attributes.js'
import { LogEvent } from '../../contract/api/log-event.js'
import { waitingEventsMax } from '../tuning.js'
import { Lanes } from './lanes.js'

const tags = fc.subarray(['customer:1', 'customer:2', 'customer:3', 'order:1', 'customers:1'])
const step = fc.oneof(
  fc.record({ topic: fc.constantFrom('a', 'b', 'c'), tags }),
  fc.record({ settle: fc.nat(20) }),
)

function eventOf(number: number, topic: string, tagged: readonly string[]): LogEvent {
  const attributes = new EventAttributes(undefined, tagged, undefined)
  return new LogEvent(BigInt(number), number, topic, new Uint8Array(), attributes)
}

it('lets an event go once no earlier one has a value of it', () => {
  const names = fc.constantFrom<string[]>(['topic'], ['customer'], ['topic', 'customer'], ['order'])
  fc.assert(
    fc.property(names, fc.array(step, { maxLength: 60, size: 'max' }), (orders, steps) => {
      const lanes = new Lanes(new Set(orders))
      const open: { event: LogEvent; isFree: boolean }[] = []
      const valuesOf = ({ topic, tags: own }: LogEvent): string[] => [
        ...(orders.includes('topic') ? [topic] : []),
        ...own.filter((tag) => orders.includes(tag.split(':')[0]!)),
      ]
      const mayGo = (event: LogEvent): boolean => {
        const values = valuesOf(event)
        return !open.some((other) => {
          return (
            other.event.id < event.id && valuesOf(other.event).some((one) => values.includes(one))
          )
        })
      }
      for (const [index, one] of steps.entries()) {
        if ('topic' in one) {
          const event = eventOf(index + 1, one.topic, one.tags)
          const isFree = lanes.enter(event, event)
          expect(isFree).toBe(mayGo(event))
          open.push({ event, isFree })
        } else {
          const free = open.filter(({ isFree }) => isFree)
          const settled = free[one.settle % Math.max(free.length, 1)]
          if (settled === undefined) continue
          open.splice(open.indexOf(settled), 1)
          const next = open.filter(({ event, isFree }) => !isFree && mayGo(event))
          for (const waiting of next) waiting.isFree = true
          const left = lanes.leave(settled.event)
          expect(new Set(left.map(({ event }) => event))).toEqual(
            new Set(next.map(({ event }) => event)),
          )
        }
        expect(lanes.waiting).toBe(open.filter(({ isFree }) => !isFree).length)
      }
    }),
    checking(100),
  )
})

it('keeps only some of the events that wait in memory', () => {
  const lanes = new Lanes(new Set(['topic']))
  const events = Array.from({ length: waitingEventsMax + 3 }, (_, index) => eventOf(index, 'a', []))
  for (const event of events) lanes.enter(event, event)
  const free = events.flatMap((event) => lanes.leave(event))
  expect(free.map(({ task }) => task)).toEqual(events.slice(1))
  expect(free.filter(({ event }) => event !== undefined).length).toBe(waitingEventsMax)
  expect(lanes.waiting).toBe(0)
})
