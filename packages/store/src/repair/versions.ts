/** For each key, the last version in the files of LevelDB and the last in the segments, in a temporary database. */
import { deserialize, serialize } from 'node:v8'
import type { Level } from '../write/level-writer.js'
import { textOfKey } from '../keys.js'
import type { ValueLocation } from '../format/pointer.js'

/** A value, the location of a large one, or undefined for a deletion. */
export type Content = Uint8Array | ValueLocation | undefined

export interface LevelVersion {
  readonly value: Uint8Array | undefined
  readonly sequence: number
  /** Files with a lower age have the later versions of a key. */
  readonly age: number
  /** True if a group in the segments has written this version. */
  isInSegments?: boolean
}

export interface SegmentVersion {
  readonly content: Content
  readonly group: number
  /** True if an erasure may have replaced the small value by zeros. */
  readonly isErased: boolean
}

export interface KeyVersions {
  level?: LevelVersion
  segment?: SegmentVersion
  /** The last values before these versions. A damaged merged block is made again from them. */
  earlierInLevel?: LevelVersion
  earlierInSegment?: Content
  /** The last value, from a copy elsewhere in the log. It counts before the others. */
  copy?: Uint8Array
}

const waitingMax = 2000
const waitingBytesMax = 4 * 1024 * 1024

export class Versions {
  readonly #database: Level
  readonly #onWrite: (entries: number) => void
  #waiting: { key: Uint8Array; change(versions: KeyVersions): void }[] = []
  #bytes = 0

  constructor(database: Level, onWrite: (entries: number) => void) {
    this.#database = database
    this.#onWrite = onWrite
  }

  /** Changes run in the order of the calls, at the latest in `flush`. `bytes` is what a change holds. */
  async change(
    key: Uint8Array,
    bytes: number,
    change: (versions: KeyVersions) => void,
  ): Promise<void> {
    this.#waiting.push({ key, change })
    this.#bytes += bytes
    if (this.#waiting.length >= waitingMax || this.#bytes >= waitingBytesMax) await this.flush()
  }

  async flush(): Promise<void> {
    const waiting = this.#waiting.splice(0)
    this.#bytes = 0
    const stored = await this.#database.getMany(waiting.map(({ key }) => key))
    const changed = new Map<string, { key: Uint8Array; versions: KeyVersions }>()
    for (const [at, { key, change }] of waiting.entries()) {
      const name = textOfKey(key)
      const versions = changed.get(name)?.versions ?? decode(stored[at])
      change(versions)
      changed.set(name, { key, versions })
    }
    const batch = this.#database.batch()
    for (const { key, versions } of changed.values()) batch.put(key, serialize(versions))
    await batch.write()
    this.#onWrite(waiting.length)
  }

  async get(key: Uint8Array): Promise<KeyVersions> {
    return decode(await this.#database.get(key))
  }

  async *scan(range: object = {}): AsyncGenerator<[Uint8Array, KeyVersions], void, undefined> {
    for await (const [key, value] of this.#database.iterator(range)) yield [key, decode(value)]
  }
}

function decode(bytes: Uint8Array | undefined): KeyVersions {
  return bytes === undefined ? {} : (deserialize(bytes) as KeyVersions)
}
