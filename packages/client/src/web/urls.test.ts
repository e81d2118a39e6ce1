import { afterEach, expect, test, vi } from 'vitest'
import { parseUrls } from './urls.js'

afterEach(() => void vi.unstubAllGlobals())

test.each([
  ['document', 'baseURI'],
  ['location', 'href'],
])('a path is relative to %s.%s', (name, field) => {
  vi.stubGlobal(name, { [field]: 'https://shop.example/a/b?c#d' })
  expect(parseUrls(['/log', '/', './log/', '../log'])).toEqual(
    ['/log', '', '/a/log', '/log'].map((path) => `https://shop.example${path}`),
  )
  for (const text of ['', 'localhost', '127.0.0.1:1338'])
    expect(() => parseUrls(text)).toThrow('connect() needs')
})

test('a path outside a page is refused', () => {
  expect(() => parseUrls('/log')).toThrow('Only a page')
})
