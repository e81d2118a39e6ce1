/** Everything that a member persists besides the journal and the store. */
export interface DurableFacts {
  /** Undefined as long as this store has never belonged to a cluster. */
  readonly clusterId?: string | undefined
  /** The highest epoch that this member knows to exist. */
  readonly seenEpoch: number
  /** This member's own attempt to lead, as long as it may still succeed. */
  readonly attempt?: { readonly epoch: number; readonly token: string | undefined } | undefined
  /** An epoch that this member granted to another store, if the configuration names the leader. */
  readonly granted?: { readonly epoch: number; readonly storeId: string } | undefined
}

export const noFacts: DurableFacts = { seenEpoch: 0 }
