import { Readable } from 'node:stream'
import { MemoryLevel } from 'memory-level'
import { expect, it } from 'vitest'
import { withoutFeatures } from '../../../tests-support/without-features.js'
import { EventLog, type EventLogOptions, GoetheError } from '../../index.js'
import { type GatedOptions, featureGate } from './feature-gate.js'

const refused = { code: 'GOETHE_FORMAT' }

it('the gate refuses what needs a feature, until the log has it', async () => {
  let refusal: GoetheError | undefined = new GoetheError('GOETHE_FORMAT', 'upgrade first')
  const options: EventLogOptions & GatedOptions = { [featureGate]: () => refusal }
  await using log = await EventLog.open(new MemoryLevel(), options)
  await expect(log.append('a', { type: 'A' })).rejects.toMatchObject(refused)
  await expect(log.cursor('*', 'c').seek('start')).rejects.toMatchObject(refused)
  await log.append('a', 'plain')
  expect(log.status().features).toEqual([])
  refusal = undefined
  await log.append('a', { type: 'A' })
  refusal = new GoetheError('GOETHE_FORMAT', 'too late')
  await log.append('a', { type: 'B' })
  expect((await log.read('a').toArray()).map(({ type }) => type)).toEqual([undefined, 'A', 'B'])
})

it.for(['schedules', 'attributes'] as const)(
  'without %s, the gate refuses the whole append that schedules a typed event',
  async (feature) => {
    await using log = await EventLog.open(new MemoryLevel(), withoutFeatures(feature))
    const schedule = [{ key: 'k', delayMs: 1000, event: { type: 'Due' } }]
    await expect(log.append('a', 'x', { schedule })).rejects.toMatchObject(refused)
    expect(await log.topics()).toEqual([])
  },
)

it('the gate refuses an import that needs a feature, and the log stays writable', async () => {
  await using source = await EventLog.open(new MemoryLevel())
  await source.append('a', { type: 'A' })
  const chunks: Uint8Array[] = []
  await source.exportTo((chunk) => void chunks.push(chunk))
  await using log = await EventLog.open(new MemoryLevel(), withoutFeatures('attributes'))
  await expect(log.importFrom(Readable.from(chunks))).rejects.toMatchObject(refused)
  expect(log.status()).toMatchObject({ features: [], writable: true, lastId: 0n })
})
