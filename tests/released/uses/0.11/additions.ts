import type { IncomingMessage } from 'node:http'
import { type Client, connect } from '@goethe/client'
import type { Delivery, EventLog, EventLogApi, LogEvent, RuntimeAbortSignal } from '@goethe/core'
import { type LiveLog, type LiveOptions, type LiveRequest, liveResponse } from '@goethe/extensions/event-stream'
import { type Config, type LogServer, serve } from '@goethe/server'
import { openLogOptionNames } from '@goethe/store'
import { type RunCounts, type UndoCause, workflowRuns } from '@goethe/workflows'

export function overSlowLink(): Client {
  return connect('goethe://127.0.0.1:1337', { pingTimeoutMs: 60_000, streamCalls: true })
}

export function serveLegacy(log: EventLog, config: Config): Promise<LogServer> {
  return serve(log, { legacy: true, legacySharing: config.legacySharing })
}

export function download({ signal }: Delivery, url: string): Promise<Response> {
  const own: RuntimeAbortSignal = signal
  return fetch(url, { signal: own })
}

export const isOption = (name: string): boolean => openLogOptionNames.includes(name)

export function live(log: EventLogApi, request: Request, message: IncomingMessage): Promise<Response>[] {
  const options: LiveOptions = { from: 'end', match: { types: ['Paid'] }, signal: request.signal, heartbeatMs: 1000 }
  return [liveResponse(log, 'orders', request), liveResponse(log, ['orders', 'refunds'], message, options)]
}

// A program's own tests build these values.
const request: LiveRequest = { headers: { 'last-event-id': '17' } }
const double: LiveLog = {
  seek: async (_topics, position: 'end') => (position.length > 0 ? { id: 17n } : undefined),
  read: () => ({ async *batches(): AsyncGenerator<LogEvent[]> {} }),
}
export const fromDouble = (): Promise<Response> => liveResponse(double, '*', request, { from: 'start' })

export function counting(log: LiveLog, onRead: () => void): LiveLog {
  return {
    seek: (topics, position) => log.seek(topics, position),
    read: (topics, options) => (onRead(), log.read(topics, options)),
  }
}

const isFault: Record<UndoCause['reason'], boolean> = { failed: true, cancelled: false, returned: false }
export const cause: UndoCause = { reason: 'cancelled' }

export async function owing(log: EventLogApi, id: string): Promise<unknown[]> {
  const runs = workflowRuns(log)
  const counts: RunCounts = await runs.counts({ owing: true })
  const { undoCause } = await runs.describe(id)
  return [counts.failed, runs.list({ owing: true }), undoCause && isFault[undoCause.reason], undoCause?.error?.message.trim()]
}
