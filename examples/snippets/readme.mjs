import { decide, openLog } from 'goethe'
import { withSchemas } from 'goethe/schemas'
import { z } from 'zod'

// An event. All types below follow from its schema.
const schema = z.object({ seat: z.string(), guest: z.string() })
const log = withSchemas(
  await openLog('./my-log'),
  { Booked: { schema, tags: ({ seat }) => [`seat:${seat}`] } },
  { exact: true }, // stores only what the schema returns
)

// A command. One guest gets the seat, however many try at once.
const seat = { match: { tags: ['seat:12A'] }, initial: () => 'free', evolve: () => 'taken' }
await decide(log, 'bookings', seat, (state) =>
  state === 'free' ? { type: 'Booked', data: { seat: '12A', guest: 'Lotte' } } : [],
)

// A consumer. It retries after an error, and continues after a restart.
const mailer = log.consumer('bookings', 'mailer')
void mailer.idle().then(() => mailer.close()) // ends this demo
await mailer.run(({ data }) => console.log(`${data.guest} has ${data.seat}`)) //=> Lotte has 12A
await log.close()
