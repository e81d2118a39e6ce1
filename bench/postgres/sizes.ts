import type { Scale } from '../src/scenario'

export interface Sizes {
  /** The orders in a store. Each has ten events. */
  orders: number
  /** The events of the long read. */
  readEvents: number
  /** The delayed retries, or the events in one lane, that count as ten times as many. */
  backlog: number
  /** The jobs of a lap, if they are sent one by one or in batches. */
  singleJobs: number
  batchedJobs: number
  warmUpMs: number
  lapMs: number
  laps: number
}

/** The laps are short, because the suite has many scenarios. */
const full: Sizes = {
  orders: 30_000,
  readEvents: 1_000_000,
  backlog: 10_000,
  singleJobs: 500,
  batchedJobs: 2000,
  warmUpMs: 800,
  lapMs: 300,
  laps: 5,
}

const quick: Sizes = {
  orders: 1000,
  readEvents: 20_000,
  backlog: 1000,
  singleJobs: 100,
  batchedJobs: 1000,
  warmUpMs: 150,
  lapMs: 100,
  laps: 3,
}

export const sizesOf = ({ isQuick }: Scale): Sizes => (isQuick ? quick : full)
