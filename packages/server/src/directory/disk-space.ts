/** Reads the size and the free space of a disk. */
import { statfs } from 'node:fs/promises'

/** Returns the free and the total bytes of the disk that contains a directory. */
export type DiskSpace = (directory: string) => Promise<{ freeBytes: number; totalBytes: number }>

/**
 * Systems count blocks in units of `frsize`. `bsize`, the preferred size for reads, is up to 256 times as large in
 * some containers, but Node.js 26.0 reports nothing else.
 */
export const diskSpace: DiskSpace = async (directory) => {
  const { bavail, blocks, bsize, frsize } = await statfs(directory)
  const unitBytes = frsize || bsize
  return { freeBytes: bavail * unitBytes, totalBytes: blocks * unitBytes }
}
