/**
 * The file `goethe.durable` says up to which position the segments must have data. Without it, a segment that has lost its end
 * would look like one that a crash has cut off. It lies among LevelDB's files, and so also ties these to
 * their segments.
 *
 *     12  the mark of the store
 *      8  number of the last durable group
 *      8  number of the last group before the checkpoint in `state`
 *      4  CRC-32 of the bytes above
 *
 * The store overwrites it after each sync, and never syncs it: an older content is still true.
 */
import { closeSync, constants, openSync, writeSync } from 'node:fs'
import { join } from 'node:path'
import { crc32Of, putNumber, takeNumber, viewOf } from '@goethe/core/internal/format'
import { readIfThere } from '../system/files.js'
import type { PinnedDirectory } from '../directory/pinned-directory.js'
import { markBytes } from '../format/pointer.js'

export const watermarkName = 'goethe.durable'

const durableAt = markBytes
const checkpointAt = durableAt + 8
const checksumAt = checkpointAt + 8
const fileBytes = checksumAt + 4

export interface Reached {
  readonly mark: Buffer
  readonly durable: number
  readonly checkpoint: number
}

/** Resolves with undefined if the file is missing or not intact, as it may be after a loss of power. */
export async function readWatermark(directory: string): Promise<Reached | undefined> {
  const bytes = await readIfThere(join(directory, watermarkName))
  if (bytes?.length !== fileBytes) return undefined
  if (bytes.readUInt32LE(checksumAt) !== crc32Of(bytes, 0, checksumAt)) return undefined
  return {
    mark: bytes.subarray(0, markBytes),
    durable: takeNumber(viewOf(bytes), durableAt),
    checkpoint: takeNumber(viewOf(bytes), checkpointAt),
  }
}

export class Watermark {
  readonly #directory: PinnedDirectory
  readonly #bytes = new Uint8Array(fileBytes)
  readonly #view = viewOf(this.#bytes)
  #file: number | undefined

  constructor(directory: PinnedDirectory, { mark, durable, checkpoint }: Reached) {
    this.#directory = directory
    this.#bytes.set(mark)
    putNumber(this.#view, durableAt, durable)
    putNumber(this.#view, checkpointAt, checkpoint)
  }

  noteDurable(group: number): void {
    this.#write(durableAt, group)
  }

  noteCheckpoint(group: number): void {
    this.#write(checkpointAt, group)
  }

  close(): void {
    if (this.#file !== undefined) closeSync(this.#file)
    this.#file = undefined
  }

  #write(at: number, group: number): void {
    putNumber(this.#view, at, group)
    this.#view.setUint32(checksumAt, crc32Of(this.#bytes, 0, checksumAt), true)
    try {
      this.#file ??= openSync(
        this.#directory.pathOf(watermarkName),
        constants.O_WRONLY | constants.O_CREAT,
      )
      writeSync(this.#file, this.#bytes, 0, fileBytes, 0)
    } catch {
      // No data depends on this file, and the next sync tries again.
    }
  }
}
