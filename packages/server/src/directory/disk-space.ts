/** Reads the size and the free space of a disk. */
import { statfs } from 'node:fs/promises'

/** Returns the free and the total bytes of the disk that contains a directory. */
export type DiskSpace = (directory: string) => Promise<{ freeBytes: number; totalBytes: number }>

/**
 * Systems count blocks in units of `frsize`. `bsize`, the preferred size for reads, is up to 256 times as large in
 * some containers.
 */
export const diskSpace: DiskSpace = async (directory) => {
  const { bavail, blocks, frsize } = await statfs(directory)
  return { freeBytes: bavail * frsize, totalBytes: blocks * frsize }
}
