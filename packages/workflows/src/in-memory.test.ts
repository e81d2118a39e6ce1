import { describe } from 'vitest'
import { inMemory } from '../tests-support/logs.js'
import { testWorkflows } from '../tests-support/suite/all.js'

describe('in memory', () => {
  testWorkflows(inMemory)
})
