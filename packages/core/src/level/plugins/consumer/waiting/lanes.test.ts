import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { checking } from '../../../../../tests-support/seeds.js'
import { EventAttributes } from '../../../../contract/api/event-attributes.js'
import { LogEvent } from '../../../../contract/api/log-event.js'
import { type Job, newJob } from '../job.js'
import { Lanes } from './lanes.js'

const tags = fc.subarray(['customer:1', 'customer:2', 'customer:3', 'order:1', 'customers:1'])
const step = fc.oneof(
  fc.record({ topic: fc.constantFrom('a', 'b', 'c'), tags, replayedId: fc.option(fc.nat(60)) }),
  fc.record({ action: fc.constantFrom('start', 'fail', 'ack'), choice: fc.nat(20) }),
)

interface Open {
  readonly event: LogEvent
  readonly job: Job
  state: 'kept' | 'free' | 'held'
}

it('lets an event go once no earlier one and no held one has a value of it', async () => {
  const names = fc.constantFrom<string[]>(['topic'], ['customer'], ['topic', 'customer'], ['order'])
  await fc.assert(
    fc.property(names, fc.array(step, { maxLength: 80, size: 'max' }), (orders, steps) => {
      const open: Open[] = []
      const lanes = new Lanes(new Set(orders), (free) => {
        const one = open.find(({ job }) => job === free)!
        expect([one.state, mayGo(one)]).toEqual(['kept', true])
        one.state = 'free'
      })
      const valuesOf = ({ event }: Open): string[] => [
        ...(orders.includes('topic') ? [event.topic] : []),
        ...event.tags.filter((tag) => orders.includes(tag.split(':')[0]!)),
      ]
      const isBefore = (one: Open, other: Open): boolean =>
        (Number(one.event.id - other.event.id) || open.indexOf(one) - open.indexOf(other)) < 0
      const mayGo = (one: Open): boolean =>
        !open.some(
          (other) =>
            other !== one &&
            (other.state === 'held' || isBefore(other, one)) &&
            valuesOf(other).some((value) => valuesOf(one).includes(value)),
        )
      const offer = (one: Open, otherwise: Open['state']): void => {
        one.state = lanes.keep(one.job) ? 'kept' : otherwise
        expect(one.state !== 'kept').toBe(mayGo(one))
      }
      for (const [index, next] of steps.entries()) {
        if ('topic' in next) {
          const attributes = new EventAttributes(undefined, next.tags, undefined)
          const id = BigInt(next.replayedId ?? index)
          const event = new LogEvent(id, index, next.topic, new Uint8Array(), attributes)
          open.push({ event, job: newJob(event), state: 'free' })
          lanes.enter(event, event)
          offer(open.at(-1)!, 'free')
        } else {
          const able = open.filter(
            ({ state }) => state === (next.action === 'start' ? 'free' : 'held'),
          )
          const one = able[next.choice % Math.max(able.length, 1)]
          if (one === undefined) continue
          if (next.action === 'start') {
            offer(one, 'held')
            if (one.state === 'held') lanes.hold(one.event)
          } else {
            one.state = 'free'
            lanes.release(one.event)
          }
          if (next.action === 'ack') {
            open.splice(open.indexOf(one), 1)
            lanes.leave(one.event)
          }
        }
        const kept = open.filter(({ state }) => state === 'kept')
        expect(kept.filter(mayGo)).toEqual([])
        expect(lanes.waiting).toBe(kept.length)
      }
    }),
    checking(200),
  )
})
