import { EventLog } from '@goethe/core'
import { expect, it } from 'vitest'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { indexFiles } from '../../tests-support/index-files.js'
import { pagePostings } from '../format/run-format.js'
import { logDatabase } from '../index.js'

it('the index finds each event of a large block by the last of its 64 tags', async () => {
  await using folder = await tempFolder()
  const open = () => EventLog.open(logDatabase(folder.path), { durability: 'os' })
  // Together, they have more different tags than one byte can number.
  const events = Array.from({ length: 8 }, (_, event) => ({
    tags: Array.from({ length: 64 }, (_tag, at) => `${event}:${at}`),
    payload: String(event).padEnd(1000),
  }))
  {
    await using log = await open()
    await log.append('house', events, { idempotencyKey: 'with a tag of its own' })
  }
  await using log = await open()
  for (const { tags, payload } of events) {
    const found = await log.read('*', { match: { tags: tags.slice(-1) } }).toArray()
    expect(found.map((event) => [event.tags, event.text()])).toEqual([[tags, payload]])
  }
})

it('a read by tag can start at each place of a page of the index, in both directions', async () => {
  await using folder = await tempFolder()
  const open = () => EventLog.open(logDatabase(folder.path), { durability: 'os' })
  const tags = ['door', 'window']
  {
    await using log = await open()
    const events = Array.from({ length: 6 * pagePostings }, (_, at) => ({
      tags: [tags[at % 2]!],
      payload: String(at).padEnd(100),
    }))
    await log.append('house', events)
  }
  expect(await indexFiles(folder.path)).not.toEqual([])
  await using log = await open()
  const all = await log.read('house').toArray()
  for (const tag of tags) {
    const ids = all.filter((event) => event.tags.includes(tag)).map(({ id }) => id)
    const read = async (from: bigint, reverse: boolean): Promise<bigint[]> => {
      const events = await log.read('*', { match: { tags: [tag] }, from, reverse }).toArray()
      return events.map(({ id }) => id)
    }
    for (const [at, id] of ids.entries()) {
      expect(await read(id, false)).toEqual(ids.slice(at))
      expect(await read(id, true)).toEqual(ids.slice(0, at + 1).reverse())
    }
  }
})
