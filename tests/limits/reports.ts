/** The limits of a run, and what its processes report. All of them append to one file, which gives their reports an order. */
import { writeSync } from 'node:fs'

export const renders = { name: 'renders', concurrency: 8 }
export const calls = { name: 'calls', count: 40, perMs: 2000 }

/** `run` takes no shorter timeout. */
export const ackTimeoutMs = 15_000

export interface Report {
  /** A render ends when its handler returns or its signal aborts. The parent reports a kill before it sends it. */
  readonly type: 'render' | 'rendered' | 'call' | 'owner' | 'kill'
  readonly pid: number
  readonly atMs: number
}

/** This clock is the same for all processes of a machine. */
export function nowMs(): number {
  return Number(process.hrtime.bigint()) / 1e6
}

export function report(type: Report['type'], pid: number = process.pid, file = 3): void {
  writeSync(file, `${JSON.stringify({ type, pid, atMs: nowMs() })}\n`)
}
