import { expect, test } from 'vitest'
import { tempFolder } from '../../tests-support/temp-folder.js'
import type { Grant } from '../identity.js'
import { openLog as openStore } from '@goethe/store'
import { authorized } from './authorized-log.js'

test('dead letters go back only to consumers that the caller may administer', async () => {
  await using folder = await tempFolder()
  await using log = await openStore(folder.path, { durability: 'os' })
  const origin = { id: '1', sequence: 1, attempts: 1, consumer: 'worker' }
  const origins = [
    { ...origin, topic: 'mails' },
    { ...origin, topic: 'payments' },
    { ...origin, topic: 'mails', consumerTopics: '*' },
    { ...origin, topic: 'mails', consumerTopics: '*:mails' },
  ]
  const letters = origins.map((deadLetter) => ({ metadata: { deadLetter }, payload: 'x' }))
  await log.append('mails-failed', letters, { keepRecords: true })
  const grants: Grant[] = [{ topics: 'mails*', rights: ['admin'] }]
  const restricted = authorized(log, { name: 'operator', grants })
  expect(await restricted.replayDeadLetters('mails-failed')).toEqual({ count: 2, unknown: 2 })
  expect(await log.replayDeadLetters('mails-failed')).toEqual({ count: 2, unknown: 0 })
})
