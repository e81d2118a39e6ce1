/**
 * Writes a file of --bad-rows-file from its start. A continued command usually writes what the file already has. If the
 * content differs, the user may have corrected it, so a copy keeps it.
 */
import {
  closeSync,
  constants,
  copyFileSync,
  existsSync,
  fstatSync,
  fsyncSync,
  ftruncateSync,
  openSync,
  readSync,
  writeFileSync,
} from 'node:fs'
import { Failure } from '../output/failure.js'
import { newFileMode } from '../output/file-modes.js'

/** Gets the path of a file, and that of the copy with its earlier content. */
export type OnCopy = (path: string, copy: string) => void

export class RewrittenFile {
  readonly path: string
  readonly #onCopy: OnCopy
  readonly #descriptor: number
  /** False for a pipe or a device. */
  readonly #isFile: boolean
  /** The descriptor that reads the earlier content. */
  #earlier: number | undefined
  #earlierBytes: number
  #writtenBytes = 0

  constructor(path: string, onCopy: OnCopy) {
    this.path = path
    this.#onCopy = onCopy
    this.#descriptor = this.#writing(() =>
      openSync(path, constants.O_WRONLY | constants.O_CREAT, newFileMode),
    )
    const stats = fstatSync(this.#descriptor)
    this.#isFile = stats.isFile()
    this.#earlierBytes = this.#isFile ? stats.size : 0
  }

  write(bytes: Buffer): void {
    this.#writing(() => {
      if (!this.#matchesEarlier(bytes)) this.#backUpAndTruncate()
      writeFileSync(this.#descriptor, bytes)
    })
    this.#writtenBytes += bytes.length
  }

  /** Call this after the last write. */
  finish(): void {
    this.#writing(() => {
      if (this.#writtenBytes < this.#earlierBytes) this.#backUpAndTruncate()
      if (this.#isFile) fsyncSync(this.#descriptor)
    })
  }

  /** Empties a file that had no earlier content. */
  discard(): void {
    if (this.#isFile) this.#writing(() => ftruncateSync(this.#descriptor))
  }

  close(): void {
    closeSync(this.#descriptor)
    if (this.#earlier !== undefined) closeSync(this.#earlier)
  }

  /** Whether writing these bytes leaves the earlier content as it is. */
  #matchesEarlier(bytes: Buffer): boolean {
    const length = Math.min(bytes.length, this.#earlierBytes - this.#writtenBytes)
    if (length <= 0) return true
    const earlier = Buffer.alloc(length)
    readSync((this.#earlier ??= openSync(this.path, 'r')), earlier, 0, length, this.#writtenBytes)
    return earlier.equals(bytes.subarray(0, length))
  }

  #backUpAndTruncate(): void {
    let copy = `${this.path}.old`
    for (let number = 2; existsSync(copy); number++) copy = `${this.path}.old-${number}`
    copyFileSync(this.path, copy, constants.COPYFILE_EXCL)
    this.#onCopy(this.path, copy)
    ftruncateSync(this.#descriptor, this.#writtenBytes)
    this.#earlierBytes = 0
  }

  #writing<Result>(write: () => Result): Result {
    try {
      return write()
    } catch (cause) {
      throw new Failure(`--bad-rows-file cannot write ${this.path}: ${(cause as Error).message}`, {
        cause,
      })
    }
  }
}
