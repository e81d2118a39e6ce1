// @ts-nocheck
import { EventLog, PermanentError, decide } from 'goethe/core'
import { allIdle, manualClock } from 'goethe/testing'
import { MemoryLevel } from 'memory-level'

const clock = manualClock()
const log = await EventLog.open(new MemoryLevel(), { clock })
const onError = () => undefined

async function charge({ tags }) {
  if (tags.includes('booking:2')) throw new PermanentError('the card was declined')
  if (tags.includes('booking:3')) {
    clock.set(clock.now() + 900_001_000_000n)
    await log.appendDue()
    await saga.idle()
  }
}

//#region
function reserve(id) {
  const tags = [`booking:${id}`]
  const timeout = { key: `pay-${id}`, event: { type: 'TimedOut', tags }, delayMs: 900_000 }
  return log.append('bookings', { type: 'Reserved', tags }, { schedule: [timeout] })
}

// The step that calls another service. Its attempts cover about ten minutes.
const retries = { maxAttempts: 20, deadLetter: 'payments-failed' }
const payer = log.consumer('bookings', 'payer', { match: { types: ['Reserved'] }, ...retries })
async function pay(event) {
  await charge(event)
  await log.append('bookings', { type: 'Paid', tags: event.tags })
}

// A dead letter of that step becomes an event of the booking.
const failures = log.consumer('payments-failed', 'failures')
const noteFailure = ({ tags }) => log.append('bookings', { type: 'PaymentFailed', tags })

// `seen` has the types of all events of one booking.
function nextStep(seen) {
  if (seen.has('Confirmed') || seen.has('RefundRequested')) return undefined
  if (seen.has('Paid')) return seen.has('Released') ? 'RefundRequested' : 'Confirmed'
  const hasFailed = seen.has('PaymentFailed') || seen.has('TimedOut')
  return hasFailed && !seen.has('Released') ? 'Released' : undefined
}

const saga = log.consumer('bookings', 'saga')
const booking = { initial: () => new Set(), evolve: (seen, { type }) => seen.add(type) }
const advance = ({ tags }) =>
  decide(log, 'bookings', { ...booking, match: { tags } }, (seen) => {
    const type = nextStep(seen)
    return type ? { type, tags } : []
  })

const running = Promise.all([
  payer.run(pay, { onError }),
  failures.run(noteFailure),
  saga.run(advance),
])
//#endregion

for (const id of [1, 2, 3]) {
  await reserve(id)
  await allIdle(log, [payer, failures, saga])
  const events = await log.read('bookings', { match: { tags: [`booking:${id}`] } }).toArray()
  console.log(events.map(({ type }) => type).join(' '))
}
//=> Reserved Paid Confirmed
//=> Reserved PaymentFailed Released
//=> Reserved TimedOut Released Paid RefundRequested
for (const worker of [payer, failures, saga]) await worker.close()
await running
await log.close()
