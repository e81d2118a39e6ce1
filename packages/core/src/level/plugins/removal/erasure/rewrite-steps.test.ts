import { MemoryLevel } from 'memory-level'
import { expect, it } from 'vitest'
import { problemsOf } from '../../../../../tests-support/problems.js'
import { storedBlocks } from '../../../../../tests-support/stored-blocks.js'
import { EventLog } from '../../../../index.js'
import { views } from '../../../store/database.js'
import { redactedBlocksMax, rewrittenBytesMax } from '../tuning.js'

const erasure = { match: { tags: ['person:4'] }, reason: 'asked', keepTags: [] }
const personal = { tags: ['person:4'], payload: 'secret' }
const topics = Array.from({ length: 30 }, (_, at) => `t-${at}`)

/** Each topic gets a block in each round. `written` has the number of blocks of each later write that has some. */
async function filled(rounds: number, other: string) {
  const database = new MemoryLevel<Uint8Array, Uint8Array>(views)
  const log = await EventLog.open(database)
  for (let round = 0; round < rounds; round++)
    await log.appendAll(topics.map((topic) => ({ topic, payloads: [personal, other, personal] })))
  const written: number[] = []
  database.on('write', (operations: { key: Uint8Array }[]) => {
    const blocks = operations.filter(({ key }) => Buffer.from(key).includes('!events!'))
    if (blocks.length > 0) written.push(blocks.length)
  })
  return { database, log, written }
}

it('a redaction rewrites many blocks in each write, and counts the bytes of all', async () => {
  const { log, written } = await filled(10, 'other')
  await using _ = log
  expect(await log.redact('*', erasure)).toEqual({ count: 600 })
  expect(written.length).toBeLessThanOrEqual(8)
  expect(Math.max(...written)).toBeLessThanOrEqual(redactedBlocksMax)
  expect(await log.describe('t-7')).toMatchObject({ count: 30, bytes: 50 })
  expect((await log.read('*').toArray()).map((event) => event.text()).join('')).toBe(
    'other'.repeat(300),
  )
  expect(await problemsOf(log)).toEqual([])
})

it('a write of a redaction has few large blocks', async () => {
  const { log, written } = await filled(1, 'x'.repeat(16_384))
  await using _ = log
  await log.redact('*', erasure)
  expect(Math.max(...written)).toBeLessThanOrEqual(rewrittenBytesMax / 16_384)
})

it('a redaction cuts the trimmed events out of the blocks of all topics in one write', async () => {
  const { database, log, written } = await filled(1, 'other')
  await using _ = log
  await Promise.all(topics.map((topic) => log.trim(topic, { before: 2 })))
  await log.redact('*', { match: { tags: ['nobody'] }, reason: 'asked', keepTags: [] })
  expect(written).toEqual([30])
  expect((await storedBlocks(database)).map(({ count }) => count)).toEqual(topics.map(() => 2))
  expect(await problemsOf(log)).toEqual([])
})
