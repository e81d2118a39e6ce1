/**
 * Reads the size and the free space of a disk. Systems count blocks in units of `frsize`, which
 * Node.js reports only since version 24. `bsize`, the preferred size for reads, is up to 256 times
 * as large in some containers. The program `df` knows the right unit, so the server asks it once
 * for each disk.
 */
import { execFile } from 'node:child_process'
import { stat, statfs } from 'node:fs/promises'
import { promisify } from 'node:util'

/** Returns the free and the total bytes of the disk that contains a directory. */
export type DiskSpace = (directory: string) => Promise<{ freeBytes: number; totalBytes: number }>

export interface DiskFigures {
  readonly bsize: number
  readonly frsize?: number
  readonly blocks: number
  /** Free blocks that this user may use. */
  readonly bavail: number
}

/** Sources of the figures; tests replace them. */
interface DiskSources {
  statfs(directory: string): Promise<DiskFigures>
  /** Returns the number of the disk that contains a directory. */
  disk(directory: string): Promise<number>
  /** Returns the output of `df -kP` for a directory. */
  df(directory: string): Promise<string>
}

const systemSources: DiskSources = {
  statfs,
  disk: async (directory) => (await stat(directory)).dev,
  async df(directory) {
    // Elsewhere `bsize` is that unit.
    if (process.platform !== 'linux') throw new Error('There is no need for df')
    const options = { timeout: 5000, env: { ...process.env, LC_ALL: 'C' } }
    return (await promisify(execFile)('df', ['-kP', '--', directory], options)).stdout
  },
}

/**
 * Returns a function that reads the disk space from these sources. It determines the unit of each
 * disk once.
 */
export function diskSpaceFrom(sources: DiskSources): DiskSpace {
  const units = new Map<number, Promise<number>>()
  return async (directory) => {
    const [figures, disk] = await Promise.all([sources.statfs(directory), sources.disk(directory)])
    let unit = units.get(disk)
    if (unit === undefined) {
      unit = unitOf(figures, () => sources.df(directory))
      units.set(disk, unit)
    }
    const unitBytes = await unit
    return { freeBytes: figures.bavail * unitBytes, totalBytes: figures.blocks * unitBytes }
  }
}

/** Reads the disk space from the operating system. */
export const diskSpace: DiskSpace = diskSpaceFrom(systemSources)

async function unitOf(
  { frsize, bsize, blocks }: DiskFigures,
  df: () => Promise<string>,
): Promise<number> {
  if (frsize !== undefined && frsize > 0) return frsize
  // Minimal containers do not have `df`. On most disks both sizes are equal.
  const kibibytes = kibibytesIn(await df().catch(() => ''))
  if (kibibytes === undefined || blocks === 0) return bsize
  // It is a power of two; df rounds to whole kibibytes.
  return 2 ** Math.round(Math.log2((kibibytes * 1024) / blocks))
}

/**
 * Reads the size of the disk from a line of `df`: name, size, used, free, percentage, mount point.
 */
function kibibytesIn(output: string): number | undefined {
  const [, size] = / (\d+) +\d+ +-?\d+ +(?:\d+%|-) +\//.exec(output) ?? []
  return Number(size) > 0 ? Number(size) : undefined
}
