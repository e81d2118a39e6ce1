import { ArgumentError, GoetheError, isGoetheError } from '@goethe/core'
import { checkOptions, checkSignal, describeValue } from '@goethe/core/internal/arguments'
import { abortedError } from '@goethe/core/internal/basics'
import type { RepairReport } from '@goethe/core/repair'
import { copyStore } from './copy-store.js'
import { NewDirectory } from './new-directory.js'
import { Original } from './original.js'
import type { MemberRepair } from './member-repair.js'

/** Options of `repairLog`. */
export interface RepairOptions {
  /** The directory for the new log. It must be empty or new. */
  to: string
  /** Called from time to time with the number of entries that were read or written so far. */
  onProgress?: ((progress: { entries: number }) => void) | undefined
  /** Ends the repair, which then removes what it has written. */
  signal?: AbortSignal | undefined
}

/**
 * Copies all that is intact in a damaged log to a new one, and reports what is lost. Only reads `directory`.
 * That of a cluster member needs `member`, which `@goethe/cluster/repair` passes. Rejects with:
 *
 * - GOETHE_LOCKED if the log is open.
 * - GOETHE_INVALID_STORE if `directory` has no log, if `to` is not empty, if one of them is replaced meanwhile, or
 *   if the system refuses to read or write a file.
 * - GOETHE_FORMAT if the log needs a newer version.
 */
export async function repairLog(
  directory: string,
  options: RepairOptions,
  member?: MemberRepair,
): Promise<RepairReport> {
  checkOptions(options, ['to', 'onProgress', 'signal'])
  checkPath('The damaged log', directory)
  checkPath("'to'", options?.to)
  checkSignal(options.signal)
  try {
    const original = await Original.open(directory)
    try {
      if (original.isOfMember && member === undefined) {
        const message = `${directory} belongs to a cluster member: use repairLog of the package goethe`
        throw new GoetheError('GOETHE_INVALID_STORE', message)
      }
      const to = await NewDirectory.create(options.to, original.root)
      try {
        await repair(original, to, original.isOfMember ? member : undefined, options)
      } catch (error) {
        throw to.explain(error)
      } finally {
        to.close()
      }
    } finally {
      await original.close()
    }
    return original.report
  } catch (cause) {
    if (isGoetheError(cause)) throw cause
    const message = `The log in ${directory} was not repaired: ${(cause as Error).message}`
    throw new GoetheError('GOETHE_INVALID_STORE', message, { cause })
  }
}

async function repair(
  original: Original,
  to: NewDirectory,
  member: MemberRepair | undefined,
  { onProgress, signal }: RepairOptions,
): Promise<void> {
  let entries = 0
  const check = (): void => {
    original.check()
    to.check()
  }
  try {
    await copyStore(original, to, member, (count) => {
      if (signal?.aborted) throw abortedError(signal)
      entries += count
      onProgress?.({ entries })
    })
    check()
  } catch (error) {
    try {
      // A replaced directory explains the failure better than a missing file.
      check()
    } finally {
      await to.discard().catch(() => undefined)
    }
    throw error
  }
  await to.finish()
  original.report.lost.sort((one, other) => {
    if (one.topic === other.topic) return one.firstSequence - other.firstSequence
    return one.topic < other.topic ? -1 : 1
  })
}

function checkPath(name: string, path: unknown): void {
  if (typeof path === 'string' && path !== '') return
  throw new ArgumentError(`${name} must be the path of a directory; got ${describeValue(path)}`)
}
