import { expect, it } from 'vitest'
import { TopicPlaces } from './topic-places.js'

it('tells the place before a gap in each of many topics', () => {
  const places = new TopicPlaces()
  const ids = Array.from({ length: 3000 }, (_, at) => 2n ** 60n + BigInt(at))
  const pass = (sequence: number) =>
    ids.flatMap(
      (lastId, at) =>
        places.pass({
          topic: `order-${at}`,
          firstSequence: sequence,
          lastSequence: sequence,
          lastId,
        }) ?? [],
    )
  expect([pass(5), pass(6)]).toEqual([[], []])
  expect(pass(8)).toEqual(ids.map((id) => ({ id, sequence: 6 })))
})
