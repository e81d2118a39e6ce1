/**
 * The responses of the server, as docs/3-connect/api.md describes them. Ids are text, because they are too large for
 * numbers.
 */

export interface EventPlace {
  readonly id: string
  readonly sequence: number
  readonly time: string
}

export interface EventReference {
  readonly topic: string
  readonly id: string
  readonly sequence: number
}

export interface Retention {
  readonly ageMs?: number | undefined
  readonly bytes?: number | undefined
  readonly count?: number | undefined
}

export interface TopicDescription {
  readonly topic: string
  readonly createdAt: string
  readonly first?: EventPlace
  readonly last: EventPlace
  readonly lastArrivedAt: string
  readonly earliestTime?: string
  readonly latestTime?: string
  readonly count: number
  readonly bytes: number
  readonly retention: Retention | null
}

export interface StoredEvent extends EventPlace {
  readonly topic: string
  readonly type?: string
  readonly tags?: readonly string[]
  readonly metadata?: Readonly<Record<string, unknown>>
  /** The payload if it is text. */
  readonly payload?: string
  readonly payloadBase64?: string
}

export interface EventPage {
  readonly events: readonly StoredEvent[]
  /** Where the next page begins. */
  readonly next?: string
}

export interface Bucket {
  readonly start: string
  readonly count: number
  readonly bytes: number
}

export interface Cursor {
  readonly topic: string
  readonly consumer: string
  readonly id: string
  readonly sequence: number
  readonly updatedAt: string
  readonly lag: number
  readonly isLagPartial?: true
  readonly waiting: number
  readonly isWaitingPartial?: true
  readonly oldestWaitingAt?: string
  /** True if the log knows of no worker that has used the cursor. */
  readonly isPlain?: true
  readonly hold: boolean
  readonly boundedHold?: true
  readonly lost?: number
  readonly lastLostAt?: string
  readonly acknowledgedAhead: number
  readonly paused?: true
  readonly limit?: Limit
  readonly running?: number
  readonly retrying?: number
  /** Those of `retrying` that have never failed. */
  readonly postponed?: number
  readonly failed?: number
  readonly lastDeadLetter?: { readonly topic: string; readonly sequence: number }
}

export interface LimitNumbers {
  readonly concurrency?: number
  readonly count?: number
  readonly perMs?: number
}

export interface Limit extends LimitNumbers {
  readonly name: string
  readonly priority: number
  /** The running events of all its consumers. */
  readonly running: number
}

export interface Projection {
  readonly name: string
  readonly topics: string | readonly string[] | { readonly prefix: string }
  readonly version: number
  readonly state: 'ok' | 'retrying' | 'failed'
  readonly isRunning?: boolean
  readonly lag: number
  readonly isLagPartial: boolean
  readonly lagMs: number
  readonly updatedAt: string
  readonly lastError?: {
    readonly at: string
    readonly attempts: number
    readonly message?: string
    readonly event?: EventReference
  }
}

/** What the metadata of a dead letter says about its event. */
export interface DeadLetterOrigin extends EventReference {
  readonly consumer: string
  readonly consumerTopics?: string
  readonly attempts: number
  readonly error?: string
  readonly stack?: string
}

export interface ClusterMember {
  readonly member: string
  readonly role?: string
  readonly health: string
  readonly inSync: boolean
  readonly behind: number
  readonly silentMs: number
  readonly suspected: boolean
  readonly address: string
  readonly url?: string
}

export interface ClusterStatus {
  readonly member: string
  readonly leader?: string
  readonly epoch: number
  readonly writable: boolean
  readonly minInSync: number
  readonly inSync: readonly string[]
  readonly summary: readonly string[]
  readonly concerns: readonly string[]
  readonly members: readonly ClusterMember[]
}

export interface LogStatus {
  readonly id: string
  readonly lastId: string
  readonly writable: boolean
  readonly store: { readonly type: string; readonly reason?: string }
  readonly indexIntervalMs: number
  readonly isInCluster?: true
  readonly grpc?: { readonly port: number; readonly tls: boolean }
  readonly postgres?: DatabaseStatus
}

/** The address, the schema and the version of PostgreSQL are empty unless the user is an operator. */
export interface DatabaseStatus {
  readonly isReachable: boolean
  readonly address: string
  readonly schema: string
  readonly schemaVersion: number
  readonly serverVersion: string
  readonly roundTripMs: number
}

export interface Finding {
  readonly what: string
  readonly state: 'good' | 'warning' | 'bad'
  readonly message: string
  readonly advice?: string
}
