/** Who gets a job of which a redaction has left nothing. */
import type { EventLogApi } from '../src/contract/api/api.js'
import type { ConsumerApi } from '../src/contract/api/consumer-api.js'
import { runBatches } from '../src/contract/batches/run-batches.js'
import { assertEqual } from './assert.js'
import type { Suite } from './suite.js'
import { iterate, sequences, takeFrom } from './support.js'

const ways: Record<string, (worker: ConsumerApi, got: number[]) => Promise<void>> = {
  run: (worker, got) => worker.run(({ sequence }) => void got.push(sequence)),
  runBatches: (worker, got) => runBatches(worker, (events) => void got.push(...sequences(events))),
}

export function erasedJobTests({ group, test }: Suite): void {
  group('an erased job', () => {
    for (const [name, start] of Object.entries(ways)) {
      test(`is finished by ${name} without its handler, unless it has kept a tag`, async ({
        log,
      }) => {
        await appendJobs(log)
        const got: number[] = []
        const worker = log.consumer('mails', 'mailer')
        const running = start(worker, got)
        await worker.idle()
        await worker.close()
        await running
        assertEqual([got, await log.cursor('mails', 'mailer').lag()], [[2, 3], 0])
      })
    }

    test("comes to the program's own loop", async ({ log }) => {
      await appendJobs(log)
      const worker = log.consumer('mails', 'relay')
      const deliveries = await takeFrom(iterate(worker), 3)
      assertEqual(sequences(deliveries.map(({ event }) => event)), [1, 2, 3])
      await worker.close()
    })
  })
}

/** The first job is erased, the second keeps a tag, and the third is whole. */
async function appendJobs(log: EventLogApi): Promise<void> {
  await log.append('mails', [{ tags: ['job:1'] }, { tags: ['job:2'] }, 'whole'])
  await log.redact('mails', { match: { tags: ['job:1'] }, reason: 'asked', keepTags: [] })
  await log.redact('mails', { match: { tags: ['job:2'] }, reason: 'asked', keepTags: ['job'] })
}
