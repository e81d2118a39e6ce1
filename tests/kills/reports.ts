/** What the processes tell their parent. All of them append to one file, so it has their order, and a kill loses nothing. */
import { writeSync } from 'node:fs'

export interface Typed {
  readonly type: string
}

/** The parent itself reports each kill, before it sends the signal. */
export type Reported<Message extends Typed> = (Message | { type: 'kill' }) & {
  readonly pid: number
  readonly atMs: number
}

/** A process inherits the file after its three standard streams. */
const inheritedFile = 3

export function writeReport(message: Typed, pid = process.pid, file = inheritedFile): void {
  writeSync(file, `${JSON.stringify({ pid, atMs: nowMs(), ...message })}\n`)
}

/** Reports once that this process has become the owner of its shared directory. */
export function reportOwnership(log: { readonly isOwner: boolean }): void {
  const timer = setInterval(() => {
    if (!log.isOwner) return
    writeReport({ type: 'owner' })
    clearInterval(timer)
  }, 50)
}

export function ofType<Report extends Typed, Type extends Report['type']>(
  reports: readonly Report[],
  type: Type,
): (Report & { type: Type })[] {
  return reports.filter((one): one is Report & { type: Type } => one.type === type)
}

/** This clock is the same for all processes of a machine. */
export function nowMs(): number {
  return Number(process.hrtime.bigint()) / 1e6
}
