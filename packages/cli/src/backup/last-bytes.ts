import { open } from 'node:fs/promises'

/** Keeps the last bytes of a stream of chunks. */
export class LastBytes {
  readonly #max: number
  bytes: Uint8Array = new Uint8Array()

  constructor(max: number) {
    this.#max = max
  }

  push(chunk: Uint8Array): void {
    const end = chunk.subarray(-this.#max)
    const before = this.bytes.subarray(-this.#max + end.length)
    this.bytes = end.length === this.#max ? end.slice() : Buffer.concat([before, end])
  }
}

/** Reads at most `max` bytes from the end of a file. */
export async function lastBytesOf(path: string, max: number): Promise<Uint8Array> {
  const file = await open(path)
  try {
    const { size } = await file.stat()
    const { buffer, bytesRead } = await file.read({
      buffer: new Uint8Array(max),
      position: Math.max(size - max, 0),
    })
    return buffer.subarray(0, bytesRead)
  } finally {
    await file.close()
  }
}
