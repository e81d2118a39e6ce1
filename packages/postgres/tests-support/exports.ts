/** Moves a log to another one, and collects what a log answers. */
import type { EventLogApi, ExportOptions, TransferResult } from '@goethe/core/internal/api'

export async function exportOf(log: EventLogApi, options?: ExportOptions): Promise<Uint8Array[]> {
  const chunks: Uint8Array[] = []
  await log.exportTo((chunk) => chunks.push(chunk), options)
  return chunks
}

export async function* sourceOf(chunks: readonly Uint8Array[]): AsyncGenerator<Uint8Array> {
  yield* chunks
}

export async function move(
  from: EventLogApi,
  to: EventLogApi,
  options?: ExportOptions,
): Promise<TransferResult> {
  return await to.importFrom(sourceOf(await exportOf(from, options)))
}

export async function problemsOf(log: EventLogApi): Promise<string[]> {
  const problems: string[] = []
  for await (const step of log.verify()) if (step.type === 'problem') problems.push(step.message)
  return problems
}

/** Everything that a log tells without a change, as far as both engines count it alike. */
export async function answersOf(log: EventLogApi): Promise<object> {
  const topics = await log.topics()
  const cursors = await log.cursors()
  const consumers = cursors.map(async ({ topic, consumer }) => {
    const { delayed, handled } = await log.describeConsumer(topic, consumer)
    // No export has the errors of retries, and PostgreSQL delays a retry by a century at most.
    const retries = delayed.map(({ nextAttemptAt: at, ...rest }) => {
      return { ...rest, at: at.getFullYear() < 2120 ? at : 'never', error: undefined }
    })
    return { retries, handled }
  })
  const events = await log.read('*').toArray()
  return {
    events: events.map(({ id, sequence, topic, payload, type, attributes }) => {
      const bytes = Buffer.from(payload).toString('base64')
      return [
        id,
        sequence,
        topic,
        bytes,
        type,
        attributes?.storedTags ?? [],
        attributes?.metadataJson,
      ]
    }),
    // A directory also counts the bytes of trimmed events while their block exists.
    topics: (await Promise.all(topics.map((topic) => log.describe(topic)))).map((topic) => {
      return topic.first?.sequence === 1 ? topic : { ...topic, bytes: undefined }
    }),
    trimmed: await log.topics({ trimmedAfter: 0n }),
    deleted: await log.topics({ deletedAfter: 0n }),
    // Over several topics, the engines differ in how they count the events that a query has passed over.
    cursors: cursors.map(({ id, acknowledgedAhead, ...rest }) =>
      rest.topic.startsWith('*') && rest.inFlight ? rest : { id, acknowledgedAhead, ...rest },
    ),
    consumers: await Promise.all(consumers),
    waiting: JSON.stringify(await log.scheduled('*')),
    projections: await log.projections(),
    problems: await problemsOf(log),
  }
}
