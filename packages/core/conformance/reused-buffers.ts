import type { EventLogApi } from '../src/contract/api/api.js'
import { assertEqual } from './assert.js'
import type { Suite } from './suite.js'
import { eventsOf, numbered, texts } from './support.js'

type Write = (log: EventLogApi, topic: string, bytes: Uint8Array, key: string) => Promise<unknown>

const delayMs = 3_600_000

const writes: Record<string, Write> = {
  bytes: (log, topic, bytes) => log.append(topic, bytes),
  event: (log, topic, payload) => log.append(topic, { type: 'Measured', payload }),
  'array of one': (log, topic, bytes) => log.append(topic, [bytes]),
  'with a key': (log, topic, bytes, key) => log.append(topic, bytes, { idempotencyKey: key }),
  appendAll: (log, topic, payloads) =>
    log.appendAll([
      { topic: 'other', payloads },
      { topic, payloads },
    ]),
  schedule: (log, topic, bytes, key) => log.schedule(topic, bytes, { key, delayMs }),
  'schedule in an append': (log, topic, payload, key) =>
    log.append(topic, [], { schedule: [{ key, delayMs, event: { payload } }] }),
}

export function reusedBufferTests({ group, test }: Suite): void {
  group('a reused buffer', () => {
    test('does not change a single event', async ({ log }) => {
      for (const [title, write] of Object.entries(writes)) {
        for (const size of [8, 9000]) {
          const topic = `${title} ${size}`
          const bytes = new Uint8Array(size)
          const calls = [1, 2, 3].map((value) =>
            write(log, topic, bytes.fill(value), `${topic} ${value}`),
          )
          bytes.fill(0)
          await Promise.all(calls)
          const stored = title.startsWith('schedule')
            ? await log.scheduled(topic)
            : await eventsOf(log, topic)
          assertEqual(
            stored.map(({ payload }) => [...new Set(payload)].join()).sort(),
            ['1', '2', '3'],
            topic,
          )
        }
      }
    })

    test('does not change an import', { needs: ['transfer'] }, async (subject) => {
      await subject.log.append('a', numbered('x', 100))
      const exported: number[] = []
      await subject.log.exportTo((chunk) => exported.push(...chunk))
      async function* chunks(): AsyncGenerator<Uint8Array> {
        const buffer = new Uint8Array(100)
        while (exported.length > 0) {
          const part = exported.splice(0, buffer.length)
          buffer.set(part)
          yield buffer.subarray(0, part.length)
        }
      }
      const { log } = await subject.another()
      await log.importFrom(chunks())
      assertEqual(texts(await eventsOf(log, 'a')), texts(await eventsOf(subject.log, 'a')))
    })

    test(
      'does not change the operations of a commit',
      { needs: ['embedded'] },
      async ({ embedded, database }) => {
        // Some stores take only text.
        const encoding = {
          name: 'byte',
          format: 'utf8',
          encode: (one: Uint8Array) => String(one[0]),
          decode: (text: string) => Uint8Array.of(Number(text)),
        } as const
        const sublevel = database.sublevel<Uint8Array, Uint8Array>('readings', {
          keyEncoding: encoding,
          valueEncoding: encoding,
        })
        await embedded.append('a', 'x')
        const cursor = embedded.cursor('a', 'job')
        const [event] = await cursor.read().toArray()
        const bytes = Uint8Array.of(1)
        const call = cursor.commit(event!, {
          operations: [{ type: 'put', sublevel, key: bytes, value: bytes }],
        })
        bytes.fill(0)
        await call
        assertEqual((await sublevel.get(Uint8Array.of(1)))?.[0], 1)
      },
    )
  })
}
