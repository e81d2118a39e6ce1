import { MemoryLevel } from 'memory-level'
import { expect, it, vi } from 'vitest'
import { nothingTrimmed } from '../../contract/format/topic-record.js'
import { Store } from '../store/store.js'
import { topicStatesMax } from './tuning.js'
import { RestingTopics, type TopicFacts } from './resting-topics.js'
import { TopicStates } from './topic-state.js'

function factsOf(number: number): TopicFacts {
  const createdId = 2n ** 63n + BigInt(number)
  const record = { createdId, retention: null, trimmed: nothingTrimmed }
  return {
    topic: `order-${number}`,
    record,
    lastId: createdId + 9n,
    lastSequence: 2 ** 40 + number,
    bytes: number,
  }
}

function take(resting: RestingTopics, number: number): TopicFacts | undefined {
  const state = {
    topic: `order-${number}`,
    record: undefined,
    lastId: 0n,
    lastSequence: 0,
    bytes: 0,
  }
  return resting.moveInto(state) ? state : undefined
}

it('returns the facts of the latest topics, each once', () => {
  const resting = new RestingTopics(1000)
  for (let number = 0; number < 1200; number++) resting.add(factsOf(number))
  for (let number = 0; number < 1200; number++) {
    expect(take(resting, number)).toEqual(number < 200 ? undefined : factsOf(number))
    expect(take(resting, number)).toBeUndefined()
  }
})

it.each([{ retention: { count: 5 } }, { trimmed: { id: 0n, sequence: 0, bytes: 7 } }])(
  'does not take a topic with %o',
  (more) => {
    const resting = new RestingTopics(10)
    const facts = factsOf(1)
    resting.add({ ...facts, record: { ...facts.record!, ...more } })
    expect(take(resting, 1)).toBeUndefined()
  },
)

it('a state that has left the memory returns without a read, unless its topic has changed', async () => {
  const level = Object.assign(new MemoryLevel(), {
    eventIndex: () => ({ findNow: () => ({ hits: [], next: undefined }) }),
    getNow: () => [undefined],
  })
  const store = await Store.open(level as never, 'os')
  const states = new TopicStates(store, { intervalNs: 1n, lastId: () => 0n })
  const all = Array.from({ length: topicStatesMax + 2 }, (_, number) => factsOf(number))
  for (const facts of all) Object.assign(states.loadNow(facts.topic)!, facts)
  const [same, changed] = all.filter(({ topic }) => states.peek(topic) === undefined)
  const getNow = vi.spyOn(level, 'getNow')
  expect(states.loadNow(same!.topic)).toMatchObject(same!)
  expect(getNow).not.toHaveBeenCalled()
  states.invalidate(changed!.topic)
  expect(states.loadNow(changed!.topic)).toMatchObject({ record: undefined })
})
