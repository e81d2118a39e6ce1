import { beforeEach, expect, test, vi } from 'vitest'
import { warnOfMisleadingZone } from './misleading-zone.js'

let warnings: string[]

beforeEach(() => {
  warnings = []
  const warn = vi.spyOn(console, 'warn').mockImplementation((text: string) => warnings.push(text))
  return () => warn.mockRestore()
})

test.each([
  ['AST', 'America/Anchorage'],
  ['art', 'Africa/Cairo'],
  ['NST', 'Pacific/Auckland'],
  ['Etc/GMT+2', 'UTC-2'],
  ['etc/gmt-10', 'UTC+10'],
])('%s gets one warning, which names %s', (name, zone) => {
  for (const spelling of [name, name, name.toLowerCase()]) warnOfMisleadingZone(spelling)
  expect(warnings).toEqual([expect.stringContaining(`'${name}' for ${zone}.`)])
})

test.each(['UTC', 'gmt', 'Etc/GMT+0', 'Europe/London', 'Iran', 'XYZ', 'Etc/GMT+99'])(
  '%s gets no warning',
  (name) => {
    warnOfMisleadingZone(name)
    expect(warnings).toEqual([])
  },
)
