/**
 * Keeps two threads of a process from locking the same directory if the native addon for file locks is missing. They
 * share no memory, but they share their descriptors, which Linux lists. A thread has the lock while it has the lock
 * file open for appending. It opens the file first and then looks for other descriptors, so of two threads at least one
 * sees the other.
 *
 * Bun does not close the descriptors of a thread that ends. So the holder also opens a file of /proc whose path names
 * both its thread and its descriptor. That file is called a tie. If its path is gone, the descriptor no longer counts.
 */
import {
  closeSync,
  constants,
  existsSync,
  openSync,
  readFileSync,
  readdirSync,
  readlinkSync,
} from 'node:fs'
import { basename } from 'node:path'
import { identityAt } from './file-identity.js'

const descriptors = '/proc/self/fd'

/** Threads that have seen each other pause for a random part of this time, so that one of them comes first. */
const pauseMsMax = 5

/** Threads agree within a few attempts. The limit keeps an unknown runtime from blocking its thread forever. */
const attemptsMax = 100

/** Returns the descriptor from `open`, or undefined if another thread has the lock file at this path. */
export function openAlone(path: string, open: () => number, appends: boolean): number | undefined {
  for (let attempt = 0; attempt < attemptsMax && countHolders(path) === 0; attempt++) {
    const file = open()
    // Deno 2.7 returns other numbers than Linux lists, so only the count tells whether a holder is somebody else.
    if (countHolders(path) <= (appends ? 1 : 0)) return file
    closeSync(file)
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, Math.random() * pauseMsMax)
  }
  return undefined
}

/** Makes the lock on this descriptor end with this thread. Close the result before the descriptor. */
export function tieToThread(file: number): number | undefined {
  return unlessFailed(() => openSync(`/proc/thread-self/fdinfo/${file}`, 'r'))
}

function countHolders(path: string): number {
  const identity = identityAt(path)
  if (identity === undefined || process.platform !== 'linux') return 0
  const holders: number[] = []
  const orphans = new Set<number>()
  for (const file of unlessFailed(() => readdirSync(descriptors).map(Number)) ?? []) {
    const target = unlessFailed(() => readlinkSync(`${descriptors}/${file}`)) ?? ''
    const tie = /^(\/proc\/\d+\/task\/\d+)\/fdinfo\/(\d+)/.exec(target)
    if (tie !== null && !existsSync(tie[1]!)) orphans.add(Number(tie[2]))
    // The name comes first, because a look at an unrelated file could wait for its network.
    if (basename(target) === basename(path) && appendsTo(file, identity)) holders.push(file)
  }
  return holders.filter((file) => !orphans.has(file)).length
}

function appendsTo(file: number, identity: string): boolean {
  if (identityAt(`${descriptors}/${file}`) !== identity) return false
  const facts = unlessFailed(() => readFileSync(`/proc/self/fdinfo/${file}`, 'utf8')) ?? ''
  const [, flags = '0'] = /^flags:\s*(\d+)/m.exec(facts) ?? []
  return (Number.parseInt(flags, 8) & constants.O_APPEND) !== 0
}

/** A descriptor may be closed at any moment. The system may also lack /proc, or keep this process out of it. */
function unlessFailed<Result>(look: () => Result): Result | undefined {
  try {
    return look()
  } catch {
    return undefined
  }
}
