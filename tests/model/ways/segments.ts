import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { deflateRawSync } from 'node:zlib'
import { EventLog } from '@goethe/core'
import { writtenOncePrefixes } from '@goethe/core/internal/level'
import { SegmentLevel, openLog } from '@goethe/store'
import { Disk } from '../disk/disk.js'
import { simulateSpeed } from '../disk/speed.js'
import { filesIn } from './files.js'
import type { Damageable, Replaceable, Way, WayOptions } from './way.js'

/** The mark of the store, and the length of the content. */
const packHeaderBytes = 16

/** Stores packs as DEFLATE without compression, so that a search of the files finds their secrets. */
class SearchableLevel extends SegmentLevel<Uint8Array, Uint8Array> {
  override async compress(content: Uint8Array): Promise<Uint8Array> {
    const header = (await super.compress(content)).subarray(0, packHeaderBytes)
    return Buffer.concat([header, deflateRawSync(content, { level: 0 })])
  }
}

/** An embedded log on the directory store. It loses power, is killed or closes in the middle of calls. */
export class SegmentsWay implements Way {
  readonly largeShare: number
  log!: EventLog
  readonly #directory = mkdtempSync(join(tmpdir(), 'goethe-model-'))
  #disk: Disk | undefined
  #speed: Disposable | undefined
  /** False after a `close` that may have failed. Each further call would fail too. */
  #mustClose = false

  constructor(private readonly options: WayOptions) {
    // The store frees a segment of small values as a whole. Only large ones make it erase in place.
    this.largeShare = options.random.pick([0, 0.1, 0.3])
  }

  get embedded(): EventLog {
    return this.log
  }

  get replaceable(): Replaceable {
    const close = async (): Promise<void> => {
      await this.#closeLog()
      // The disk knows files by their paths, so the next one must wait until the directory is back.
      this.#dropDisk()
    }
    return { directory: this.#directory, close }
  }

  get damageable(): Damageable {
    return {
      directory: this.#directory,
      stop: (how) => (how === 'kill' ? this.#kill() : this.#closeLog()),
      open: (directory) => this.#open(() => openLog(directory, this.options.logOptions())),
    }
  }

  isDurable(text: string): boolean {
    return this.#disk!.hasDurable(text)
  }

  async interrupt(): Promise<void> {
    const { random } = this.options
    if (random.chance(0.2)) return this.log.close()
    await this.#kill()
    // A later loss of power can still drop the unsynced writes of a killed process.
    if (random.chance(0.8)) this.#disk!.losePower(random)
  }

  async storedBytes(): Promise<[string, Buffer][]> {
    return filesIn(this.#directory)
  }

  async reopen(how?: 'empty'): Promise<void> {
    const { random } = this.options
    await (how === 'empty' ? this.close() : this.#closeLog())
    this.#disk ??= new Disk(this.#directory)
    const options = this.options.logOptions()
    // The store must build its index again, as after an upgrade.
    if (random.chance(0.1)) this.#removeIndex()
    if (random.chance(0.15)) return this.#open(() => openLog(this.#directory, options))
    // The store of `openLog`, with sizes that a short log reaches.
    const largeBytes = random.pick([64, 64, 200, 1024])
    const level = new SearchableLevel(this.#directory, {
      keyEncoding: 'view',
      valueEncoding: 'view',
      writtenOnce: writtenOncePrefixes,
      largeBytes,
      // Until it has checked its tables, the store reads as a large one does.
      checkedTableBytes: largeBytes === 200 ? 0 : undefined,
      segmentBytes: random.pick([2048, 8192, 32_768, 131_072]),
    })
    await this.#open(() => EventLog.open(this.options.situations.watch(level), options))
  }

  async close(): Promise<void> {
    await this.#closeLog()
    this.#dropDisk()
    this.#speed?.[Symbol.dispose]()
    rmSync(this.#directory, { recursive: true, force: true })
  }

  async #open(open: () => Promise<EventLog>): Promise<void> {
    this.#speed = simulateSpeed(this.options.random)
    this.log = await open()
    this.options.trace('the log is open')
    this.#mustClose = true
  }

  #removeIndex(): void {
    for (const [path] of filesIn(this.#directory)) if (path.endsWith('.index')) rmSync(path)
  }

  #kill(): Promise<void> {
    return this.#disk!.halt(() => this.#closeLog())
  }

  async #closeLog(): Promise<void> {
    if (!this.#mustClose) return
    this.#mustClose = false
    await this.log.close()
  }

  #dropDisk(): void {
    this.#disk?.[Symbol.dispose]()
    this.#disk = undefined
  }
}
