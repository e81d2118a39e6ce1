/** The temporary file of a sort. It loses its name at once, so the system frees it even if the process is killed. */
import { randomUUID } from 'node:crypto'
import { type FileHandle, open, unlink } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { InputError } from '../input-error.js'

export class SortFile {
  sizeBytes = 0
  #handle: FileHandle | undefined

  /** The first call creates the file. */
  async append(bytes: Uint8Array): Promise<void> {
    try {
      if (this.#handle === undefined) {
        const path = join(tmpdir(), `goethe-sort-${randomUUID()}`)
        this.#handle = await open(path, 'ax+', 0o600)
        await unlink(path)
      }
      await this.#handle.appendFile(bytes)
      this.sizeBytes += bytes.length
    } catch (cause) {
      const variable = process.platform === 'win32' ? 'TEMP' : 'TMPDIR'
      throw new InputError(
        `--sort cannot write its temporary file in ${tmpdir()}: ${(cause as Error).message}`,
        { advice: `Set ${variable} to a directory with room for all events`, cause },
      )
    }
  }

  async read(position: number, length: number): Promise<Buffer> {
    const bytes = Buffer.allocUnsafe(length)
    for (let at = 0; at < length;) {
      const { bytesRead } = await this.#handle!.read(bytes, at, length - at, position + at)
      if (bytesRead === 0) throw new InputError('The temporary file of --sort has lost its end')
      at += bytesRead
    }
    return bytes
  }

  async close(): Promise<void> {
    await this.#handle?.close()
  }
}
