/** Makes the `backlog` of a consumer's description from what an engine has found. */
import type { ConsumerBacklog, LimitEachDescription } from '../api/consumer-api.js'
import type { CheckedLimitEach } from './limit-options.js'

export interface BacklogJob {
  readonly topic: string
  readonly id: bigint
  readonly sequence: number
  /** Its value of `limitEach`; '' without one. */
  readonly value: string
}

export interface FoundBacklog {
  readonly waiting: readonly BacklogJob[]
  /** True if the search has stopped at a bound. */
  readonly isPartial: boolean
  /** The values of the running events. */
  readonly running: readonly string[]
  /** How the workers define the `limitEach` that holds. All have the same `by`. */
  readonly definitions: readonly CheckedLimitEach[]
}

const busiestMax = 10

export function backlogOf(found: FoundBacklog, limit: number): ConsumerBacklog {
  const waiting = found.waiting
    .toSorted((one, other) => Number(one.id - other.id))
    .slice(0, limit)
    .map(({ topic, id, sequence }) => ({ topic, id, sequence }))
  return found.definitions.length === 0 ? { waiting } : { waiting, limitEach: limitEachOf(found) }
}

function limitEachOf(found: FoundBacklog): LimitEachDescription {
  const { definitions, isPartial } = found
  const concurrency = Math.min(...definitions.map((one) => one.concurrency ?? Infinity))
  const [slowest] = definitions
    .flatMap(({ count, perMs }) => (count && perMs ? { count, perMs } : []))
    .sort((one, other) => one.count / one.perMs - other.count / other.perMs)
  return {
    by: definitions[0]!.by,
    ...(concurrency !== Infinity && { concurrency }),
    ...slowest,
    busiest: busiestOf(found),
    ...(isPartial && { isPartial }),
  }
}

function busiestOf({ running, waiting }: FoundBacklog): LimitEachDescription['busiest'] {
  const counts = new Map<string, LimitEachDescription['busiest'][number]>()
  const count = (value: string, state: 'running' | 'waiting'): void => {
    counts.getOrInsert(value, { value, running: 0, waiting: 0 })[state]++
  }
  for (const value of running) count(value, 'running')
  for (const { value } of waiting) count(value, 'waiting')
  return [...counts.values()]
    .sort((a, b) => b.running + b.waiting - a.running - a.waiting || (a.value < b.value ? -1 : 1))
    .slice(0, busiestMax)
}
