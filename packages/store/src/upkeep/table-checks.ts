/**
 * Compares the tables of an open LevelDB with their checksums. LevelDB does not: it takes a damaged page for missing
 * keys, and its next compaction gives that state a valid checksum.
 *
 * To *distrust* the store is to refuse all further reads and writes. `replaced` keeps tables open, and checks each once
 * more after a compaction has deleted it. `checkpoints.state` is what the store keeps on disk for its next opening.
 */
import type { GoetheError } from '@goethe/core'
import { copiedDamage, damagedTableError } from '../damage.js'
import type { TableCheck } from '../leveldb/check-files.js'
import type { Compaction } from '../leveldb/compacted-tables.js'
import { verifyPinnedLevel } from '../leveldb/verify-pinned.js'
import type { StoreParts } from '../store-parts.js'
import type { Checkpoints } from './checkpoints.js'

/** The pause before each table of the slow pass. Most tables have about 2 MiB. */
const slowPauseMs = 200

export class TableChecks {
  #damage: GoetheError | undefined

  constructor(
    private readonly parts: StoreParts,
    private readonly checkpoints: Checkpoints,
    private readonly signal: AbortSignal,
    private readonly onDamage: (error: GoetheError) => void,
  ) {}

  /** Resolves with false if a table is damaged. */
  async checkAll({ isSlow }: { isSlow: boolean }): Promise<boolean> {
    const check = { signal: this.signal, ...(isSlow && { pauseMs: slowPauseMs }) }
    return (await this.#check(check)) === undefined
  }

  /**
   * Rejects with GOETHE_CORRUPT if a table is damaged, or was damaged at any time since the database opened.
   * With a compaction, it checks only those that it would rewrite.
   */
  async expectIntact(compacted?: Compaction): Promise<void> {
    if (compacted !== undefined) this.parts.replaced.expect(compacted)
    const damage = this.#damage ?? (await this.#check(compacted ? { compacted } : {}))
    if (damage !== undefined) throw this.parts.writer.distrust(damage)
    await this.expectReplacedIntact()
  }

  /** Rejects with GOETHE_CORRUPT if a compaction has copied damage. Only the state can tell later openings of that. */
  async expectReplacedIntact(): Promise<void> {
    const { directory, manifest, replaced, segments } = this.parts
    await manifest.read()
    const table = await replaced.check()
    if (table === undefined) return
    const damage = this.#distrust(copiedDamage(directory.path, table))
    if (segments.current !== undefined && this.checkpoints.state.copiedDamage === undefined)
      await this.checkpoints.store({ copiedDamage: table })
    throw damage
  }

  /** Lets the next opening leave out some tables again, unless one may be damaged. */
  async trustNextOpening(): Promise<void> {
    if (this.#damage !== undefined || this.parts.writer.failure !== undefined) return
    if (this.checkpoints.state.mustCheck) await this.checkpoints.store({ mustCheck: undefined })
  }

  /** Damage stops reads and writes, and each later opening. */
  async stop(finding: string): Promise<GoetheError> {
    const damage = this.#distrust(finding)
    await this.noteDamage(damage)
    return damage
  }

  /** Remembers what another check has found, because a compaction may hide it from the next one. */
  async noteDamage(damage: GoetheError): Promise<void> {
    this.#damage ??= damage
    await this.#checkAtNextOpening()
  }

  #distrust(finding: string): GoetheError {
    const { directory, writer } = this.parts
    directory.check()
    const damage = writer.distrust(damagedTableError(finding))
    this.#damage ??= damage
    this.onDamage(damage)
    return damage
  }

  /** Makes the next opening check all tables first, so that it corrects the damage or refuses the store. */
  async #checkAtNextOpening(): Promise<void> {
    // A write of `trustNextOpening` may be under way.
    await this.checkpoints.settled()
    if (this.parts.segments.current === undefined || this.checkpoints.state.mustCheck) return
    await this.checkpoints.store({ mustCheck: true })
  }

  async #check(check: TableCheck): Promise<GoetheError | undefined> {
    for await (const { message } of verifyPinnedLevel(this.parts.directory, check))
      return this.stop(message)
    return undefined
  }
}
