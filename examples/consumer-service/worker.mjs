// A worker that sends mails. Start as many as you like: each mail goes to one of them.
//
//     node examples/consumer-service/worker.mjs
//     node examples/consumer-service/worker.mjs --server goethe://host:1337
//
// On Ctrl-C or SIGTERM, the worker finishes its current mail. The other workers get the rest at
// once.
import { parseArgs } from 'node:util'
import { connect } from 'goethe/client'
import { sendMail } from './send-mail.mjs'

const { values } = parseArgs({
  options: {
    server: { type: 'string', default: process.env.GOETHE_SERVER ?? 'goethe://127.0.0.1:1337' },
  },
})

const log = connect(values.server)
log.on('disconnect', () => console.log('disconnected from the server; waiting until it is back'))
log.on('reconnect', () => console.log('connected again'))

const mails = log.consumer('mails', 'mailer', {
  // One mail at a time, so that no mail waits here while another worker is idle.
  maxInFlight: 1,
  // If a worker does not acknowledge a mail within this time, another worker gets it.
  ackTimeoutMs: 10_000,
  // A mail that fails three times goes to this topic, where people can look at it.
  maxAttempts: 3,
  deadLetter: 'mails-failed',
})

for (const signal of ['SIGINT', 'SIGTERM']) {
  // `run` finishes the current mail, and then returns.
  process.once(signal, () => void mails.close())
}

console.log('ready')
await mails.run(
  async (event) => {
    await sendMail(event.json())
    console.log(`sent #${event.sequence}`)
  },
  {
    // The mail comes again later, because the cause may be temporary.
    onError: (error, { event, attempt }) =>
      console.log(`failed #${event.sequence}, attempt ${attempt}: ${String(error)}`),
  },
)
await log.close()
console.log('ended')
