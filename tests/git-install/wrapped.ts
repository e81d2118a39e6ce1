// Uses a log in every way that the docs describe. The check compiles and runs a copy of this file for each kind of log
// with each combination of wrappers, which it puts in place of the two marked expressions.
import assert from 'node:assert/strict'
import { decide } from 'goethe'
import { getGoetheEventStore } from 'goethe/emmett'
import { toEventStream } from 'goethe/event-stream'
import { withEventSpan, withTracing } from 'goethe/opentelemetry'
import { Projection, levelStore } from 'goethe/projections'
import { withSchemas } from 'goethe/schemas'
import { ClassicLevel } from 'classic-level'
import { z } from 'zod'
import { logs, newName } from './logs.js'

const schemas = {
  Placed: {
    schema: z.object({ order: z.number(), copies: z.number().default(1) }),
    tags: ({ order }: { order: number }) => [`order:${order}`],
  },
  Paid: z.object({ cents: z.number() }),
}

const plain = logs.embedded // the log
const log = withTracing(withSchemas(plain, schemas)) // the wrappers
const topic = newName()

await log.append(topic, { type: 'Placed', data: { order: 17, copies: 2 } })
await log.schedule(
  topic,
  { type: 'Paid', data: { cents: 1 } },
  { key: 'later', delayMs: 86_400_000 },
)

const count = { initial: () => 0, evolve: (events: number) => events + 1 }
await decide(log, topic, count, (events) => ({ type: 'Paid' as const, data: { cents: events } }))
const [paid] = await log.read(topic, { match: { types: ['Paid'] } }).toArray()
assert.deepEqual(paid?.data, { cents: 1 })

for await (const delivery of log.consumer(topic, 'billing')) {
  assert.equal(await withEventSpan(delivery.event, () => delivery.event.type), 'Placed')
  await delivery.ack()
  break
}

const level = new ClassicLevel(`./${topic}`)
const store = levelStore(level, topic)
await new Projection(log, topic, {
  store,
  apply: (events, transaction) => transaction.put('count', events.length),
}).catchUp()
assert.equal(await store.get('count'), 2)
await level.close()

assert.match(await new Response(toEventStream(log.read(topic))).text(), /Placed[^]*Paid/)

const { events } = await getGoetheEventStore(log).readStream(topic)
assert.deepEqual(
  events.map(({ type }) => type),
  ['Placed', 'Paid'],
)
