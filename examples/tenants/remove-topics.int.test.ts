import { openLog } from 'goethe'
import { expect, test } from 'vitest'
import { tempFolder } from '../../packages/core/tests-support/temp-folder.js'
import { removeTopics } from './remove-topics.mjs'

test('it removes topics beyond the first page, and those that have only scheduled events', async () => {
  await using folder = await tempFolder()
  await using log = await openLog(folder.path, { holdScheduled: true, durability: 'os' })
  const names = [...Array.from({ length: 1000 }, (_, number) => `acme/${number}`), 'bolt/orders']
  await Promise.all(names.map((topic) => log.append(topic, 'Faust')))
  await Promise.all(
    names.map((topic) => log.schedule(`${topic}/reports`, 'due', { key: 'daily', delayMs: 0 })),
  )

  await removeTopics(log, (topic) => !topic.startsWith('acme/'))
  expect(await log.topics({ limit: 2000 })).toHaveLength(1000)
  expect(await log.topics({ prefix: 'bolt/' })).toEqual([])
  expect(await log.scheduled('*', { limit: 2000 })).toHaveLength(1000)
  expect(await log.scheduled({ prefix: 'bolt/' })).toEqual([])
})
