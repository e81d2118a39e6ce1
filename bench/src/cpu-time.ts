/** The CPU time of a turn and of other processes. Only Linux tells that of other processes. */
import { readdirSync, readFileSync } from 'node:fs'
import { sum } from './statistics'

export interface CpuTime {
  ms: number
  /** The number of running processes that it includes. */
  processes: number
}

const clockTickMs = 10

let uncountedMs = 0

/** The time of this process with all its threads, and of the processes that it has started, such as servers. */
export function cpuOfTurn(): CpuTime {
  const children = uncounted(() => cpuOfChildren(process.pid, [String(process.pid)]))
  return { ms: ownMs() - uncountedMs + children.ms, processes: 1 + children.processes }
}

/** The time of a process with all its threads and descendants, also those that have ended. */
export function cpuOfProcess(pid: number): CpuTime {
  const threads = unlessEnded(() => readdirSync(`/proc/${pid}/task`), [])
  const nanoseconds = threads.map((thread) => numbersIn(`${pid}/task/${thread}/schedstat`)[0] ?? 0)
  const children = cpuOfChildren(pid, threads)
  return { ms: sum(nanoseconds) / 1e6 + children.ms, processes: 1 + children.processes }
}

/** Keeps the benchmark's own work out of `cpuOfTurn`. */
export function uncounted<Result>(work: () => Result): Result {
  const before = ownMs()
  const result = work()
  uncountedMs += ownMs() - before
  return result
}

function ownMs(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1000
}

function cpuOfChildren(pid: number, threads: readonly string[]): CpuTime {
  const running = threads
    .flatMap((thread) => numbersIn(`${pid}/task/${thread}/children`))
    .map(cpuOfProcess)
  // The fields cutime and cstime have the time of the children that have ended.
  const endedMs = clockTickMs * sum(numbersIn(`${pid}/stat`).slice(13, 15))
  return {
    ms: endedMs + sum(running.map(({ ms }) => ms)),
    processes: sum(running.map(({ processes }) => processes)),
  }
}

/** The fields of a file in /proc. In `stat`, they begin after the name of the program, which may have spaces. */
function numbersIn(path: string): number[] {
  const text = unlessEnded(() => readFileSync(`/proc/${path}`, 'latin1'), '')
  return (text.slice(text.lastIndexOf(')') + 1).match(/\S+/g) ?? []).map(Number)
}

function unlessEnded<Result>(read: () => Result, otherwise: Result): Result {
  try {
    return read()
  } catch {
    return otherwise
  }
}
