/** Walks through the checks of verify.sql. */
import type { AbortSignalLike, VerifyOptions, VerifyStep } from '@goethe/core/internal/api'
import { checkOptions, checkSignal } from '@goethe/core/internal/arguments'
import { abortedError } from '@goethe/core/internal/basics'
import type { LogContext } from '../context.js'
import { callBytesMax, pageEventsMax } from '../limits.js'
import type { VerifiedPage, VerifyOperations, VerifyRequest } from '../operations/backup.js'

type Phase = Extract<VerifyStep, { type: 'progress' }>['phase']
type Keyspace = Extract<VerifyStep, { type: 'problem' }>['keyspace']

type Check = [operation: keyof VerifyOperations, phase: Phase, keyspace: Keyspace]

const checks: readonly Check[] = [
  ['verify_events', 'events', 'events'],
  ['verify_tags', 'index', 'labels'],
  ['verify_time_entries', 'index', 'times'],
  ['verify_time_totals', 'index', 'times'],
  ['verify_cursors', 'cursors', 'cursors'],
  ['verify_topics', 'records', 'topics'],
  ['verify_producers', 'records', 'producers'],
]

export function verifyLog(
  context: LogContext,
  options: VerifyOptions,
): AsyncIterableIterator<VerifyStep> {
  checkOptions(options, ['signal'])
  checkSignal(options.signal)
  return stepsOf(context, options.signal)
}

async function* stepsOf(
  { database, lifecycle }: LogContext,
  signal: AbortSignalLike | undefined,
): AsyncGenerator<VerifyStep, undefined> {
  lifecycle.assertOpen()
  await database.catchUp()
  let checked = 0
  for (const [operation, phase, keyspace] of checks) {
    for (let page: VerifiedPage | undefined; page?.count !== 0;) {
      lifecycle.assertOpen()
      if (signal?.aborted) throw abortedError(signal)
      const request: VerifyRequest = { after: page?.after, limit: pageEventsMax }
      page = await (operation === 'verify_events'
        ? database.ask(operation, { bytesMax: callBytesMax, ...request })
        : database.ask(operation, request))
      for (const [topic, text, message] of page.problems ?? []) {
        const key = Buffer.from(text).toString('hex')
        yield { type: 'problem', keyspace, topic: topic ?? undefined, key, message }
      }
      checked += page.count
      yield { type: 'progress', phase, checked }
    }
  }
  return undefined
}
