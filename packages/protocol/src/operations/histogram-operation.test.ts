import { create } from '@bufbuild/protobuf'
import type { HistogramOptions } from '@goethe/core'
import { expect, test } from 'vitest'
import { HistogramResponseSchema } from '../messages.js'
import { operations } from './operations.js'

test('a client refuses the histogram of a server that has ignored an option', () => {
  const { histogram } = operations
  const ask = (options: HistogramOptions) => () =>
    histogram.result(create(HistogramResponseSchema), histogram.request('a', options))
  for (const options of [{ since: 0n }, { until: '2019-05' }, { timeZone: 'Europe/Berlin' }])
    expect(ask(options)).toThrow('earlier version')
  expect(ask({ interval: '1d' })()).toEqual([])
})
