import { Registry } from 'prom-client'
import { expect, test } from 'vitest'
import { observeCluster } from './cluster-metrics.js'

test.for([
  [undefined, 0],
  ['the record of the cluster is gone', 1],
] as const)('a metric tells whether the member has a problem: %s', async ([problem, value]) => {
  const registry = new Registry()
  observeCluster(registry, { state: { replica: { problem } } as never, counters: undefined })
  expect(await registry.getSingleMetricAsString('goethe_cluster_problem')).toContain(
    `\ngoethe_cluster_problem ${value}`,
  )
})
