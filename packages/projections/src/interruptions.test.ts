import { EventLog } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import { describe, expect, it } from 'vitest'
import { type Way, interruptionTests } from '../../core/conformance/interruptions.js'
import { printedBy } from '../../core/conformance/printed-warnings.js'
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
    'a trim': ['its read model would be wrong', { got: [1, 2], error: 'GOETHE_EVENT_NOT_FOUND' }],
  },
}

async function open() {
  readModel = new MemoryLevel()
  return { log: await EventLog.open(new MemoryLevel()), remove: () => readModel.close() }
}

interruptionTests(new Suite({ name: 'projections', describe, it, open }), [projection])

it.each([
  [['orders', 'refunds'], 1, ['GOETHE_PARTIAL_REBUILD']],
  ['*', 1, ['GOETHE_PARTIAL_REBUILD']],
  [['orders', 'refunds'], 2, []],
  [['orders', 'later'], 1, []],
  [{ prefix: 'ord' }, 1, []],
])('a projection that changes to %j in version %i warns with %j', async (wider, version, codes) => {
  await using log = (await open()).log
  const options = { store: levelStore(readModel, 'billing'), apply: () => undefined }
  for (const topic of ['refunds', 'orders', 'later']) await log.append(topic, 'Faust')
  await new Projection(log, 'orders', options).catchUp()
  const changed = new Projection(log, wider, { ...options, version })
  expect(await printedBy(() => changed.catchUp())).toEqual(codes)
})
