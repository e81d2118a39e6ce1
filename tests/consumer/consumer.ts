// A first program of a user, which runs with the packed packages.
import assert from 'node:assert/strict'
import { Readable } from 'node:stream'
import { repairLog } from '@goethe/cluster/repair'
import { EventLog, GoetheError, type Receipt } from '@goethe/core'
import * as conformance from '@goethe/core/conformance'
import * as testing from '@goethe/core/testing'
import { Streams, Turns, createStream } from '@goethe/durable-streams'
import { cloudEventOf } from '@goethe/extensions/cloudevents'
import { BatchAppender, EventParser, openInput, recordsOf } from '@goethe/input'
import { openSharedLog } from '@goethe/shared'
import { MemoryLevel } from 'memory-level'

assert.notEqual(Object.keys(conformance).length, 0)
assert.notEqual(Object.keys(testing).length, 0)

const log = await EventLog.open(new MemoryLevel())

const receipts: Receipt[] = []
log.on('append', (receipt) => receipts.push(receipt))
// @ts-expect-error: the types know the events' names, in every kind of module resolution.
log.on('apend', () => {})

await log.append('orders', new TextEncoder().encode('{"total":42}'))
const [event] = await log.read('orders').toArray()
assert.deepEqual(event?.json(), { total: 42 })
assert.equal(receipts[0]?.lastId, event?.id)

const onNote = (note: string) => Promise.reject(new Error(note))
const options = { format: 'csv', typeField: 'kind' } as const
const parser = new EventParser(options, { topic: 'books', isImport: false, onNote })
const appender = new BatchAppender(log)
const table = Readable.from([Buffer.from('kind,title\nPrinted,Faust\n')])
const input = await openInput('-', { input: table, signal: new AbortController().signal })
for await (const records of recordsOf(input, options, onNote)) {
  for (const record of records) await appender.add(parser.parse(record))
}
await appender.finish()
const [book] = await log.read('books').toArray()
assert.equal(cloudEventOf(book!).attributes.get('type'), 'Printed')

await createStream(new Streams(log, () => 0n), new Turns(), {
  topic: 'chat',
  contentType: 'text/plain',
  charset: undefined,
  onMessage: () => {},
  expiry: {},
  mayDelete: false,
  isClosed: false,
  fork: undefined,
  body: Buffer.from('Hello'),
})
assert.equal((await log.seek('chat', 'end'))?.text(), 'Hello')

await assert.rejects(repairLog('missing', { to: 'repaired' }), /There is no log/)
await assert.rejects(openSharedLog('missing', { create: false }), /There is no log/)

await log.close()
await assert.rejects(
  log.append('orders', new Uint8Array()),
  (error) => error instanceof GoetheError && error.code === 'GOETHE_CLOSED',
)
