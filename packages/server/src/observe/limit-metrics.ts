/** The metrics of the limits that consumers share. */
import type { LimitDescription } from '@goethe/core'
import { Gauge, type Registry } from 'prom-client'

interface Measure {
  readonly name: string
  readonly help: string
  /** Undefined if the limit has no such part. */
  readonly of: (limit: LimitDescription) => number | undefined
}

const measures: Measure[] = [
  {
    name: 'goethe_limit_running_events',
    help: 'Running events of all consumers that share a limit.',
    of: ({ running }) => running,
  },
  {
    name: 'goethe_limit_concurrency',
    help: 'Events that a limit allows to run at once.',
    of: ({ concurrency }) => concurrency,
  },
  {
    name: 'goethe_limit_rate_events',
    help: 'Events that a limit allows to start in one window.',
    of: ({ count }) => count,
  },
  {
    name: 'goethe_limit_rate_window_seconds',
    help: 'Length of the window of a rate limit.',
    of: ({ perMs }) => perMs && perMs / 1000,
  },
]

/** Each consumer of a limit describes the whole limit, so descriptions with one name are not added up. */
export function addLimitMetrics(registry: Registry, limits: readonly LimitDescription[]): void {
  for (const { name, help, of } of measures) {
    const gauge = new Gauge({ name, help, labelNames: ['limit'], registers: [registry] })
    for (const limit of limits) {
      const value = of(limit)
      if (value !== undefined) gauge.labels(limit.name).set(value)
    }
  }
}
