import { readInto } from '../system/files.js'

/**
 * Reads whole tables into the same memory, one after the other. With a buffer for each table, a check of many would
 * take up to 64 MiB before the garbage collector frees any, and the process would keep much of that.
 */
export class TableBuffer {
  #memory = Buffer.alloc(0)

  /** Returns fewer bytes if the file ends before. They are valid until the next call. */
  read(file: number, bytes: number): Promise<Buffer> {
    // Most tables differ a little in size, so there is room for the next ones too.
    if (bytes > this.#memory.length) this.#memory = Buffer.allocUnsafeSlow(Math.ceil(1.1 * bytes))
    return readInto(file, 0, this.#memory.subarray(0, bytes))
  }
}
