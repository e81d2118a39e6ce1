import { MemoryLevel } from 'memory-level'
import { expect, it } from 'vitest'
import { closingRetentionMs } from '../../../../contract/limits.js'
import { expiredEventsMax } from '../../../../contract/tuning.js'
import { manualClock } from '../../../../testing.js'
import { EventLog } from '../../../event-log.js'

const dayMs = 86_400_000

it('short-lived processes share the daily redaction, and none repeats it', async () => {
  const [level, clock] = [new MemoryLevel(), manualClock()]
  const options = { clock, trustClock: true }
  let log = await EventLog.open(level, options)
  await log.setRetention('readings', { ageMs: 100 * dayMs })
  await log.append('readings', 'live')
  const backfill = Array.from({ length: expiredEventsMax + 10 }, () => 'old')
  await log.append('readings', backfill, { time: '2020-01-01' })
  await log.close()
  clock.advance(2 * dayMs)

  let steps = 0
  // Each step stores its progress in the topic's record. By then, the time of a closing process is over.
  level.on('write', (operations: { key: Uint8Array }[]) => {
    if (!operations.some(({ key }) => Buffer.from(key).includes('!topics!readings'))) return
    steps++
    clock.advance(closingRetentionMs)
  })
  async function wholeAfterProcess(): Promise<number> {
    log = await EventLog.open(level, options)
    await log.append('ticks', 'tick')
    await log.close()
    await using reader = await EventLog.open(level, options)
    return (await reader.read('readings').toArray()).filter(({ redacted }) => !redacted).length
  }
  expect([await wholeAfterProcess(), await wholeAfterProcess()]).toEqual([11, 1])
  const stepsOfFirstDay = steps
  clock.advance(dayMs)
  await wholeAfterProcess()
  expect(steps).toBe(stepsOfFirstDay)
})
