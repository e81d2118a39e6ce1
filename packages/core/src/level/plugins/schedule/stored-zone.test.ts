import { Readable } from 'node:stream'
import { MemoryLevel } from 'memory-level'
import { expect, test, vi } from 'vitest'
import { checkUnambiguousZone } from '../../../contract/arguments/ambiguous-zone.js'
import { EventLog } from '../../../index.js'

vi.mock('../../../contract/arguments/ambiguous-zone.js', { spy: true })

test('a stored schedule keeps its ambiguous time zone, also through an export', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  const schedule = () => log.schedule('a', 'due', { key: 'k', cron: '0 9 29 2 *', timeZone: 'BST' })
  vi.mocked(checkUnambiguousZone).mockImplementationOnce(() => undefined)
  await schedule()
  await expect(schedule()).rejects.toThrow('must name a place')

  await using copy = await EventLog.open(new MemoryLevel())
  const chunks: Uint8Array[] = []
  await log.exportTo((chunk) => chunks.push(chunk))
  await copy.importFrom(Readable.from(chunks))
  const [first] = await copy.scheduled('a')
  await copy.runScheduled('a', first!.position)
  const [next] = await copy.scheduled('a')
  expect(await copy.read('a').toArray()).toHaveLength(1)
  expect(next!.at.getTime()).toBeGreaterThan(first!.at.getTime())
  expect(next!.at.toJSON().slice(11, 16)).toBe('03:00')
})
