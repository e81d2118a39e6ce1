import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { deflateRawSync } from 'node:zlib'
import { EventLog } from '@goethe/core'
import { PlainLevel, SegmentLevel } from '@goethe/store'
import { ClassicLevel } from 'classic-level'
import { ForgetfulDisk } from '../../../packages/store/tests-support/forgetful-disk.js'
import { smallSegments } from '../../../packages/store/tests-support/small-segments.js'
import { filesIn } from './files.js'
import type { Replaceable, Way, WayOptions } from './way.js'

/** The mark of the store, and the length of the content. */
const packHeaderBytes = 16

/** Stores packs as DEFLATE without compression, so that a search of the files finds their secrets. */
class SearchableLevel extends SegmentLevel {
  override async compress(content: Uint8Array): Promise<Uint8Array> {
    const header = (await super.compress(content)).subarray(0, packHeaderBytes)
    return Buffer.concat([header, deflateRawSync(content, { level: 0 })])
  }
}

/** An embedded log in a directory. It loses power or closes in the middle of calls. */
export class SegmentsWay implements Way {
  readonly directory = mkdtempSync(join(tmpdir(), 'goethe-model-'))
  log!: EventLog
  #disk: ForgetfulDisk | undefined
  /** The log that has lost power. If its `close` has failed, each further call fails too. */
  #crashed: EventLog | undefined

  /** A program may also open a log on LevelDB alone. */
  #hasSegments = true
  /** Then it has no guard against a replaced directory. */
  #isClassic = false

  constructor(private readonly options: WayOptions) {}

  get embedded(): EventLog {
    return this.log
  }

  get replaceable(): Replaceable | undefined {
    if (this.#isClassic) return undefined
    const close = async (): Promise<void> => {
      await this.log.close()
      // The disk knows files by their paths.
      this.#disk![Symbol.dispose]()
      this.#disk = new ForgetfulDisk(this.directory)
    }
    return { directory: this.directory, close }
  }

  async interrupt(): Promise<void> {
    const { random } = this.options
    if (!this.#hasSegments || random.chance(0.3)) return this.log.close()
    this.#disk!.fail('end')
    this.#crashed = this.log
    await this.log.close().catch(() => undefined)
    this.#disk!.losePower(random)
    this.#disk!.fail()
  }

  async storedBytes(): Promise<[string, Buffer][]> {
    return filesIn(this.directory)
  }

  async reopen(how?: 'empty'): Promise<void> {
    const { random, logOptions } = this.options
    if (how === 'empty') {
      await this.close()
      this.#hasSegments = random.chance(0.75)
      this.#isClassic = !this.#hasSegments && random.chance(0.5)
      this.#disk = new ForgetfulDisk(this.directory)
    } else if (this.log !== this.#crashed) await this.log.close()
    const largeBytes = random.pick([64, 200, 1024])
    const sizes = {
      ...smallSegments,
      largeBytes,
      // Until it has checked its tables, the store reads as a large one does.
      checkedTableBytes: largeBytes === 200 ? 0 : undefined,
      segmentBytes: random.pick([2048, 8192, 32_768]),
    }
    const level = this.#hasSegments
      ? new SearchableLevel(this.directory, sizes)
      : this.#isClassic
        ? new ClassicLevel(this.directory)
        : new PlainLevel(this.directory)
    this.log = await EventLog.open(level, logOptions())
  }

  async close(): Promise<void> {
    await this.log?.close()
    this.#disk?.[Symbol.dispose]()
    rmSync(this.directory, { recursive: true, force: true })
  }
}
