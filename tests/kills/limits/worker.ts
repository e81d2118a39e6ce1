/** A process that could use up both limits alone. Each job appends another one, so the work never ends. */
import { setTimeout as sleep } from 'node:timers/promises'
import { type Delivery, type EventLogApi, type LogEvent, isGoetheError } from '@goethe/core'
import { openPostgresLog } from '@goethe/postgres'
import { openSharedLog } from '@goethe/shared'
import { endWithParent } from '../processes.js'
import { reportOwnership } from '../reports.js'
import { ackTimeoutMs, calls, renders, report } from './reports.js'

export interface Job {
  /** A process takes the slot of the one that it replaces. */
  readonly slot: number
  readonly address: string
}

/** An ack fails if the log's owner is killed, and the event comes again. */
const lossCodes = [
  'GOETHE_DELIVERY_EXPIRED',
  'GOETHE_UNAVAILABLE',
  'GOETHE_OUTCOME_UNKNOWN',
] as const

export async function work({ slot, address }: Job): Promise<void> {
  endWithParent()
  const log = await open(address)
  const run = async (
    topic: string,
    options: object,
    handle: (delivery: Delivery) => unknown,
  ): Promise<void> => {
    await log.append(topic, Array<string>(2 * calls.count).fill('job'))
    const handler = async (_event: LogEvent, delivery: Delivery): Promise<void> => {
      void log.append(topic, 'job')
      await handle(delivery)
    }
    await log
      .consumer(topic, 'worker', { ackTimeoutMs, ...options })
      .run(handler, { concurrency: renders.concurrency, onError })
  }
  await Promise.all([
    // These consumers take turns, so each free place goes to another process.
    run(`renders-${slot}`, { limit: renders }, render),
    run('paid-calls', { limit: calls, priority: 1 }, () => report('call')),
    run('free-calls', { limit: calls }, () => report('call')),
  ])
}

async function open(address: string): Promise<EventLogApi> {
  if (/^postgres(ql)?:/.test(address)) return openPostgresLog(address, { deadlineMs: 300_000 })
  const log = await openSharedLog(address)
  reportOwnership(log)
  return log
}

async function render({ signal }: Delivery): Promise<void> {
  if (signal.aborted) return
  report('render')
  await sleep(100 + Math.random() * 300, undefined, { signal }).catch(() => undefined)
  report('rendered')
}

function onError(error: unknown): void {
  if (!lossCodes.some((code) => isGoetheError(error, code))) throw error
}
