import { holdFormat } from '@goethe/core'
import { logFormatMax } from '@goethe/core/contract'
import { expect, it } from 'vitest'
import { formatReport, unknownFeatures } from './member-format.js'

it('a member that holds the format accepts what the log has, and still reads everything', () => {
  const report = formatReport({ features: () => ['attributes'], keep: holdFormat() })
  expect(report).toEqual({ logFormat: 2, knownFormat: logFormatMax })
  expect(unknownFeatures(report, ['attributes', 'merges'])).toEqual([])
})

it('a higher format does not include a lower one', () => {
  expect(unknownFeatures({ logFormat: 5 }, ['attributes', 'segments', 'merges'])).toEqual([
    'attributes',
  ])
  expect(unknownFeatures({}, ['merges'])).toEqual(['merges'])
})
