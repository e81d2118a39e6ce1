/** The disk below a directory store. It records syncs instead of waiting for them, and it can lose power. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Random } from '../../../packages/core/tests-support/random.js'
import { ForgetfulDisk } from '../../../packages/store/tests-support/forgetful-disk.js'
import { ForgetfulNames } from './names.js'

export class Disk {
  readonly #contents: ForgetfulDisk
  readonly #names: ForgetfulNames
  /** The store never syncs this file. */
  readonly #watermark: string
  #earlierWatermark = Buffer.alloc(0)

  /** What the directory has now is durable. */
  constructor(directory: string) {
    this.#contents = new ForgetfulDisk(directory)
    this.#names = new ForgetfulNames(join(directory, 'segments'))
    this.#watermark = join(directory, 'goethe.durable')
  }

  /** Whether a synced part of a segment has this text. */
  hasDurable(text: string): boolean {
    return this.#contents.hasDurable(text)
  }

  /** Fails all writes and syncs until `close` has ended. The files stay as a killed process leaves them. */
  async halt(close: () => Promise<void>): Promise<void> {
    this.#contents.fail('end')
    this.#names.hasPower = false
    await close().catch(() => undefined)
    this.#contents.fail()
    this.#names.hasPower = true
  }

  /** Loses or tears what is not synced. Call it after `halt`. */
  losePower(random: Random): void {
    this.#names.losePower(random)
    this.#contents.losePower(random)
    if (!existsSync(this.#watermark)) return
    if (random.chance(0.5)) writeFileSync(this.#watermark, this.#earlierWatermark)
    else this.#earlierWatermark = readFileSync(this.#watermark)
  }

  [Symbol.dispose](): void {
    this.#contents[Symbol.dispose]()
    this.#names[Symbol.dispose]()
  }
}
