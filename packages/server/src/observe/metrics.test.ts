import { expect, test } from 'vitest'
import { Metrics } from './metrics.js'

test('servers share the metrics of their process, and no others', () => {
  const registries = [new Metrics().registry, new Metrics().registry]
  const named = (name: string) => new Set(registries.map((one) => one.getSingleMetric(name)))
  expect([...named('nodejs_gc_duration_seconds')]).toEqual([expect.anything()])
  expect(named('goethe_requests_total').size).toBe(2)
})

test.for([1, 256, 300])('a scrape has each of %i requests once', async (count) => {
  const metrics = new Metrics()
  for (let left = count; left > 0; left--) metrics.request('grpc', 'Seek')('OK')
  const labels = 'protocol="grpc",method="Seek"'
  const scrape = (name: string): Promise<string> => metrics.registry.getSingleMetricAsString(name)
  expect((await scrape('goethe_request_duration_seconds')).split('\n')).toContain(
    `goethe_request_duration_seconds_count{${labels}} ${count}`,
  )
  metrics.request('grpc', 'Seek')('OK')
  expect((await scrape('goethe_requests_total')).split('\n')).toContain(
    `goethe_requests_total{${labels},code="OK"} ${count + 1}`,
  )
})
