/**
 * Stores a read model together with the id of the last event that was applied to it.
 * `postgresStore`, `sqliteStore` and `levelStore` make one; other databases need only these methods.
 * `Transaction` is what `apply` gets to change the read model.
 */
export interface ProjectionStore<Transaction> {
  /** The name of the projection, unique in its database. */
  readonly name: string
  /**
   * True if each version of the read model has its own place, so that the former one can be read
   * until the next one is complete. Default: false.
   */
  readonly separatesVersions?: boolean
  /** True if its transactions cannot wait for promises. Default: false. */
  readonly isSynchronous?: boolean
  /** Resolves to the stored state of the projection, or to undefined if there is none. */
  readState(): Promise<string | undefined>
  /**
   * Runs one transaction: calls `plan` with the stored state, runs the steps of the change one after
   * the other, and stores its state. No other transaction of this projection may run in between. If
   * `plan` throws or a step fails, the call rejects with that error and changes nothing. If `plan`
   * returns undefined, there is nothing to do.
   */
  update(
    plan: (state: string | undefined) => ProjectionChange<Transaction> | undefined,
  ): Promise<void>
}

export interface ProjectionChange<Transaction> {
  /** The version of the read model that the steps change. */
  readonly version: number
  readonly steps: readonly ((transaction: Transaction) => unknown)[]
  /** The new state of the projection, which replaces the former one. */
  readonly state: string
  /**
   * A state that marks the steps as unfinished. If a step could commit the transaction early, the store must
   * write this state before the steps.
   */
  readonly unfinishedState?: string
}
