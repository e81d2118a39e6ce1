import { readFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { gzipSync } from 'node:zlib'
import { expect, test } from 'vitest'

test('a page can load the client as it is, in at most 25 kB', async () => {
  const path = createRequire(import.meta.url).resolve('@goethe/client/web')
  const code = await readFile(path)
  expect(code.toString()).not.toMatch(/^import |\bimport\(|\brequire\(/m)
  expect(gzipSync(code).length).toBeLessThan(25_000)
})
