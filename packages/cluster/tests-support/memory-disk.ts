/**
 * A directory in memory that knows which data is durable, so that a test can cut the power. Of the
 * data that was not synced, a crash loses some sectors, in any order, or everything after some
 * byte.
 */
import type { Disk, DiskFile } from '../src/disk/disk.js'

/** The source of random choices. */
export interface Chooser {
  /** Returns a whole number from `from` to `to`, both included. */
  int(from: number, to: number): number
  chance(probability: number): boolean
}

export type DiskCall = 'read' | 'write' | 'sync' | 'open' | 'rename' | 'remove'

/**
 * A file. Its buffer doubles when it is full.
 */
interface StoredFile {
  buffer: Uint8Array
  length: number
  /** The changes since the last sync, with the former content. */
  changes: Change[]
}

interface Change {
  position: number
  bytes: Uint8Array
  before: Uint8Array
  lengthBefore: number
}

const sectorBytes = 512

export class MemoryDisk implements Disk {
  #files = new Map<string, StoredFile>()
  #durableNames = new Map<string, StoredFile>()
  /** Changes of file names that are not synced yet, in their order. */
  #changes: ((names: Map<string, StoredFile>) => void)[] = []
  /** Called before each call. It throws to make the call fail. */
  fault: ((call: DiskCall, name: string) => void) | undefined

  list(): Promise<string[]> {
    return Promise.resolve([...this.#files.keys()])
  }

  async open(name: string, create = false): Promise<DiskFile> {
    this.fault?.('open', name)
    if (create === this.#files.has(name)) {
      throw new Error(create ? `EEXIST: ${name}` : `ENOENT: ${name}`)
    }
    if (create) {
      const file = { buffer: new Uint8Array(0), length: 0, changes: [] }
      this.#change((names) => names.set(name, file))
    }
    return this.#open(name, this.#files.get(name)!)
  }

  async rename(from: string, to: string): Promise<void> {
    this.fault?.('rename', from)
    const file = this.#files.get(from)!
    this.#change((names) => {
      names.delete(from)
      names.set(to, file)
    })
  }

  async remove(name: string): Promise<void> {
    this.fault?.('remove', name)
    this.#change((names) => names.delete(name))
  }

  async syncDirectory(): Promise<void> {
    this.fault?.('sync', '.')
    this.#durableNames = new Map(this.#files)
    this.#changes = []
  }

  /** Returns the current content of a file. */
  bytes(name: string): Uint8Array {
    return contentOf(this.#files.get(name)!)
  }

  /** Simulates a loss of power: keeps the durable data and some of the rest. */
  crash(choose: Chooser): void {
    const names = new Map(this.#durableNames)
    for (const change of this.#changes.slice(0, choose.int(0, this.#changes.length))) change(names)
    this.#changes = []
    this.#files = new Map(names)
    this.#durableNames = names
    for (const file of names.values()) crashFile(file, choose)
  }

  #change(change: (names: Map<string, StoredFile>) => void): void {
    change(this.#files)
    this.#changes.push(change)
  }

  #open(name: string, file: StoredFile): DiskFile {
    return {
      size: () => Promise.resolve(file.length),
      read: async (position, length) => {
        this.fault?.('read', name)
        return contentOf(file).slice(position, position + length)
      },
      write: async (position, parts) => {
        this.fault?.('write', name)
        write(file, position, new Uint8Array(Buffer.concat(parts)))
      },
      sync: async () => {
        this.fault?.('sync', name)
        file.changes = []
      },
      close: () => Promise.resolve(),
    }
  }
}

function contentOf({ buffer, length }: StoredFile): Uint8Array {
  return buffer.subarray(0, length)
}

function write(file: StoredFile, position: number, bytes: Uint8Array): void {
  const end = position + bytes.length
  const before = contentOf(file).slice(position, end)
  file.changes.push({ position, bytes, before, lengthBefore: file.length })
  if (end > file.buffer.length) {
    const larger = new Uint8Array(Math.max(end, file.buffer.length * 2))
    larger.set(contentOf(file))
    file.buffer = larger
  }
  file.buffer.set(bytes, position)
  file.length = Math.max(file.length, end)
}

/** Keeps the durable content. Of the rest, it keeps everything up to some byte, or some sectors. */
function crashFile(file: StoredFile, choose: Chooser): void {
  const { changes } = file
  file.changes = []
  for (const { position, before, lengthBefore } of changes.toReversed()) {
    file.buffer.fill(0, lengthBefore)
    file.buffer.set(before, position)
    file.length = lengthBefore
  }
  const whole = choose.chance(0.5)
  for (const { position, bytes } of changes) {
    if (whole) {
      const left = choose.int(0, bytes.length)
      write(file, position, bytes.subarray(0, left))
      // The length of the file may have become durable before its content.
      if (choose.chance(0.5)) write(file, position + left, new Uint8Array(bytes.length - left))
    }
    for (let at = 0; !whole && at < bytes.length;) {
      const end = at + sectorBytes - ((position + at) % sectorBytes)
      if (choose.chance(0.6)) write(file, position + at, bytes.subarray(at, end))
      at = end
    }
  }
  file.changes = []
}
