/** The limits of a run, and what its processes report. */
import { type Reported, writeReport } from '../reports.js'

export const renders = { name: 'renders', concurrency: 8 }
export const calls = { name: 'calls', count: 40, perMs: 2000 }

/** `run` takes no shorter timeout. */
export const ackTimeoutMs = 15_000

export interface Message {
  /** A render ends when its handler returns or its signal aborts. */
  readonly type: 'render' | 'rendered' | 'call' | 'owner'
}

export type Report = Reported<Message>

export function report(type: Message['type']): void {
  writeReport({ type })
}
