import { readFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { expect, test } from 'vitest'

const path = createRequire(import.meta.url).resolve('@goethe/client/web')

// The client has 39 kB, with the parsers of dates and durations. The limit leaves room for a few features, but not for an engine or a library.
test('a page can load the client as it is, in at most 43 kB', async () => {
  const code = await readFile(path)
  expect(code.toString()).not.toMatch(/^import |\bimport\(|\brequire\(/m)
  expect(gzipSync(code).length).toBeLessThan(43_000)
})

test('the build renames no member that programs pass as an option', async () => {
  const code = await readFile(path, 'utf8')
  const config = await readFile(join(path, '../../tsup.config.ts'), 'utf8')
  const renamed = /innerMembers =\s*`([^`]+)`/.exec(config)![1]!.split(/\s+/)
  // The client checks options against arrays of their names.
  const options = code.match(/\[("\w+",?|\.\.\.[\w$]+,?)+\]/g)!.join()
  expect(options).toContain('"payloads"')
  expect(renamed.filter((name) => options.includes(`"${name}"`))).toEqual([])
})
