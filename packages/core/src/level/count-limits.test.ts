import { MemoryLevel } from 'memory-level'
import { expect, it } from 'vitest'
import { RecordWriter } from '../contract/format/record.js'
import { encodeFrame } from '../contract/format/transfer-frame.js'
import { EventLog } from '../index.js'
import {
  appendEventsMax,
  importedBlocksMax,
  metadataDepthMax,
  queryItemsMax,
  queryTermsMax,
} from '../contract/limits.js'

const open = () => EventLog.open(new MemoryLevel<string, string>())

async function* byteByByte(chunks: Uint8Array[]): AsyncGenerator<Uint8Array> {
  for (const chunk of chunks) for (const byte of chunk) yield Uint8Array.of(byte)
}

it('limits the items of a query, and their types and tags', async () => {
  await using log = await open()
  const items = Array.from({ length: queryItemsMax }, (_, at) => ({ tags: [`n:${at}`] }))
  await log.append('a', { tags: ['n:7'] }, { unless: { match: items } })
  expect(await log.read('a', { match: items }).toArray()).toHaveLength(1)
  await expect(log.append('a', 'x', { unless: { match: [...items, {}] } })).rejects.toThrow(
    'at most 10000 items',
  )
  const types = new Array<string>(queryTermsMax + 1).fill('A')
  expect(() => log.read('a', { match: { types } })).toThrow('at most 50000 types and tags')
})

it('limits the events of an append, and the depth of metadata', async () => {
  await using log = await open()
  await expect(log.append('a', new Array<string>(appendEventsMax + 1))).rejects.toThrow(
    'at most 5000000 events',
  )
  const nested = (depth: number): object => ({ '"[': depth === 1 ? 0 : nested(depth - 1) })
  await log.append('a', { metadata: nested(metadataDepthMax) })
  await expect(log.append('a', { metadata: nested(metadataDepthMax + 1) })).rejects.toThrow(
    '256 levels',
  )
})

it('imports from chunks of one byte, and limits the blocks of a commit', async () => {
  await using source = await open()
  const { lastId } = await source.append('a', 'x'.repeat(10_000))
  const chunks: Uint8Array[] = []
  await source.exportTo((chunk) => void chunks.push(chunk))
  await using log = await open()
  const content = new RecordWriter()
    .id(lastId)
    .number(importedBlocksMax + 1)
    .seal()
  const tooMany = [chunks[0]!, encodeFrame({ type: 'commit', content })]
  await expect(log.importFrom(byteByByte(tooMany))).rejects.toThrow('at most 1000000')
  expect(await log.importFrom(byteByByte(chunks))).toMatchObject({ events: 1, bytes: 10_000 })
})
