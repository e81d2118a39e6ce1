import { type FileHandle, open, rm } from 'node:fs/promises'
import { dirname } from 'node:path'
import { Failure } from './output/failure.js'

/**
 * Writes a file that exists either completely or not at all. It has a temporary name until all of
 * it is on disk.
 */
export class NewFile {
  readonly #handle: FileHandle
  readonly #partial: string
  #done = false

  private constructor(handle: FileHandle, partial: string) {
    this.#handle = handle
    this.#partial = partial
  }

  static async create(path: string): Promise<NewFile> {
    const partial = `${path}.partial`
    try {
      return new NewFile(await open(partial, 'w'), partial)
    } catch (cause) {
      throw new Failure(`${partial} cannot be written: ${(cause as Error).message}`, { cause })
    }
  }

  async write(chunk: Uint8Array): Promise<void> {
    for (let written = 0; written < chunk.length;) {
      written += (await this.#handle.write(chunk, written)).bytesWritten
    }
  }

  /** Waits until the file is on disk, and then gives it its name. */
  async finish(path: string): Promise<void> {
    await this.#handle.sync()
    await this.#handle.close()
    const { replaceFile, syncDirectory } = await import('@goethe/server/store')
    await replaceFile(this.#partial, path)
    this.#done = true
    // A directory may allow new files, but no reading.
    await syncDirectory(dirname(path)).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== 'EACCES' && error.code !== 'EPERM') throw error
    })
  }

  /** Removes the temporary file, unless `finish` has renamed it. */
  async close(): Promise<void> {
    if (this.#done) return
    await this.#handle.close()
    await rm(this.#partial, { force: true })
  }
}
