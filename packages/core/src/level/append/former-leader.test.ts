import { MemoryLevel } from 'memory-level'
import { expect, test } from 'vitest'
import { EventLog, GoetheError } from '../../index.js'

test('a log that cannot confirm its lead answers nothing as repeated or done', async () => {
  let isCutOff = true
  const database = Object.assign(new MemoryLevel(), {
    async confirm() {
      if (isCutOff) throw new GoetheError('GOETHE_UNAVAILABLE', 'No member answers')
    },
  })
  Object.assign(database.supports, { confirm: true })
  await using log = await EventLog.open(database)
  const append = () => log.append('orders', 'Faust', { producer: { id: 'till', sequence: 1 } })
  await append()
  const unavailable = { code: 'GOETHE_UNAVAILABLE' }
  await expect(append()).rejects.toMatchObject(unavailable)
  await expect(log.trim('orders', { before: 1 })).rejects.toMatchObject(unavailable)
  await expect(
    log.redact('*', { match: { tags: ['a'] }, reason: 'asked', keepTags: [] }),
  ).rejects.toMatchObject(unavailable)
  await expect(log.replayDeadLetters('failed')).rejects.toMatchObject(unavailable)
  isCutOff = false
  expect(await append()).toMatchObject({ repeated: true })
})
