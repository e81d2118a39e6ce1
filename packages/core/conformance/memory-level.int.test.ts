import { MemoryLevel } from 'memory-level'
import { MemoryLevel as MemoryLevel1 } from 'memory-level-1'
import { describe, it } from 'vitest'
import { shortSampleOf } from '../tests-support/samples.js'
import { storeConformance } from './index.js'

storeConformance({
  name: 'memory-level that stores view',
  describe,
  it,
  store: () => ({ database: new MemoryLevel({ storeEncoding: 'view' }) }),
})

for (const storeEncoding of ['buffer', 'utf8'] as const) {
  storeConformance({
    name: `memory-level that stores ${storeEncoding}`,
    ...shortSampleOf(storeEncoding, { describe, it }),
    store: () => ({ database: new MemoryLevel({ storeEncoding }) }),
  })
}

storeConformance({
  name: 'memory-level 1',
  ...shortSampleOf('memory-level 1', { describe, it }),
  store: () => ({ database: new MemoryLevel1() }),
})

storeConformance({
  name: 'a sublevel of a sublevel of memory-level',
  ...shortSampleOf('sublevel of memory-level', { describe, it }),
  store: () => {
    const root = new MemoryLevel({ valueEncoding: 'json' })
    return {
      database: root.sublevel('application').sublevel('log', { valueEncoding: 'json' }),
      remove: () => root.close(),
    }
  },
})
