/**
 * Keeps the threads of a process apart without the addon. They share no memory, but they share their descriptors, which
 * Linux lists. A thread has the lock while it has the lock file open for appending. It opens the file first and then
 * looks for other descriptors, so of two threads at least one sees the other.
 */
import { closeSync, constants, readFileSync, readdirSync, readlinkSync } from 'node:fs'
import { basename } from 'node:path'
import { identityAt } from './file-identity.js'

const descriptors = '/proc/self/fd'

/** Threads that have seen each other pause for a random part of this time, so that one of them comes first. */
const pauseMsMax = 5

/** Returns the descriptor from `open`, or undefined if another thread has the lock file at this path. */
export function openAlone(path: string, open: () => number): number | undefined {
  while (!isOpenElsewhere(path)) {
    const file = open()
    if (!isOpenElsewhere(path, file)) return file
    closeSync(file)
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, Math.random() * pauseMsMax)
  }
  return undefined
}

function isOpenElsewhere(path: string, ownFile?: number): boolean {
  const identity = identityAt(path)
  if (identity === undefined) return false
  const name = basename(path)
  return openFiles().some((file) => file !== ownFile && appendsTo(file, name, identity))
}

function openFiles(): number[] {
  try {
    return process.platform === 'linux' ? readdirSync(descriptors).map(Number) : []
  } catch {
    // This system has no /proc, or this process may not use it.
    return []
  }
}

function appendsTo(file: number, name: string, identity: string): boolean {
  const link = `${descriptors}/${file}`
  try {
    // The name comes first, because a look at an unrelated file could wait for its network.
    if (basename(readlinkSync(link)) !== name || identityAt(link) !== identity) return false
    const flags = /^flags:\s*(\d+)/m.exec(readFileSync(`/proc/self/fdinfo/${file}`, 'utf8'))
    return (Number.parseInt(flags?.[1] ?? '0', 8) & constants.O_APPEND) !== 0
  } catch {
    // The file was closed meanwhile.
    return false
  }
}
