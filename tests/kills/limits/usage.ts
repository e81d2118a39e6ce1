/** Computes from the reports how much of the limits the live workers have used. */
import { type Report, calls, renders } from './reports.js'

export interface Period {
  readonly fromMs: number
  readonly toMs: number
}

export class Usage {
  /** How many renders ran between each report and the next one. */
  readonly #steps: (Period & { running: number })[] = []
  readonly #callsMs: number[]

  constructor(reports: readonly Report[]) {
    const byProcess = new Map<number, number>()
    const killed = new Set<number>()
    for (const [index, { type, pid, atMs }] of reports.entries()) {
      if (type === 'kill') killed.add(pid)
      const change = Number(type === 'render') - Number(type === 'rendered')
      if (killed.has(pid)) byProcess.delete(pid)
      else byProcess.set(pid, (byProcess.get(pid) ?? 0) + change)
      const toMs = reports[index + 1]?.atMs ?? atMs
      this.#steps.push({ fromMs: atMs, toMs, running: sum([...byProcess.values()]) })
    }
    this.#callsMs = reports
      .filter(({ type }) => type === 'call')
      .map(({ atMs }) => atMs)
      .sort((a, b) => a - b)
  }

  get mostRenders(): number {
    return this.#steps.reduce((most, { running }) => Math.max(most, running), 0)
  }

  /** The shortest time in which handlers have made one call more than the rate's `count`. */
  get shortestWindowMs(): number {
    return this.#callsMs
      .slice(calls.count)
      .reduce((least, atMs, index) => Math.min(least, atMs - this.#callsMs[index]!), Infinity)
  }

  /** Counts the calls that came sooner after the start of the run than the rate allows. A late handler adds none. */
  earlyCalls(startMs: number): number {
    return this.#callsMs.filter(
      (atMs, index) => atMs < startMs + Math.floor(index / calls.count) * calls.perMs,
    ).length
  }

  /** The used percentages of both limits. */
  within(periods: readonly Period[]): { concurrency: number; rate: number } {
    const totalMs = sum(periods.map(({ fromMs, toMs }) => toMs - fromMs))
    const busyMs = sum(
      periods.flatMap((period) =>
        this.#steps.map((step) => step.running * overlapMs(period, step)),
      ),
    )
    // A call uses its part of the rate for one window.
    const windows = this.#callsMs.map((fromMs) => ({ fromMs, toMs: fromMs + calls.perMs }))
    const calledMs = sum(
      periods.flatMap((period) => windows.map((window) => overlapMs(period, window))),
    )
    return {
      concurrency: (100 * busyMs) / (totalMs * renders.concurrency),
      rate: (100 * calledMs) / (totalMs * calls.count),
    }
  }
}

function overlapMs(one: Period, other: Period): number {
  return Math.max(Math.min(one.toMs, other.toMs) - Math.max(one.fromMs, other.fromMs), 0)
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0)
}
