/** The list of projections, and the reports that it is made of. */
import type { EventLogApi } from '../src/contract/api/api.js'
import type { ProjectionReport } from '../src/contract/api/projection-api.js'
import { assertEqual, assertRejectsWithArgumentError } from './assert.js'
import type { Suite } from './suite.js'
import { assertSound } from './support.js'

const ok = { version: 1, state: 'ok', lastId: 0n } as const
const tags = ['person:4']
const erasure = { match: { tags }, reason: 'asked', keepTags: [] }

export function projectionReportTests({ group, test }: Suite): void {
  group('projections', () => {
    test('with the same name are listed in the order of their topics', async ({ log }) => {
      const ordered = ['*', 'a', 'b', 'c', ['a', 'b'], { prefix: 'a' }]
      for (const topics of [...ordered].reverse()) await log.reportProjection(topics, 'same', ok)
      assertEqual(
        (await log.projections()).map(({ topics }) => topics),
        ordered,
      )
    })

    test('are listed with the events that they have not applied', async ({ log }) => {
      const { firstId } = await log.append('order-1', [{ type: 'Paid', tags }, { type: 'Paid' }])
      await log.append('order-2', [
        { type: 'Paid', tags },
        { type: 'Sent', tags },
      ])
      await log.append('mails', 'one')
      const report = { ...ok, lastId: firstId }
      await log.reportProjection('order-1', 'd', report)
      await log.reportProjection(['order-1', 'mails'], 'c', report)
      await log.reportProjection({ prefix: 'order-' }, 'b', report)
      await log.reportProjection('*', 'a', { ...report, match: { types: ['Paid'], tags } })
      const listed = await log.projections()
      assertEqual(
        listed.map(({ name, topics, lag, lastId }) => [name, topics, lag, lastId]),
        [
          ['a', '*', 1, firstId],
          ['b', { prefix: 'order-' }, 3, firstId],
          ['c', ['mails', 'order-1'], 2, firstId],
          ['d', 'order-1', 1, firstId],
        ],
      )
      assertEqual(await log.cursors(), [])
      await assertSound(log)
      for (const { topics, name } of listed) await log.reportProjection(topics, name, null)
      assertEqual(await log.projections(), [])
    })

    test('keep their last error after they have recovered', async ({ log }) => {
      const failure = await failAt(log, 'people')
      await log.reportProjection('people', 'list', { ...ok, lastId: failure.error!.event!.id })
      await log.reportProjection('people', 'list', { version: 1, state: 'ok' })
      const [listed] = await log.projections()
      const { at, ...error } = listed!.lastError!
      assertEqual([listed!.state, listed!.lag, listed!.lagMs, error], ['ok', 0, 0, failure.error])
      assertEqual(at instanceof Date, true)
    })

    test('lose the message of an error by a redaction or a deletion in their topics', async ({
      log,
    }) => {
      const failure = await failAt(log, 'people')
      await failAt(log, 'diary')
      await failAt(log, 'other')
      await log.redact('people', erasure)
      await log.deleteTopic('diary')
      assertEqual(await quoting(log), ['other'])
      // The projection has read the event before the redaction.
      await log.reportProjection('people', 'list', failure)
      assertEqual(await quoting(log), ['other'])
    })

    test(
      'of a lower version report only after a minute',
      { needs: ['clock'] },
      async ({ log, clock }) => {
        await log.append('people', 'one')
        await log.reportProjection('people', 'list', { ...ok, version: 2 })
        const seen: number[][] = []
        for (const ms of [59_000, 1000]) {
          clock.advance(ms)
          await log.reportProjection('people', 'list', ok)
          seen.push(...(await log.projections()).map(({ version, lagMs }) => [version, lagMs]))
        }
        assertEqual(seen, [
          [2, 59_000],
          [1, 60_000],
        ])
      },
    )

    test('run until their last instance stops', async ({ log }) => {
      assertEqual(await runsAfter(log, { id: 'a', isRunning: true }), true)
      assertEqual(await runsAfter(log, heartbeat('b', true)), true)
      assertEqual(await runsAfter(log, { id: 'a', isRunning: false }), true)
      assertEqual(await runsAfter(log, heartbeat('b', false)), false)
    })

    test('do not count as stopped after a report without an instance', async ({ log }) => {
      assertEqual(await runsAfter(log, undefined), undefined)
      assertEqual(await runsAfter(log, { id: 'a', isRunning: true }), true)
      assertEqual(await runsAfter(log, heartbeat('a', false)), undefined)
      await log.reportProjection('people', 'list', null)
      assertEqual(await runsAfter(log, { id: 'a', isRunning: false }), false)
    })

    test(
      'stop 35 seconds after their last heartbeat',
      { needs: ['clock'] },
      async ({ log, clock }) => {
        await runsAfter(log, { id: 'a', isRunning: true })
        const before = await log.projections()
        clock.advance(10_000)
        await runsAfter(log, heartbeat('a', true))
        clock.advance(34_000)
        assertEqual(await log.projections(), before)
        clock.advance(1001)
        assertEqual((await log.projections())[0]!.isRunning, false)
      },
    )

    test('are in a backup', { needs: ['transfer'] }, async (subject) => {
      await failAt(subject.log, 'people')
      const chunks: Uint8Array[] = []
      await subject.log.exportTo((chunk) => void chunks.push(chunk.slice()))
      const { log } = await subject.another()
      await log.importFrom(
        (async function* () {
          yield* chunks
        })(),
      )
      assertEqual(await quoting(log), ['people'])
    })

    test('cannot report with wrong arguments', async ({ log }) => {
      const error = { message: '', attempts: 1, event: { topic: 'other', id: 1n, sequence: 1 } }
      const reports = [undefined, { ...ok, state: 'fine' }, { ...ok, lastId: 1 }, { ...ok, error }]
      for (const report of reports) {
        await assertRejectsWithArgumentError(() =>
          log.reportProjection('a', 'list', report as never),
        )
      }
      await assertRejectsWithArgumentError(() => log.reportProjection('a', '', ok))
    })
  })
}

type Instance = ProjectionReport['instance']

function heartbeat(id: string, isRunning: boolean): Instance {
  return { id, isRunning, isHeartbeat: true }
}

async function runsAfter(log: EventLogApi, instance: Instance): Promise<boolean | undefined> {
  await log.reportProjection('people', 'list', { ...ok, instance })
  return (await log.projections())[0]!.isRunning
}

/** Appends an event, and reports an error that quotes it. */
async function failAt(log: EventLogApi, topic: string): Promise<ProjectionReport> {
  const { lastId: id } = await log.append(topic, { tags, payload: 'Gretchen' })
  const error = {
    attempts: 2,
    message: 'Gretchen has no address',
    event: { topic, id, sequence: 1 },
  }
  const report = { ...ok, state: 'retrying', error } as const
  await log.reportProjection(topic, 'list', report)
  return report
}

/** The topics of the projections whose last error quotes the event. */
async function quoting(log: EventLogApi): Promise<unknown[]> {
  const listed = await log.projections()
  return listed
    .filter((one) => one.lastError?.message?.includes('Gretchen'))
    .map((one) => one.topics)
}
