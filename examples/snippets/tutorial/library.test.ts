import { EventLog } from 'goethe/core'
import { manualClock } from 'goethe/testing'
import { MemoryLevel } from 'memory-level'
import { expect, test } from 'vitest'
import { giveBack, lend, loanMs } from './commands.ts'
import { withEvents } from './events.ts'
import { startMailer } from './mailer.ts'

test('a member gets three books, and reminders for those that stay out', async () => {
  const clock = manualClock()
  const log = withEvents(await EventLog.open(new MemoryLevel(), { clock }))
  const mails: string[] = []
  const mailer = startMailer(log, (text) => mails.push(text))

  const member = 'lotte'
  for (const book of ['faust', 'egmont', 'stella']) await lend(log, { book, member })
  await expect(lend(log, { book: 'tasso', member })).rejects.toThrow('three books')
  await giveBack(log, { book: 'egmont', member })

  clock.advance(loanMs)
  await mailer.consumer.idle()
  expect(mails).toEqual(['lotte, please return faust', 'lotte, please return stella'])

  await mailer.consumer.close()
  await mailer.running
  await log.close()
})
