import { MemoryLevel } from 'memory-level'
import { expect, test, vi } from 'vitest'
import { EventLog } from '../event-log.js'
import { conflictReadsMax } from './tuning.js'
import { Readers } from '../read/readers.js'

test.for(['keys', 'conditions'])(
  'a commit reads for a few %s at a time, also after failures',
  async (kind) => {
    await using log = await EventLog.open(new MemoryLevel())
    const topics = Array.from({ length: 3 * conflictReadsMax }, (_, at) => `t${at}`)
    const options =
      kind === 'keys' ? { idempotencyKey: 'k' } : { unless: { match: { types: ['A'] } } }
    const append = () =>
      Promise.allSettled(topics.map((topic) => log.append(topic, { type: 'A' }, options)))
    await append()
    let [running, most] = [0, 0]
    using read = vi.spyOn(Readers.prototype, 'firstConflict').mockImplementation(async () => {
      most = Math.max(most, ++running)
      await new Promise(setImmediate)
      running--
      throw new Error('unreadable')
    })
    await append()
    expect([most, read.mock.calls.length]).toEqual([conflictReadsMax, topics.length])
  },
)
