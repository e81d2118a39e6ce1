import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { EventLog } from '@goethe/core'
import { PlainLevel } from '@goethe/store'
import { ClassicLevel } from 'classic-level'
import { filesIn } from './files.js'
import type { Replaceable, Way, WayOptions } from './way.js'

/** An embedded log on LevelDB alone. It closes in the middle of calls. */
export class LevelDbWay implements Way {
  log!: EventLog
  readonly #directory = mkdtempSync(join(tmpdir(), 'goethe-model-'))
  /** Then the log has no guard against a replaced directory. */
  #isClassic = false

  constructor(private readonly options: WayOptions) {}

  get embedded(): EventLog {
    return this.log
  }

  get replaceable(): Replaceable | undefined {
    if (this.#isClassic) return undefined
    return { directory: this.#directory, close: () => this.log.close() }
  }

  interrupt(): Promise<void> {
    return this.log.close()
  }

  async storedBytes(): Promise<[string, Buffer][]> {
    return filesIn(this.#directory)
  }

  async reopen(how?: 'empty'): Promise<void> {
    const { random, logOptions, situations } = this.options
    await (how === 'empty' ? this.close() : this.log.close())
    if (how === 'empty') this.#isClassic = random.chance(0.5)
    const Level = this.#isClassic ? ClassicLevel : PlainLevel
    this.log = await EventLog.open(situations.watch(new Level(this.#directory)), logOptions())
  }

  async close(): Promise<void> {
    await this.log?.close()
    rmSync(this.#directory, { recursive: true, force: true })
  }
}
