import { EventLog } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import { expect, test, vi } from 'vitest'
import { authorized } from './authorized-log.js'

test('a redaction names only the journals that its caller may see, however the log words that', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.append('people', { tags: ['person:4'], data: 'Lotte' })
  for (const journal of ['mails', 'secret'])
    await log.append(journal, { tags: ['run:1', 'about:person:4'], data: 'Lotte' })
  const redact = log.redact.bind(log)
  vi.spyOn(log, 'redact').mockImplementation((topics, options) =>
    redact(topics, { ...options, onWarning: (text) => options.onWarning!(`Note: ${text}`) }),
  )
  const grants = [
    { topics: 'people', rights: ['admin'] },
    { topics: 'mails', rights: ['read'] },
  ] as const
  const onWarning = vi.fn<(text: string) => void>()
  const options = { match: { tags: ['person:4'] }, reason: 'asked', keepTags: [], onWarning }
  await authorized(log, { name: 'clerk', grants }).redact('people', options)
  expect(onWarning.mock.calls).toEqual([[expect.stringContaining("'mails'")]])
})
