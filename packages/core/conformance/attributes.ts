import type { NewEvent } from '../src/contract/api/append-api.js'
import type { LogEvent } from '../src/contract/api/log-event.js'
import { assertArgumentError, assertEqual } from './assert.js'
import type { Suite } from './suite.js'
import { assertSound, eventsOf, iterate, nextOf, payload, range, texts } from './support.js'

const placed = {
  type: 'OrderPlaced',
  data: { item: 'Faust', price: 12.5 },
  tags: ['order:17', 'customer:4'],
  metadata: { traceparent: '00-1-2-01', user: 'größe' },
}

/** What an event says about itself, and its payload as text. */
function described(event: LogEvent | undefined): unknown {
  if (event === undefined) return undefined
  const { type, tags, metadata } = event
  return { type, tags, metadata, text: event.text() }
}

const expected = {
  type: placed.type,
  tags: placed.tags,
  metadata: placed.metadata,
  text: JSON.stringify(placed.data),
}
const plain = { type: undefined, tags: [], metadata: undefined }

export function attributeTests({ group, test }: Suite): void {
  group('type, tags and metadata', () => {
    test('an event whose content JSON would lose is refused with its whole call', async ({
      log,
    }) => {
      const error = Object.assign(new Error('declined'), { code: 402 })
      for (const event of [
        { data: { customer: Promise.resolve('Lotte') } },
        { data: { error } },
        { data: [Number('12,50')] },
        { metadata: { roles: new Set(['admin']) } },
      ]) {
        await assertArgumentError(() => log.append('a', [{ data: 1 }, event]))
        await assertArgumentError(() => log.appendAll([{ topic: 'a', payloads: event }]))
        await assertArgumentError(() => log.schedule('a', event, { key: 'k', delayMs: 1 }))
      }
      await log.append('a', {
        data: { at: new Date(0), coupon: null, note: undefined, extras: {} },
      })
      assertEqual(texts(await eventsOf(log, 'a')), [
        '{"at":"1970-01-01T00:00:00.000Z","coupon":null,"extras":{}}',
      ])
    })

    test('come back with the event, and its data as a value', async ({ log }) => {
      await log.append('orders', placed)
      const [event] = await eventsOf(log, 'orders')
      assertEqual(described(event), expected)
      assertEqual(event!.data, placed.data)
    })

    test('belong to the events that have them, beside plain ones', async ({ log }) => {
      await log.append('orders', [
        payload('a'),
        placed,
        'b',
        { payload: 'c', tags: ['t'] },
        {
          type: 'Empty',
        },
      ])
      assertEqual((await eventsOf(log, 'orders')).map(described), [
        { ...plain, text: 'a' },
        expected,
        { ...plain, text: 'b' },
        { ...plain, tags: ['t'], text: 'c' },
        { ...plain, type: 'Empty', text: '' },
      ])
      await assertSound(log)
    })

    test('belong to the events of appends that were stored together', async ({ log }) => {
      const appends = range(1, 200).map((number) =>
        log.append('a', number % 3 === 0 ? `${number}` : taggedWith(number)),
      )
      await Promise.all(appends)
      for (const event of await eventsOf(log, 'a')) {
        const number = Number(event.text())
        assertEqual(event.tags, number % 3 === 0 ? [] : taggedWith(number).tags)
      }
    })

    test('are in large blocks of many events', async ({ log }) => {
      const events = range(1, 5000).map((number) => taggedWith(number))
      await log.append('a', events)
      const read = await eventsOf(log, 'a')
      assertEqual(
        read.map(({ tags }) => tags),
        events.map(({ tags }) => tags),
      )
      await assertSound(log)
    })

    test('go to several topics at once', async ({ log }) => {
      await log.appendAll([
        { topic: 'orders', payloads: placed },
        { topic: 'mails', payloads: ['plain', { type: 'MailSent' }] },
      ])
      assertEqual(described((await eventsOf(log, 'orders'))[0]), expected)
      assertEqual(
        (await eventsOf(log, 'mails')).map(({ type }) => type),
        [undefined, 'MailSent'],
      )
    })

    test('come with every way to read', async ({ log }) => {
      const live = iterate(log.read('*', { follow: true }))
      await log.append('orders', placed)
      const delivery = await nextOf(iterate(log.consumer('orders', 'mailer')))
      const own = await nextOf(iterate(log.cursor('orders', 'billing').read()))
      const events = [await nextOf(live), await log.seek('orders', 'start'), delivery.event, own]
      for (const event of events) assertEqual(described(event), expected)
      await live.return?.()
    })

    test('take texts of any script, up to their limits', async ({ log }) => {
      const event = {
        type: 'Bestellung größer als 10 €',
        tags: ['店:東京', 'x'.repeat(255), ...range(1, 62).map((number) => `t${number}`)],
        metadata: { long: 'ö'.repeat(30_000) },
      }
      await log.append('a', event)
      assertEqual(described((await eventsOf(log, 'a'))[0]), { ...event, text: '' })
    })

    test('keep each tag once', async ({ log }) => {
      await log.append('a', { tags: ['b', 'a', 'b'] })
      assertEqual((await eventsOf(log, 'a'))[0]!.tags, ['b', 'a'])
    })

    test('are part of an event as JSON', async ({ log }) => {
      await log.append('orders', placed)
      const json = JSON.parse(JSON.stringify((await eventsOf(log, 'orders'))[0])) as object
      const { type, tags, metadata } = placed
      assertEqual(
        { ...json, id: 0, time: 0 },
        {
          topic: 'orders',
          id: 0,
          sequence: 1,
          time: 0,
          type,
          tags,
          metadata,
          payload: expected.text,
        },
      )
    })

    test('are in an export and its restored log', { needs: ['transfer'] }, async (subject) => {
      await subject.log.append('orders', ['plain', placed])
      const chunks: Uint8Array[] = []
      await subject.log.exportTo((chunk) => void chunks.push(chunk.slice()))
      const restored = await subject.another()
      await restored.log.importFrom(chunksOf(chunks))
      const [first, second] = await eventsOf(restored.log, 'orders')
      assertEqual([described(first), described(second)], [{ ...plain, text: 'plain' }, expected])
      await restored.log.append('orders', placed)
      await assertSound(restored.log)
    })

    test('outlive a restart', { needs: ['reopen'] }, async (subject) => {
      await subject.log.append('orders', placed)
      await subject.reopen()
      assertEqual(described((await eventsOf(subject.log, 'orders'))[0]), expected)
      await subject.log.append('orders', placed)
      assertEqual((await eventsOf(subject.log, 'orders')).length, 2)
    })

    test('are refused if they are wrong, and nothing is appended', async ({ log }) => {
      for (const event of wrongEvents) {
        await assertArgumentError(() => log.append('a', ['fine', event as NewEvent]))
      }
      assertEqual(texts(await eventsOf(log, 'a')), [])
    })
  })
}

function taggedWith(number: number): { payload: string; tags: string[] } {
  return { payload: `${number}`, tags: [`n:${number}`, number % 2 === 0 ? 'even' : 'odd'] }
}

const circular: Record<string, unknown> = {}
circular['self'] = circular

const wrongEvents: unknown[] = [
  {},
  { item: 'Faust' },
  { type: '' },
  { type: 5 },
  { type: 'x'.repeat(256) },
  { type: 'ö'.repeat(128) },
  { type: 'a\nb' },
  { type: 'a\ud800' },
  { tags: 'order:17' },
  { tags: [''] },
  { tags: [17] },
  { tags: range(1, 65).map(String) },
  { metadata: 'text' },
  { metadata: [1] },
  { metadata: new Date(0) },
  { metadata: { long: 'x'.repeat(65_536) } },
  { metadata: circular },
  { data: { id: 1n } },
  { data: () => 1 },
  { data: 1, payload: 'a' },
  { payload: 5 },
]

async function* chunksOf(chunks: readonly Uint8Array[]): AsyncGenerator<Uint8Array> {
  yield* chunks
}
