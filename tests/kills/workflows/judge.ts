/** Compares what the log has stored with what the orders must have done. It reads the events themselves. */
import assert from 'node:assert/strict'
import type { BasicLogApi, LogEvent } from '@goethe/core'
import { counters, tagOf, tripTagOf } from './orders.js'

const linearizable = { consistency: 'linearizable' } as const

/** Prompts may be repeated, and a run is resumed after each interruption. */
const repeatable = ['Woken', 'QuietWoken', 'Resumed']

const orderRecords = [
  'Started',
  ...['pack', 'rest', 'paid'].map((name) => `Waiting ${name}`),
  'Retrying label',
  ...['token', 'opened', 'pack', 'label', 'rest', 'number', 'paid', 'closed'].map(
    (name) => `Done ${name}`,
  ),
  'Completed',
]
const packRecords = ['Started', 'Done parcel', 'Done packed', 'Completed']
const charges = ['flight', 'hotel', 'car']
const tripRecords = [
  'Started',
  ...charges.flatMap((name) => [
    `Done ${name}#owed`,
    `Done ${name}`,
    `Waiting ${name}#undo`,
    `Done ${name}#undo`,
  ]),
  'Done booked',
  'Done #undoing',
  'Failed',
]
const refundRecords = ['Started', 'Done refund', 'Done refunded', 'Completed']

/** `results` has what the caller of each order got. */
export async function judge(
  log: BasicLogApi,
  results: readonly unknown[],
): Promise<Record<'runs' | 'records' | 'events' | 'refunds' | 'resumptions', number>> {
  const journal = await log.read('workflows', linearizable).toArray()
  const ledger = await log.read('ledger', linearizable).toArray()
  const records = journal.filter(({ type }) => !repeatable.includes(type!))
  const [recordsOf, eventsOf] = [byTag(records), byTag(ledger)]
  for (const [order, result] of results.entries()) {
    const own = recordsOf(`run:order-${order}`)
    assertRecords(`order-${order}`, own, orderRecords)
    assertRecords(`order-${order}/pack`, recordsOf(`run:order-${order}/pack`), packRecords)
    const events = eventsOf(tagOf(order))
    const types = events.map(({ type }) => type)
    assert.deepEqual(
      types,
      ['Opened', 'Packed', 'Numbered', 'Closed'],
      `Order ${order} has the events ${types.join()}`,
    )
    const [token, parcel, , closed] = events.map(({ data }) => data)
    const label = own
      .find((record) => titleOf(record) === 'Done label')!
      .json<{ value: string }>().value
    assert.deepEqual(result, { token, parcel, label, payment: order })
    assert.deepEqual(closed, result)
    assertRecords(`trip-${order}`, recordsOf(`run:trip-${order}`), tripRecords)
    for (const id of charges.map((name) => `trip-${order}/${name}~undo`))
      assertRecords(id, recordsOf(`run:${id}`), refundRecords)
    const [booked, ...refunded] = eventsOf(tripTagOf(order)).map(({ data }) => data)
    assert.deepEqual(refunded, ['nothing', ...(booked as string[]).toReversed()])
  }
  for (let counter = 0; counter < counters; counter++) {
    const numbers = eventsOf(`counter:${counter}`).map(({ data }) => data)
    assert.deepEqual(
      numbers,
      numbers.map((_, at) => at + 1),
    )
  }
  const runs = records.filter(({ type }) => type === 'Started').length
  assert.equal(
    runs,
    (3 + charges.length) * results.length,
    'The journal has runs that nobody has started',
  )
  const timers = await log.scheduled('workflows', linearizable)
  assert.deepEqual(
    timers.filter(({ type }) => type === 'Woken'),
    [],
    'A finished run has left a timer',
  )
  const resumptions = journal.filter(({ type }) => type === 'Resumed').length
  const refunds = ledger.filter(({ type }) => type === 'Refunded').length
  return { runs, records: records.length, events: ledger.length, refunds, resumptions }
}

function assertRecords(
  id: string,
  records: readonly LogEvent[],
  expected: readonly string[],
): void {
  const titles = records.map(titleOf)
  assert.deepEqual(
    titles.toSorted(),
    expected.toSorted(),
    `Run ${id} has the records ${titles.join(', ')}`,
  )
}

function titleOf(record: LogEvent): string {
  const { name } = record.json<{ name?: string }>()
  return name === undefined ? record.type! : `${record.type} ${name}`
}

function byTag(events: readonly LogEvent[]): (tag: string) => LogEvent[] {
  const groups = new Map<string, LogEvent[]>()
  for (const event of events) {
    for (const tag of event.tags) (groups.get(tag) ?? groups.set(tag, []).get(tag)!).push(event)
  }
  return (tag) => groups.get(tag) ?? []
}
