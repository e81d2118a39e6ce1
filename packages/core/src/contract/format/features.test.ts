import { expect, it } from 'vitest'
import {
  exportVersionOf,
  featureFacts,
  featuresOf,
  featuresOfExport,
  formatOf,
  isKnownFormat,
  logFeatures,
} from './features.js'

it('gives each feature the next free bit', () => {
  const bits = logFeatures.map((feature) => featureFacts[feature].bit)
  expect(bits).toEqual(bits.map((_, index) => 2 ** index))
})

it('keeps the released format numbers', () => {
  expect([1, 2, 3, 5, 8].map(featuresOf)).toEqual([
    [],
    ['attributes'],
    ['segments'],
    ['merges'],
    ['attributes', 'segments', 'merges'],
  ])
})

it('knows no format with another bit', () => {
  const all = formatOf(logFeatures)
  expect([0, 1, all, all + 1, 2 ** 32 + 1].filter(isKnownFormat)).toEqual([1, all])
})

it('keeps the released versions of exports', () => {
  expect([false, true].map((is) => exportVersionOf(['segments', 'merges'], is))).toEqual([1, 2])
  expect([false, true].map((is) => exportVersionOf(['attributes'], is))).toEqual([3, 4])
  expect([0, 2, 3, 5].map(featuresOfExport)).toEqual([undefined, [], ['attributes'], undefined])
})
