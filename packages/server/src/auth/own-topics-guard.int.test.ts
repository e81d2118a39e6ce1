import { openLog } from '@goethe/store'
import { expect, test } from 'vitest'
import { tempFolder } from '../../tests-support/temp-folder.js'
import type { ServedLog } from '../store/served-log.js'
import { guardOwnTopics } from './own-topics-guard.js'

const own = '.stream/orders'
const plain = { topic: 'a', payloads: 'x' }
const due = (topic: string, key: string) => ({ topic, key, event: 'x', delayMs: 3_600_000 })
const schedule = [due('a', 'first'), due(own, 'second'), due('a', 'third')]

test.each<[string, (log: ServedLog) => unknown]>([
  [
    'amid the entries of appendAll',
    (log) => log.appendAll([plain, { ...plain, topic: own }, plain]),
  ],
  ['amid scheduled events', (log) => log.append('a', 'x', { schedule })],
  ['amid those of a later entry', (log) => log.appendAll([plain, { schedule, ...plain }, plain])],
  ['as the only topic of the list of a cursor', (log) => log.cursor([own], 'c').seek('end')],
  ['in the name of such a list', (log) => log.cursor(`*::${own}`, 'c').seek('end')],
  ['amid the list of a cursor', (log) => log.cursor(['-', own, 'a'], 'c').seek('end')],
  ['as the prefix of a consumer', (log) => log.consumer({ prefix: own }, 'c')],
  ['twice in the list of a consumer', (log) => log.consumer([own, own], 'c')],
])("one of the server's own topics is refused %s", async (_, call) => {
  await using folder = await tempFolder()
  await using log = await openLog(folder.path, { durability: 'os' })
  await expect(async () => call(guardOwnTopics(log))).rejects.toMatchObject({
    code: 'GOETHE_FORBIDDEN',
    details: { topic: own },
  })
  expect([await log.topics(), await log.cursors(), await log.scheduled('*')]).toEqual([[], [], []])
})
