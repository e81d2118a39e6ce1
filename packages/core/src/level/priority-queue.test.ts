import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { checking } from '../../tests-support/seeds.js'
import { PriorityQueue } from './priority-queue.js'

it('gives back the smallest item of those that are in it, whatever the order of the calls', async () => {
  await fc.assert(
    fc.property(fc.array(fc.option(fc.nat(20)), { maxLength: 100 }), (steps) => {
      const queue = new PriorityQueue<{ order: number }>(({ order }) => order)
      let expected: number[] = []
      for (const step of steps) {
        if (step === null) {
          expect(queue.take()?.order).toBe(expected.shift())
        } else {
          queue.add({ order: step })
          expected = [...expected, step].sort((a, b) => a - b)
        }
        expect([queue.size, queue.first?.order]).toEqual([expected.length, expected[0]])
      }
    }),
    checking(300),
  )
})
