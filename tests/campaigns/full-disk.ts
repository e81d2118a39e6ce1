/** One round: another program fills a real disk at a random moment. Nothing acknowledged may be lost. */
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { appendFileSync, mkdirSync, statfsSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as delay, setImmediate as nextTurn } from 'node:timers/promises'
import { isGoetheError } from '@goethe/core'
import { copyRunning } from '../../packages/core/tests-support/copy-running.js'
import { problemsOf } from '../../packages/core/tests-support/problems.js'
import { Random } from '../../packages/core/tests-support/random.js'
import { copyOf, questions } from './expected.js'
import { remove } from './files.js'
import type { Samples } from './samples.js'
import { Workload } from './workload.js'

const moments = ['append', 'checkpoint', 'merge', 'pack', 'trim', 'erase', 'open'] as const
/** About how long the slow ones take. */
const waitMsMax: Record<string, number> = { merge: 150, pack: 40 }
const diskBytes = 4 * 1024 * 1024
const zeros = new Uint8Array(diskBytes)

/** Needs root on Linux. */
export function mountDisk(folder: string, bytes = diskBytes): Disposable {
  const disk = join(folder, 'disk')
  mkdirSync(disk)
  execFileSync('mount', ['-t', 'tmpfs', '-o', `size=${bytes}`, 'tmpfs', disk])
  return { [Symbol.dispose]: () => void execFileSync('umount', ['-l', disk]) }
}

/** Resolves with the row and the column of the tally. */
export async function fullDiskRound(
  seed: number,
  folder: string,
  samples: Samples,
): Promise<[string, string]> {
  const random = new Random(seed)
  const moment = moments[seed % moments.length]!
  const isPacked = moment === 'pack' || (moment !== 'merge' && random.chance(0.3))
  const usual = moment === 'merge' ? 'unmerged' : 'mixed'
  const sample = await samples.for(seed, isPacked ? 'packed' : usual)
  const disk = join(folder, 'disk')
  const [data, filler, killed] = [join(disk, 'log'), join(disk, 'filler'), join(folder, 'killed')]
  remove(filler)
  copyRunning(random.pick([sample.closed, sample.killed]), data)
  const work = new Workload(data, random, { expected: copyOf(sample.expected), isPacked })
  try {
    if (moment !== 'open') {
      await work.open()
      for (let count = random.int(0, 6); count > 0; count--) await work.append()
    }
    const freeBytes = random.pick([0, 0, 1, 2, 4, 8, 16, 32]) * 4096
    const waitMs = random.int(0, waitMsMax[moment] ?? 6) * random.int(0, 1)
    const filled = (waitMs > 0 ? delay(waitMs) : nextTurn()).then(() =>
      fill(disk, filler, freeBytes),
    )
    let outcome = 'the call failed'
    try {
      await work[moment]()
      await filled
      outcome = 'a later call failed'
      await work.mix(12)
      outcome = 'no call failed'
    } catch (error) {
      checkIsOfDisk(error)
    }
    await filled
    const isKilled = random.chance(0.5)
    if (isKilled) copyRunning(data, killed)
    await work.close().catch(checkIsOfDisk)
    if (isKilled) {
      remove(filler)
      copyRunning(killed, data)
      fill(disk, filler, freeBytes)
    }
    // A supervisor starts the program again while the disk is still full.
    for (let count = random.int(0, 2); count > 0; count--) {
      await work
        .open()
        .then(() => work.close())
        .catch(checkIsOfDisk)
    }
    remove(filler)
    await work.open()
    for (const ask of questions(work.log, work.expected)) await ask()
    assert.deepEqual(await problemsOf(work.log), [])
    await work.log.append('later', 'Faust')
    await work.log.waitForErasure()
    return [moment, outcome]
  } finally {
    await work.close()
  }
}

function fill(disk: string, filler: string, freeBytes: number): void {
  const { bavail, bsize } = statfsSync(disk)
  try {
    appendFileSync(filler, zeros.subarray(0, Math.max(bavail * bsize - freeBytes, 0)))
  } catch (error) {
    checkIsOfDisk(error)
  }
}

/** A full disk must be named, and must not count as damage. */
function checkIsOfDisk(error: unknown): void {
  for (
    let one = error;
    one instanceof Error && !isGoetheError(one, 'GOETHE_CORRUPT');
    one = one.cause
  ) {
    if (/no space left/i.test(one.message)) return
  }
  throw error
}
