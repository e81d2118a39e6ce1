/** A reader must find each ratio of the README in the results, where it stands beside its rates. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8')

function ratiosIn(text: string, pattern: RegExp): string[] {
  return Array.from(text.matchAll(pattern), ([, ratio]) => ratio!).sort()
}

test('the ratios of the README are the bold ratios of the results', () => {
  const speed = read('README.md')
    .split(/^## /m)
    .find((section) => section.startsWith('Speed'))
  const advertised = ratiosIn(speed ?? '', /\| \**([\d.]+)\** \|\r?$/gm)
  expect(advertised).not.toEqual([])
  expect(advertised).toEqual(ratiosIn(read('bench/RESULTS.md'), /\*\*([\d.]+)×\*\*/g))
})
