import { MemoryLevel } from 'memory-level'
import { MemoryLevel as MemoryLevel1 } from 'memory-level-1'
import { describe, it } from 'vitest'
import { withoutLongCases } from '../tests-support/heavy-cases.js'
import { storeConformance } from './index.js'

for (const storeEncoding of ['buffer', 'view', 'utf8'] as const) {
  storeConformance({
    name: `memory-level that stores ${storeEncoding}`,
    describe,
    it: storeEncoding === 'view' ? it : withoutLongCases(it),
    store: () => ({ database: new MemoryLevel({ storeEncoding }) }),
  })
}

storeConformance({
  name: 'memory-level 1',
  describe,
  it: withoutLongCases(it),
  store: () => ({ database: new MemoryLevel1() }),
})

storeConformance({
  name: 'a sublevel of a sublevel of memory-level',
  describe,
  it: withoutLongCases(it),
  store: () => {
    const root = new MemoryLevel({ valueEncoding: 'json' })
    return {
      database: root.sublevel('application').sublevel('log', { valueEncoding: 'json' }),
      remove: () => root.close(),
    }
  },
})
