/** What the program of crash tests notes, and what its events say. */
import type { Database } from '../src/level/store/database.js'

/** A line of the file. */
export type Note =
  /** About to append: whether it happened is known only from a receipt. */
  | { type: 'producer'; id: string; sequence: number }
  | {
      type: 'receipt'
      id: string
      topic: string
      firstId: string
      firstSequence: number
      count: number
    }
  | { type: 'projected'; sequence: number }
  | { type: 'acknowledged'; sequence: number }

export const projectedTopic = 'shared.a'
export const consumedTopic = 'writer.0'

/** What an event says: which append it belongs to, and where in it. */
export interface CrashPayload {
  id: string
  index: number
  of: number
  /** The topics that got a part of the same appendAll. */
  topics: string[]
}

/** A database with a sublevel for a projection. */
export interface CrashDatabase extends Database {
  sublevel(name: string, options: { valueEncoding: 'json' }): Projection
}

export type Projection = Database & { get(key: string): Promise<number | undefined> }

/** Each kill interrupts the same jobs again, whose default backoff would soon last for minutes. */
export const withoutBackoff = { retryDelayMs: 1, retryDelayMsMax: 1 }
