/**
 * Replaces the store and the journal with a snapshot (rule 10). It first waits for the entries that
 * are being applied. Nothing else touches the store or the journal until it is done.
 */
import type { Context } from './context.js'
import type { JournalPosition } from './position.js'

export class SnapshotInstall {
  #snapshot: JournalPosition | undefined
  #begun = false

  constructor(private readonly context: Context) {}

  /** Whether nothing else may touch the store and the journal. */
  get active(): boolean {
    return this.#snapshot !== undefined
  }

  /** Returns `needless` if the store has already applied everything in the snapshot. */
  begin({ lsn, epoch }: JournalPosition): 'needless' | undefined {
    this.#snapshot = { lsn, epoch }
    this.context.applier.freeze()
    return this.continue()
  }

  /** Continues after entries were applied; returns `needless` as `begin` does. */
  continue(): 'needless' | undefined {
    const { applier, emit } = this.context
    if (this.#snapshot === undefined || this.#begun || applier.applying) return undefined
    if (this.#snapshot.lsn <= applier.appliedLsn) {
      this.#snapshot = undefined
      applier.thaw()
      return 'needless'
    }
    this.#begun = true
    emit({ type: 'install-snapshot', ...this.#snapshot })
    return undefined
  }

  done({ lsn, epoch }: JournalPosition): void {
    this.#snapshot = undefined
    this.#begun = false
    this.context.journal.restart({ lsn, epoch })
    this.context.applier.restart(lsn)
  }
}
