import type { EventLogApi } from '../src/contract/api/api.js'
import type { NewEvent, Receipt } from '../src/contract/api/append-api.js'
import { decide } from '../src/contract/decide/decide.js'
import { assertArgumentError, assertEqual, assertRejects } from './assert.js'
import type { Suite } from './suite.js'
import { assertSound, copyLog, eventsOf, range, sequences } from './support.js'

const dayOf = (day: number): Date => new Date(Date.UTC(2020, 0, day))

/** The times go down, so no sequence tells them. */
function reading(n: number): NewEvent {
  return { type: 'Read', tags: [`device:${n % 2}`], data: n, key: `ü${n}`, time: dayOf(-n) }
}

function readings(first: number, last: number): NewEvent[] {
  return range(first, last).map(reading)
}

async function dataOf(log: EventLogApi, topic: string): Promise<unknown[]> {
  return (await eventsOf(log, topic)).map(({ data }) => data)
}

function brief({ count, firstSequence, lastSequence, repeated }: Receipt): unknown[] {
  return [count, firstSequence, lastSequence, repeated]
}

export function eventKeyTests({ group, test }: Suite): void {
  group('append: the time of each event', () => {
    test("an event's own time comes before the option and the clock", async ({ log }) => {
      const events = [{ data: 1, time: dayOf(3) }, '2', { data: 3, time: '1969-07-20T20:17Z' }]
      await log.append('a', events, { time: dayOf(2) })
      await log.appendAll([{ topic: 'b', payloads: events }])
      const [ofA, ofB] = [await eventsOf(log, 'a'), await eventsOf(log, 'b')]
      const landing = Date.UTC(1969, 6, 20, 20, 17)
      assertEqual(
        ofA.map(({ time }) => time.getTime()),
        [dayOf(3).getTime(), dayOf(2).getTime(), landing],
      )
      assertEqual(
        ofB.map(({ time }) => time.getTime()),
        [dayOf(3).getTime(), Number(ofB[1]!.id / 1_000_000n), landing],
      )
      assertEqual(sequences(await log.read('a', { since: '1969-01' }).toArray()), [3, 2, 1])
      assertEqual(sequences(await log.read('b', { since: '1969-01' }).toArray()), [3, 1, 2])
      await assertSound(log)
    })

    test(
      'a small step back of the clock moves no event beside one with a time',
      { needs: ['clock'] },
      async ({ log, clock }) => {
        await log.append('a', 'first')
        clock.set(clock.now() - 1_000_000_000n)
        await log.append('a', [{ data: 2, time: dayOf(-1) }, 'third'])
        assertEqual(sequences(await log.read('a', { since: '1969-01' }).toArray()), [2, 1, 3])
      },
    )

    test('one wrong time refuses the whole call', async ({ log }) => {
      const append = (time: NewEvent['time']) => log.append('a', [{ time: dayOf(1) }, { time }])
      await assertRejects('GOETHE_TIME_IN_FUTURE', append(new Date('2200-01-01')))
      await assertArgumentError(() => append('yesterday at noon'))
      await assertArgumentError(() => append(null as never))
      assertEqual(await log.topics(), [])
    })
  })

  group('append: the key of each event', () => {
    test('overlapping batches store each event once, under its own time', async ({ log }) => {
      assertEqual(brief(await log.append('a', readings(1, 3))), [3, 1, 3, false])
      const second = await log.append('a', [2, 4, 3, 4, 5].map(reading))
      assertEqual(brief(second), [2, 4, 5, false])
      const third = await log.append('a', readings(1, 2))
      assertEqual([brief(third), third.lastId], [[0, 5, 5, true], second.lastId])
      assertEqual((await log.append('b', reading(1))).count, 1)
      assertEqual(
        (await eventsOf(log, 'a')).map(({ data, tags, time }) => [data, tags, time.getTime()]),
        range(1, 5).map((n) => [n, [`device:${n % 2}`], dayOf(-n).getTime()]),
      )
      await assertSound(log)
    })

    test('concurrent batches store each event once', async ({ log }) => {
      const receipts = await Promise.all(
        range(0, 9).map((n) => log.append('a', readings(2 * n + 1, 2 * n + 6))),
      )
      const stored = (await dataOf(log, 'a')) as number[]
      assertEqual(
        stored.toSorted((a, b) => a - b),
        range(1, 24),
      )
      assertEqual(
        receipts.reduce((sum, { count }) => sum + count, 0),
        24,
      )
    })

    test('an appendAll skips in each entry, and across the entries of a topic', async ({ log }) => {
      await log.append('a', readings(1, 2))
      const receipts = await log.appendAll([
        { topic: 'a', payloads: readings(1, 2) },
        { topic: 'b', payloads: readings(1, 2) },
        { topic: 'b', payloads: readings(2, 3) },
      ])
      assertEqual(receipts.map(brief), [
        [0, 2, 2, true],
        [2, 1, 2, false],
        [1, 3, 3, false],
      ])
      assertEqual(await dataOf(log, 'b'), [1, 2, 3])
    })

    test('a key with other content refuses the whole call, and is named', async ({ log }) => {
      await log.append('a', [reading(1), { ...reading(2), fingerprint: 'f' }])
      for (const other of [{ data: 9 }, { type: 'Reset' }, { tags: [] }, { fingerprint: 'g' }]) {
        const call = log.append('a', [reading(3), { ...reading(1), ...other }])
        const { details } = await assertRejects('GOETHE_CONFLICT', call)
        assertEqual(details, { topic: 'a', idempotencyKey: 'ü1' })
      }
      const twice = log.append('a', [reading(3), { ...reading(3), data: 9 }])
      assertEqual((await assertRejects('GOETHE_CONFLICT', twice)).details.idempotencyKey, 'ü3')
      const retry = [
        { ...reading(1), time: dayOf(5), metadata: { attempt: 2 } },
        { ...reading(2), data: 9, fingerprint: 'f' },
        reading(3),
      ]
      assertEqual((await log.append('a', retry)).count, 1)
      assertEqual(await dataOf(log, 'a'), [1, 2, 3])
    })

    test('only a call with new events checks its conditions and schedules', async ({ log }) => {
      const schedule = [{ key: 's', event: 'later', delayMs: 1e9 }]
      const first = () => log.append('a', readings(1, 2), { expect: 'empty', unless: {}, schedule })
      await first()
      await log.unschedule('a', 's')
      assertEqual([(await first()).repeated, await log.scheduled('a')], [true, []])
      await assertRejects('GOETHE_CONFLICT', log.append('a', readings(2, 3), { expect: 1 }))
      const mixed = (expect: number) =>
        log.appendAll([
          { topic: 'a', payloads: readings(1, 2), expect, schedule },
          { topic: 'b', payloads: reading(1) },
        ])
      await assertRejects('GOETHE_CONFLICT', mixed(1))
      await mixed(2)
      assertEqual([(await log.scheduled('a')).length, await dataOf(log, 'b')], [1, [1]])
    })

    test('a key is the idempotency key of an append of its event alone', async ({ log }) => {
      const alone = (n: number) =>
        log.append('a', { ...reading(n), key: undefined }, { idempotencyKey: `ü${n}` })
      await alone(1)
      const [batch, twin] = await Promise.all([log.append('a', readings(1, 3)), alone(3)])
      // Either of the two concurrent calls may come first.
      const third = (await eventsOf(log, 'a')).find(({ data }) => data === 3)!
      assertEqual([batch.count + Number(!twin.repeated), twin.count, twin.lastId], [2, 1, third.id])
      assertEqual(await alone(3), { ...twin, repeated: true })
    })

    test('a key outlasts a redaction, and ends with the trim of its event', async ({ log }) => {
      await log.append('a', readings(1, 3))
      await log.redact('a', { match: { tags: ['device:0'] }, keepTags: [], reason: 'asked' })
      assertEqual((await log.append('a', readings(1, 3))).count, 0)
      await log.trim('a', { before: 2 })
      assertEqual(brief(await log.append('a', readings(1, 3))), [1, 4, 4, false])
      assertEqual((await log.append('a', readings(1, 3))).count, 0)
      await log.deleteTopic('a')
      assertEqual((await log.append('a', readings(1, 3))).count, 3)
    })

    test('keys outlast a restart', { needs: ['reopen'] }, async (subject) => {
      await subject.log.append('a', readings(1, 2))
      await subject.reopen()
      assertEqual((await subject.log.append('a', readings(1, 3))).count, 1)
    })

    test('keys outlast a restore', { needs: ['transfer'] }, async (subject) => {
      await subject.log.append('a', readings(1, 2))
      const { log } = await subject.another()
      await copyLog(subject.log, log)
      assertEqual((await log.append('a', readings(1, 3))).count, 1)
    })

    test('a call that a retry would partly repeat is refused', async ({ log }) => {
      const folding = { initial: () => 0, evolve: () => 0 }
      for (const wrong of [
        () => log.append('a', [reading(1), 'x']),
        () =>
          log.appendAll([
            { topic: 'a', payloads: reading(1) },
            { topic: 'b', payloads: 'x' },
          ]),
        () => log.append('a', reading(1), { idempotencyKey: 'k' }),
        () => log.append('a', reading(1), { producer: { id: 'p', sequence: 1 } }),
        () => log.append('a', reading(1), { fingerprint: 'f' }),
        () => log.append('a', { key: '' }),
        () => log.append('a', { key: 7 as never }),
        () => log.append('a', { data: 1, fingerprint: 'f' }),
        () => log.schedule('a', { key: 'k' }, { key: 's', delayMs: 0 }),
        () => log.schedule('a', { time: dayOf(1) }, { key: 's', delayMs: 0 }),
        () => decide(log, 'a', folding, () => reading(1)),
        () =>
          decide(log, 'a', folding, () => ({
            events: ['x'],
            others: [{ topic: 'b', events: [reading(1)] }],
          })),
      ]) {
        await assertArgumentError(wrong)
      }
      assertEqual([await log.topics(), await log.scheduled('*')], [[], []])
    })
  })
}
