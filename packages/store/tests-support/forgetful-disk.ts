/**
 * Watches what the store writes to the segments in a folder, and knows what a disk would have of it. It
 * can fail like a disk, and leave the files as a loss of power would.
 */
import fs from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { join } from 'node:path'
import type { Random } from '../../core/tests-support/random.js'

/** `end`: no call succeeds any more. `full`: no write does. `sync`: one sync fails, and drops its data. */
export const faults = ['end', 'full', 'sync'] as const
type Fault = (typeof faults)[number]

interface Written {
  offset: number
  bytes: Buffer
}

interface File {
  durable: Buffer
  /** Begins with `durable`, once that has grown. */
  memory?: Buffer
  unsynced: Written[]
}

type Callback = (error: Error | null, result?: number) => void

const { open, writev, writevSync, fdatasync, ftruncate } = fs
const sectorBytes = 512

export class ForgetfulDisk {
  readonly #folder: string
  readonly #files = new Map<string, File>()
  readonly #open = new Map<number, { file: File; syncsWrites: boolean }>()
  #fault: Fault | undefined
  #callsLeft = 0

  constructor(folder: string) {
    this.#folder = folder
    const watching =
      (real: (...all: any[]) => void, own: (descriptor: number, ...rest: any[]) => number | void) =>
      (descriptor: number, ...rest: unknown[]) => {
        if (!this.#open.has(descriptor)) return real(descriptor, ...rest)
        const done = rest.pop() as Callback
        try {
          setImmediate(done, null, own(descriptor, ...rest) ?? undefined)
        } catch (error) {
          setImmediate(done, error as Error)
        }
      }
    Object.assign(fs, {
      open: (address: string, flags: string | number, ...rest: [Callback]) => {
        const path = String(address).replace(/^\/proc\/self\/fd\/\d+/, (link) =>
          fs.readlinkSync(link),
        )
        // LevelDB writes and deletes its tables past this class. The store only reads them.
        if (!path.startsWith(folder) || path.endsWith('.ldb')) return open(address, flags, ...rest)
        // Numbers ask for synced writes. This class records those, so the real disk need not wait.
        const unsynced = typeof flags === 'number' ? flags & ~fs.constants.O_DSYNC : flags
        // In one step, because the file may go before a callback runs.
        try {
          const descriptor = fs.openSync(address, unsynced)
          this.#opened(path, flags, descriptor)
          setImmediate(rest[0], null, descriptor)
        } catch (error) {
          setImmediate(rest[0], error as Error)
        }
      },
      writevSync: (descriptor: number, parts: Buffer[], offset: number) =>
        this.#open.has(descriptor)
          ? this.#write(descriptor, parts, offset)
          : writevSync(descriptor, parts, offset),
      writev: watching(writev, (descriptor, parts, offset) =>
        this.#write(descriptor, parts, offset),
      ),
      fdatasync: watching(fdatasync, (descriptor) => {
        const { file } = this.#open.get(descriptor)!
        this.#sync(file, file.unsynced)
      }),
      ftruncate: watching(ftruncate, (descriptor, length: number) => {
        this.#check('end')
        fs.ftruncateSync(descriptor, length)
        const { file } = this.#open.get(descriptor)!
        file.durable = file.durable.subarray(0, length)
        file.unsynced = file.unsynced.filter(({ offset }) => offset < length)
        for (const one of file.unsynced) one.bytes = one.bytes.subarray(0, length - one.offset)
      }),
    })
    syncBuiltinESMExports()
  }

  /** Begins a fault after some calls; without a fault, the disk works again. */
  fail(fault?: Fault, afterCalls = 0): void {
    this.#fault = fault
    this.#callsLeft = afterCalls
  }

  /** Whether a synced part of a file has this text. */
  hasDurable(text: string): boolean {
    return [...this.#files.values()].findLast(({ durable }) => durable.includes(text)) !== undefined
  }

  /** Keeps what is durable, and some sectors of the rest. The store must be closed. */
  losePower(random: Random): void {
    for (const [path, file] of this.#files) {
      if (!path.endsWith('.segment') || !fs.existsSync(path)) continue
      const share = random.pick([0, 0.5, 0.9])
      const lost = new Set<number>()
      for (const { offset, bytes } of file.unsynced.splice(0)) {
        for (let at = 0; at < bytes.length;) {
          const sector = Math.floor((offset + at) / sectorBytes)
          const end = (sector + 1) * sectorBytes - offset
          if (!random.chance(share)) lost.add(sector)
          if (!lost.has(sector)) keep(file, { offset: offset + at, bytes: bytes.subarray(at, end) })
          at = end
        }
      }
      fs.writeFileSync(path, file.durable)
    }
    // The store never syncs the logs of LevelDB.
    for (const name of fs.readdirSync(this.#folder, { recursive: true, encoding: 'utf8' })) {
      const path = join(this.#folder, name)
      if (name.endsWith('.log')) fs.truncateSync(path, random.int(0, fs.statSync(path).size))
    }
  }

  [Symbol.dispose](): void {
    Object.assign(fs, { open, writev, writevSync, fdatasync, ftruncate })
    syncBuiltinESMExports()
  }

  #opened(path: string, flags: string | number, descriptor: number): void {
    if (String(flags).startsWith('w') || !this.#files.has(path)) {
      this.#files.set(path, { durable: fs.readFileSync(path), unsynced: [] })
    }
    this.#open.set(descriptor, {
      file: this.#files.get(path)!,
      syncsWrites: typeof flags === 'number',
    })
  }

  #write(descriptor: number, parts: Buffer[], offset: number): number {
    const { file, syncsWrites } = this.#open.get(descriptor)!
    this.#check('full')
    const all = Buffer.concat(parts)
    // The last bytes of a disk take a part of a write.
    const isLast = this.#fault === 'full' && this.#callsLeft === 0
    const bytes = isLast ? all.subarray(0, all.length >> 1) : all
    writevSync(descriptor, [bytes], offset)
    file.unsynced.push({ offset, bytes })
    if (syncsWrites) this.#sync(file, file.unsynced.slice(-1))
    return bytes.length
  }

  #sync(file: File, writes: readonly Written[]): void {
    this.#check('end')
    // Linux does not write pages again after a failure.
    file.unsynced = file.unsynced.filter((one) => !writes.includes(one))
    this.#check('sync')
    for (const one of writes) keep(file, one)
  }

  #check(kind: Fault): void {
    if ((this.#fault !== kind && this.#fault !== 'end') || this.#callsLeft-- > 0) return
    const code = this.#fault === 'full' ? 'ENOSPC' : 'EIO'
    if (this.#fault === 'sync') this.#fault = undefined
    throw Object.assign(new Error(`${code}: the disk has failed`), { code })
  }
}

function keep(file: File, { offset, bytes }: Written): void {
  const length = offset + bytes.length
  if (length > file.durable.length) {
    // A file grows by many small writes, so its memory has room for more.
    if (file.memory === undefined || length > file.memory.length) {
      file.memory = Buffer.alloc(2 * length)
      file.durable.copy(file.memory)
    } else file.memory.fill(0, file.durable.length, length)
    file.durable = file.memory.subarray(0, length)
  }
  bytes.copy(file.durable, offset)
}
