import type { RedactOptions } from '../src/contract/api/upkeep-api.js'
import { assertArgumentError, assertEqual } from './assert.js'
import { appendLateScans, may, namesOf, topic } from './late-scans.js'
import type { Suite } from './suite.js'
import { assertSound } from './support.js'

const reason = 'A faulty sensor'

export function redactedPeriodTests({ group, test }: Suite): void {
  group('redact: a period', () => {
    test('has the events from since to before until, by their own times', async ({ log }) => {
      await appendLateScans(log)
      await log.schedule(topic, 'later', { key: 'later', delayMs: 60_000 })
      const period = { since: may(2), until: '2019-05-06', reason }
      assertEqual(await log.redact(topic, { dryRun: true, ...period }), { count: 3 })
      assertEqual(await log.redact(topic, period), { count: 3 })
      assertEqual(await namesOf(log), ['', '6', '', '1', '', '8'])
      for (const several of ['*', { prefix: topic }] as const)
        for (const query of [{}, { match: { types: ['Done'] } }])
          await assertArgumentError(() => log.redact(several, { since: may(7), reason, ...query }))
      assertEqual(await log.redact(topic, { until: may(2), reason }), { count: 1 })
      assertEqual(await log.redact(topic, { since: may(7), reason }), { count: 1 })
      assertEqual(await namesOf(log), ['', '6', '', '', '', ''])
      assertEqual((await log.scheduled(topic)).length, 1)
      await assertSound(log)
    })

    test('narrows a query, and keeps the rule about other tags', async ({ log }) => {
      for (const [day, device] of [
        [1, 1],
        [2, 1],
        [2, 2],
      ] as const)
        await log.append(topic, { tags: [`device:${device}`], payload: 'x' }, { time: may(day) })
      await assertArgumentError(() => log.redact(topic, { since: may(2), reason }))
      const match = { tags: ['device:1'] }
      assertEqual(await log.redact(topic, { match, since: may(2), reason }), { count: 1 })
      assertEqual(await namesOf(log), ['x', '', 'x'])
    })

    test('selects a dead letter by the time of its event, even if that is gone', async (s) => {
      const { log } = s
      for (const day of [1, 2])
        await log.append(topic, { tags: ['scan'], payload: `${day}`, time: may(day) })
      await log.append(topic, { tags: ['scan'], payload: 'live' })
      let failures = 0
      const options = { maxAttempts: 1, deadLetter: 'dead', hold: false }
      for await (const { nack } of log.consumer(topic, 'c', options)) {
        await nack()
        if (++failures === 3) break
      }
      await log.trim(topic, { before: 2 })
      const recent = { match: { tags: ['scan'] }, since: may(3), reason }
      assertEqual(await log.redact('*', { dryRun: true, ...recent }), { count: 2 })
      assertEqual(await log.redact('*', recent), { count: 2 })
      assertEqual(await namesOf(log, {}, 'dead'), ['1', '2', ''])
      assertEqual(await log.redact(topic, { until: may(2), reason, keepTags: [] }), { count: 1 })
      assertEqual(await namesOf(log, {}, 'dead'), ['', '2', ''])
    })

    test('refuses bounds that may be a mistake', async ({ log }) => {
      await log.append(topic, 'kept')
      for (const wrong of [
        { since: undefined, until: 'now' },
        { match: undefined, since: may(1) },
        { since: 1_556_668_800n },
        { since: '1556668800' },
        { since: new Date(NaN) },
        { since: may(2), until: may(1) },
      ])
        await assertArgumentError(() => log.redact(topic, { reason, ...wrong } as RedactOptions))
      assertEqual(await namesOf(log), ['kept'])
    })
  })
}
