/** Tells from the CPU time of a turn's processes when its store has ended its background work. */
import { setTimeout } from 'node:timers/promises'
import { cpuOfTurn } from './cpu-time'

/** This is longer than the delays after which a log begins its compactions and checkpoints. */
const watchMs = 1500
const watchesMax = 40

/** The share of a core that an idle process uses. The profiler takes its samples in such a process too. */
const idleShare = process.execArgv.includes('--cpu-prof') ? 0.13 : 0.01

/** A worker that polls is never idle. It is at rest if it stays below this share for so many watches. */
const pollingShare = 0.1
const pollingWatches = 4

/** Resolves with the CPU time that the turn had used when its rest began, or with NaN if none begins within a minute. */
export async function untilRest(): Promise<number> {
  let calm: number[] = []
  for (let count = 0; count < watchesMax; count++) {
    const { beforeMs, share } = await watch()
    if (share < idleShare) return beforeMs
    calm = share < pollingShare ? [...calm, beforeMs] : []
    if (calm.length === pollingWatches) return calm[0]!
  }
  return NaN
}

/** Resolves when a store that does not poll has ended its background work, however long that takes. */
export async function backgroundWork(): Promise<void> {
  while ((await watch()).share >= idleShare);
}

async function watch(): Promise<{ beforeMs: number; share: number }> {
  const { ms, processes } = cpuOfTurn()
  await setTimeout(watchMs)
  return { beforeMs: ms, share: (cpuOfTurn().ms - ms) / watchMs / processes }
}
