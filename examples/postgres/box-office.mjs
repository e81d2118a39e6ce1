// One process of three-processes.mjs. It tries to sell each seat, and shares the mails with the others.
import { decide, openPostgresLog } from 'goethe/postgres'

const [office = '', schema = '', seatCount = ''] = process.argv.slice(2)
const log = await openPostgresLog(process.env['DATABASE_URL'] ?? '', { schema })
// The log keeps this process alive while its consumer runs, so it must notice when the demo has gone.
process.once('disconnect', () => void log.close())

// An event comes again if its process dies, so the key keeps the mail from being recorded twice.
const mailer = log.consumer('bookings', 'mailer')
const mailing = mailer.run(async ({ id, tags }) => {
  await log.append('mails', { tags, metadata: { office } }, { idempotencyKey: String(id) })
})
mailing.catch((error) => {
  if (error.code !== 'GOETHE_CLOSED') throw error
})

for (let seat = 1; seat <= Number(seatCount); seat++) {
  const tags = [`seat:${seat}`]
  const isTaken = { match: { tags }, initial: () => false, evolve: () => true }
  await decide(log, 'bookings', isTaken, (taken) =>
    taken ? [] : { type: 'Booked', tags, data: { office } },
  )
}
