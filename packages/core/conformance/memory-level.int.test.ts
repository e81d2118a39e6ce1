import { MemoryLevel } from 'memory-level'
import { MemoryLevel as MemoryLevel1 } from 'memory-level-1'
import { describe, it } from 'vitest'
import { withoutLongCases } from '../tests-support/heavy-cases.js'
import { storeConformance } from './index.js'

storeConformance({
  name: 'memory-level that stores view',
  describe,
  it,
  store: () => ({ database: new MemoryLevel({ storeEncoding: 'view' }) }),
})

// Plain `npm test` leaves the variants to CI.
if (process.env['GOETHE_TEST_QUICK'] !== 'true') {
  for (const storeEncoding of ['buffer', 'utf8'] as const) {
    storeConformance({
      name: `memory-level that stores ${storeEncoding}`,
      describe,
      it: withoutLongCases(it),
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
}
