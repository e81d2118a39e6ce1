/**
 * The metrics of consumers and projections. Names are only for callers that may list them: what the
 * others have is in one series with empty labels, so that every scraper can raise an alarm.
 */
import { createHash } from 'node:crypto'
import type { ProjectionDescription } from '@goethe/core'
import {
  type CheckedTopics,
  checkCursorTopics,
  checkReadTopics,
} from '@goethe/core/internal/arguments'
import { Gauge, Registry } from 'prom-client'
import { addLimitMetrics } from './limit-metrics.js'
import type { CursorCounts, Work } from './work-list.js'
import { addWorkflowMetrics } from './workflow-metrics.js'

interface Measure<Item> {
  readonly name: string
  readonly help: string
  readonly of: (item: Item, listedAt: Date) => number
  /** Joins the values of one series. Default: the sum. */
  readonly join?: (one: number, other: number) => number
}

const ofConsumers: Measure<CursorCounts>[] = [
  {
    name: 'waiting_events',
    help: 'Events that a consumer will get, and that neither run nor wait for a retry.',
    of: ({ waiting }) => waiting,
  },
  {
    name: 'waiting_partial',
    help: '1 for a consumer that may have more waiting events, because the count has reached a maximum.',
    of: ({ isWaitingPartial = false }) => Number(isWaitingPartial),
    join: Math.max,
  },
  {
    name: 'waiting_seconds',
    help: 'Age of the oldest waiting event of a consumer; 0 if it has none.',
    of: ({ oldestWaitingAt }, listedAt) =>
      Math.max(+listedAt - +(oldestWaitingAt ?? listedAt), 0) / 1000,
    join: Math.max,
  },
  {
    name: 'lag_events',
    help: 'Events that a consumer has not passed, including those that its query leaves out.',
    of: ({ lag }) => lag,
  },
  {
    name: 'delayed_events',
    help: 'Events of a consumer that wait for a retry.',
    of: ({ retrying = 0 }) => retrying,
  },
  {
    name: 'failed_events',
    help: 'Dead letters of a consumer that are neither retried nor discarded.',
    of: ({ failed = 0 }) => failed,
  },
  {
    name: 'running_events',
    help: 'Events of a consumer whose handlers run.',
    of: ({ running = 0 }) => running,
  },
  {
    name: 'lost_events',
    help: 'Events that retention or a trim has removed before the consumer had finished them.',
    of: ({ lost = 0 }) => lost,
  },
  {
    name: 'last_loss_seconds',
    help: 'The time at which a consumer last lost an event, in UNIX seconds; 0 if it never has.',
    of: ({ lastLostAt }) => (lastLostAt?.getTime() ?? 0) / 1000,
    join: Math.max,
  },
  { name: 'paused', help: '1 for a paused consumer.', of: ({ paused = 0 }) => Number(paused) },
]

const ofProjections: Measure<ProjectionDescription>[] = [
  { name: 'lag_events', help: 'Events that a projection has not applied.', of: ({ lag }) => lag },
  {
    name: 'lag_partial',
    help: '1 for a projection whose lag may be higher, because the count has reached a maximum.',
    of: ({ isLagPartial }) => Number(isLagPartial),
  },
  {
    name: 'lag_seconds',
    help: 'Age of the oldest event that a projection has not applied.',
    of: ({ lagMs }) => lagMs / 1000,
    join: Math.max,
  },
  {
    name: 'retrying',
    help: '1 for a projection that waits for a retry.',
    of: ({ state }) => Number(state === 'retrying'),
  },
  {
    name: 'failed',
    help: '1 for a projection that has stopped after an error.',
    of: ({ state }) => Number(state === 'failed'),
  },
  {
    name: 'last_error_seconds',
    help: 'The time of the last error of a projection, in UNIX seconds; 0 if it had none.',
    of: ({ lastError }) => (lastError?.at.getTime() ?? 0) / 1000,
    join: Math.max,
  },
]

/** Returns the metrics as text. `sees` tells whether the caller may list the work on these topics. */
export function workMetrics(
  { cursors, furtherCursors, projections, journals = [], listedAt = new Date() }: Work,
  sees: (topics: CheckedTopics) => boolean,
): Promise<string> {
  const registry = new Registry()
  const add = <Item>(
    kind: string,
    measures: readonly Measure<Item>[],
    items: readonly Item[],
    labels: readonly string[],
  ): void => {
    for (const { name, help, of, join = (one: number, other: number) => one + other } of measures) {
      const values = new Map<string, number>()
      for (const [at, key] of labels.entries()) {
        const value = of(items[at]!, listedAt)
        values.set(key, join(values.get(key) ?? 0, value))
      }
      const labelNames = ['topics', kind]
      const gauge = new Gauge({
        name: `goethe_${kind}_${name}`,
        help,
        labelNames,
        registers: [registry],
      })
      for (const [key, value] of values) gauge.labels(...(JSON.parse(key) as string[])).set(value)
    }
  }
  const unnamed = JSON.stringify(['', ''])
  const labelOf = (topics: CheckedTopics): string => (sees(topics) ? topicsLabel(topics) : '')
  const labelsOf = (label: string, name: string): string =>
    label === '' ? unnamed : JSON.stringify([label, name])
  const further = furtherCursors === undefined ? [] : [furtherCursors]
  add(
    'consumer',
    ofConsumers,
    [...cursors, ...further],
    [
      ...cursors.map(({ topic, consumer }) =>
        labelsOf(labelOf(checkCursorTopics(topic).selector), consumer),
      ),
      ...further.map(() => unnamed),
    ],
  )
  const limits = cursors.flatMap(({ limit }) => limit ?? [])
  addLimitMetrics(
    registry,
    limits.filter(({ name }) => sees({ type: 'topic', topic: name })),
  )
  const labels = bounded(projections.map(({ topics }) => labelOf(checkReadTopics(topics))))
  add(
    'projection',
    ofProjections,
    projections,
    projections.map(({ name }, at) => labelsOf(labels[at]!, name)),
  )
  addWorkflowMetrics(registry, journals, (topic) => labelOf({ type: 'topic', topic }))
  return registry.metrics()
}

function topicsLabel(topics: CheckedTopics): string {
  if (topics.type === 'topic') return topics.topic
  return topics.type === 'list' ? topics.topics.join(',') : `${topics.prefix}*`
}

/** Each series repeats its labels, so long lists of topics would make most of a scrape. */
const allLabelsMax = 256_000
/** One topic or prefix always fits. */
const listLabelMax = 256

function bounded(labels: string[]): string[] {
  const length = labels.reduce((sum, label) => sum + label.length, 0)
  return length > allLabelsMax ? labels.map(shortened) : labels
}

/** The hash keeps the series of two lists apart. */
function shortened(list: string): string {
  if (list.length <= listLabelMax) return list
  const hash = createHash('sha256').update(list).digest('hex').slice(0, 12)
  return `${list.slice(0, list.lastIndexOf(',', listLabelMax))},...${hash}`
}
