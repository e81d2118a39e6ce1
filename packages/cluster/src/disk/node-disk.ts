import { type FileHandle, mkdir, open, readdir, rm } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { privateDirectoryMode, replaceFile, syncDirectory, syncHandle } from '@goethe/store'
import type { Disk, DiskFile } from './disk.js'

/**
 * Opens a directory of this machine, and creates it if it does not exist. `currentPath` returns its path for each later
 * call, or throws.
 */
export async function nodeDisk(
  directory: string,
  currentPath = (): string => directory,
): Promise<Disk> {
  await mkdir(directory, { recursive: true, mode: privateDirectoryMode })
  await syncDirectory(dirname(directory))
  return {
    list: async () => readdir(currentPath()),
    open: async (name, create = false) =>
      new NodeFile(await open(join(currentPath(), name), create ? 'wx+' : 'r+')),
    rename: async (from, to) => replaceFile(join(currentPath(), from), join(currentPath(), to)),
    remove: async (name) => rm(join(currentPath(), name)),
    syncDirectory: async () => syncDirectory(currentPath()),
  }
}

class NodeFile implements DiskFile {
  readonly #handle: FileHandle

  constructor(handle: FileHandle) {
    this.#handle = handle
  }

  async size(): Promise<number> {
    return (await this.#handle.stat()).size
  }

  async read(position: number, length: number): Promise<Uint8Array> {
    const bytes = Buffer.allocUnsafeSlow(length)
    let read = 0
    while (read < length) {
      const { bytesRead } = await this.#handle.read(bytes, read, length - read, position + read)
      if (bytesRead === 0) break
      read += bytesRead
    }
    return bytes.subarray(0, read)
  }

  async write(position: number, parts: readonly Uint8Array[]): Promise<void> {
    const bytes = Buffer.concat(parts)
    // The system may write fewer bytes than requested, for example when the disk is nearly full.
    for (let at = 0; at < bytes.length;) {
      at += (await this.#handle.write(bytes, at, bytes.length - at, position + at)).bytesWritten
    }
  }

  sync(): Promise<void> {
    return syncHandle(this.#handle, 'datasync')
  }

  close(): Promise<void> {
    return this.#handle.close()
  }
}
