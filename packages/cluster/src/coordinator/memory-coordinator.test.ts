import { describe, expect, it } from 'vitest'
import {
  type CoordinatorSubject,
  coordinatorConformance,
} from '../../tests-support/coordinator-conformance.js'
import { CoordinatorMemory } from './memory-coordinator.js'
import { sample } from '../../tests-support/record-samples.js'

function subject(): CoordinatorSubject {
  const memory = new CoordinatorMemory()
  return {
    open: () => memory.coordinator(),
    refuse: () => {
      memory.fault = 'outage'
    },
    freeze: () => {
      memory.fault = 'outage'
    },
    loseAnswers: async () => {
      memory.fault = 'lost-answers'
    },
    heal: () => {
      memory.fault = 'none'
    },
    restart: async () => {
      memory.fault = 'outage'
      memory.fault = 'none'
    },
    close: async () => undefined,
  }
}

coordinatorConformance({ name: 'in memory', start: async () => subject(), describe, it })

describe('a held change', () => {
  it('takes effect later if the record has not changed', async () => {
    const memory = new CoordinatorMemory()
    const coordinator = memory.coordinator()
    memory.fault = 'held-changes'
    expect((await coordinator.change(undefined, sample())).outcome).toBe('unknown')
    expect(await coordinator.read()).toBeUndefined()
    memory.applyHeld()
    expect((await coordinator.read())?.record).toEqual(sample())
  })

  it('never takes effect if the record has changed', async () => {
    const memory = new CoordinatorMemory()
    const coordinator = memory.coordinator()
    memory.fault = 'held-changes'
    await coordinator.change(undefined, sample({ epoch: 2 }))
    memory.fault = 'none'
    await coordinator.change(undefined, sample({ epoch: 3 }))
    memory.applyHeld()
    expect((await coordinator.read())?.record.epoch).toBe(3)
  })
})
