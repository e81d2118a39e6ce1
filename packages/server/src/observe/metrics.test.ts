import { expect, test } from 'vitest'
import { Metrics } from './metrics.js'

test('servers share the metrics of their process, and no others', () => {
  const registries = [new Metrics().registry, new Metrics().registry]
  const named = (name: string) => new Set(registries.map((one) => one.getSingleMetric(name)))
  expect([...named('nodejs_gc_duration_seconds')]).toEqual([expect.anything()])
  expect(named('goethe_requests_total').size).toBe(2)
})
