/** Everything that can wait or be dropped while it reads, for the table of the disk's space. */
import type { EventLog, LogEvent } from '@goethe/core'
import { Projection, levelStore } from '@goethe/projections'
import { MemoryLevel } from 'memory-level'
import { connect } from '../src/index.js'
import { connect as connectOverHttp } from '../src/web/index.js'

/** Each topic of the readers has this many events. */
export const eventCount = 64

interface Scene {
  readonly log: EventLog
  readonly grpc: string
  readonly http: string
}

/** The first call waits until the test lets the reader go on. */
type See = (sequence: number) => Promise<void>

export type WaitingReader = (scene: Scene, see: See) => Promise<void>

const live = { follow: true, limit: eventCount }

/** The topic `films` is larger than the buffers of a connection. */
export const waitingReaders = {
  'a loop': ({ log }, see) => loop(log.read('mails'), see),
  'a live loop': ({ log }, see) => loop(log.read('mails', live), see),
  'a loop in reverse': ({ log }, see) =>
    loop(log.read('mails', { reverse: true }), (sequence) => see(eventCount + 1 - sequence)),
  'a loop with an end': ({ log }, see) => loop(log.read('mails', { to: new Date('2100') }), see),
  'a query by type': ({ log }, see) => loop(log.read('mails', { match: { types: ['Mail'] } }), see),
  'a query by tag': ({ log }, see) => loop(log.read('*', { match: { tags: ['mail'] } }), see),
  'a loop over a list': ({ log }, see) => loop(log.read(['mails', 'letters']), see),
  'a loop over a prefix': ({ log }, see) => loop(log.read({ prefix: 'mail' }), see),
  'a loop over the log': async ({ log }, see) => {
    for await (const { topic, sequence } of log.read('*', { skipTrimmed: true }))
      if (topic === 'mails') await see(sequence)
  },
  'a cursor': ({ log }, see) => loop(log.cursor('mails', 'archive').read(), see),
  'a dropped iterator': async ({ log }, see) => {
    await log.read('mails').batches().next()
    for (const { sequence } of await log.read('mails').toArray()) await see(sequence)
  },
  'a consumer': async ({ log }, see) => {
    for await (const delivery of log.consumer('mails', 'mailer', {
      ackTimeoutMs: 86_400_000,
      hold: false,
    })) {
      await see(delivery.event.sequence)
      await delivery.ack()
      if (delivery.event.sequence === eventCount) break
    }
  },
  'a projection': async ({ log }, see) => {
    const projection = new Projection(log, 'mails', {
      store: levelStore(new MemoryLevel(), 'sent'),
      apply: (events) => loop(events, see),
    })
    await projection.catchUp()
    await projection.close()
  },
  'a client over gRPC': async ({ grpc }, see) => {
    await using client = connect(grpc)
    await loop(client.read('films', live), see)
  },
  'a client over HTTP': async ({ http }, see) => {
    await using client = connectOverHttp(http)
    await loop(client.read('films', live), see)
  },
} satisfies Record<string, WaitingReader>

async function loop(events: AsyncIterable<LogEvent> | Iterable<LogEvent>, see: See): Promise<void> {
  for await (const { sequence } of events) await see(sequence)
}
