import { MemoryLevel } from 'memory-level'
import { describe, expect, it } from 'vitest'
import { assertCode } from '../../../tests-support/assert-code.js'
import { withoutFeatures } from '../../../tests-support/without-features.js'
import { EventLog } from '../../index.js'
import { manualClock } from '../../testing.js'

const nowMs = Date.parse('2026-03-01T12:00Z')
const at = (offsetMs: number): { time: Date } => ({ time: new Date(nowMs + offsetMs) })

function openLog(): Promise<EventLog> {
  const clock = manualClock(new Date(nowMs))
  return EventLog.open(new MemoryLevel(), { clock, ...withoutFeatures('times') })
}

async function offsetsOf(log: EventLog): Promise<number[]> {
  return (await log.read('*').toArray()).map(({ time }) => time.getTime() - nowMs)
}

describe('a log that must not store events out of order yet', () => {
  it('takes times that are up to a minute off', async () => {
    await using log = await openLog()
    for (const offsetMs of [-3_600_000, -3_601_000, 0, -60_000, 30_000])
      await log.append('a', 'x', at(offsetMs))
    expect(await offsetsOf(log)).toEqual([-3_600_000, -3_600_000, 0, 0, 0])
    expect(log.status().features).toEqual([])
  })

  it('refuses the whole append with an earlier time, and takes the others of its commit', async () => {
    await using log = await openLog()
    const entries = [0, -61_000].map((offsetMs) => ({ topic: 'b', payloads: 'x', ...at(offsetMs) }))
    await Promise.all([
      assertCode(log.appendAll(entries), 'GOETHE_FORMAT'),
      log.append('a', 'live'),
      assertCode(log.append('b', 'x', at(-61_000)), 'GOETHE_FORMAT'),
      log.append('a', 'x', at(-1)),
    ])
    expect(await log.topics()).toEqual(['a'])
    expect(await offsetsOf(log)).toEqual([0, 0])
  })
})
