import { EventLog } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import { describe, it } from 'vitest'
import { type Way, interruptionTests } from '../../core/conformance/interruptions.js'
import { Suite } from '../../core/conformance/suite.js'
import { Projection, levelStore } from './index.js'

const ignores = ['its position is in its own store', { got: [1, 2, 3, 4] }] as const
let readModel: MemoryLevel

const projection: Way = {
  name: 'a projection',
  takesBatches: true,
  start(log, topics, signal, handle) {
    const job = new Projection(log, topics, {
      store: levelStore(readModel, 'billing'),
      onError(error) {
        throw error
      },
      async apply(events) {
        for (const event of events) await handle(event)
      },
    })
    return { done: job.run({ signal }), close: () => job.close() }
  },
  differs: {
    'its own seek back': ignores,
    "another's seek back": ignores,
    'a second reader': ignores,
    'a trim': ['it holds its events', { got: [1, 2, 3, 4] }],
  },
}

async function open() {
  readModel = new MemoryLevel()
  return { log: await EventLog.open(new MemoryLevel()), remove: () => readModel.close() }
}

interruptionTests(new Suite({ name: 'projections', describe, it, open }), [projection])
