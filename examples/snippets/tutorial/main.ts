import { once } from 'node:events'
import { type IncomingMessage, type ServerResponse, createServer } from 'node:http'
import { Refused, giveBack, lend } from './commands.ts'
import { countLoans } from './counts.ts'
import { withEvents } from './events.ts'
import { startMailer } from './mailer.ts'
import { open } from './open-log.ts'

const log = withEvents(await open())
const mailer = startMailer(log, console.log)
const countOf = countLoans(log)

async function answer({ method, url = '' }: IncomingMessage, response: ServerResponse) {
  const [, book = '', member] = url.split('/')
  try {
    if (member && method === 'PUT') await lend(log, { book, member })
    if (member && method === 'DELETE') await giveBack(log, { book, member })
    response.end(`Loans so far: ${await countOf(book)}\n`)
  } catch (error) {
    response.writeHead(error instanceof Refused ? 409 : 500).end(`${String(error)}\n`)
  }
}

const server = createServer((request, response) => void answer(request, response))
server.listen(Number(process.env.PORT ?? 3000), '127.0.0.1', () => console.log(server.address()))

// Stop in this order: requests, consumers, the log.
await Promise.race([mailer.running, once(process, 'SIGINT'), once(process, 'SIGTERM')])
await once(server.close(), 'close')
await mailer.consumer.close()
await mailer.running
await log.close()
