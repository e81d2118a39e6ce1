import type { RepairReport } from '@goethe/core/repair'

/** What a repair needs to know about the keys of a cluster member. */
export interface MemberRepair {
  /** The prefix of the sublevel that has the log. */
  readonly logPrefix: string
  /** Adds the writes that the member's journal still has to the remains. */
  applyJournal(remains: MemberRemains): Promise<void>
}

/** What is left of a member's database. */
export interface MemberRemains {
  readonly report: RepairReport
  /** Resolves with undefined if the key has no intact value. */
  read(key: Uint8Array): Promise<Uint8Array | undefined>
  /** Sets the last version of a key; undefined deletes it. */
  write(key: Uint8Array, value: Uint8Array | undefined): Promise<void>
}
