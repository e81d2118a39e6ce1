import { expect, test } from 'vitest'
import { nameOfNewRelease, releaseNames } from '../../scripts/support/releases.mjs'

test('releases are sorted as numbers', () => {
  expect(releaseNames().slice(7, 11)).toEqual(['0.8', '0.9', '0.10', '0.11'])
})

test.each([
  ['0.10.0', '0.10'],
  ['0.9.10', '0.9.10'],
  ['1.0.0', '1.0'],
])('version %s gets the folder %s', (version, name) => {
  expect(nameOfNewRelease(version, ['0.9', '0.9.2'])).toBe(name)
})

test.each([
  ['0.10.0', 'not newer than release 0.10'],
  ['0.9.1', 'not newer than release 0.10'],
  ['1.0.0-rc.1', 'prerelease'],
])('version %s gets no folder', (version, reason) => {
  expect(() => nameOfNewRelease(version, ['0.9', '0.10'])).toThrow(reason)
})
