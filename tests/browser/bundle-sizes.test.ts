import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { gzipSync } from 'node:zlib'
import { build } from 'esbuild'
import { expect, test } from 'vitest'

const page = readFileSync(new URL('../../docs/reference/platforms.md', import.meta.url), 'utf8')
const [, table = ''] = /\| with gzip \|\n.*\n((?:\|.*\n)+)/.exec(page) ?? []

/** The share by which a size may differ from the manual. */
const tolerance = 0.03

test.each(table.trim().split('\n'))('platforms.md states the sizes of %s', async (row) => {
  const [, name, entry, ...stated] = /`(\w+)` from `(\S+)` \| (\S+) kB \| (\S+) kB/.exec(row)!
  const code = await minified(name!, entry!)
  for (const [column, bytes] of [code.length, gzipSync(code).length].entries()) {
    const statedBytes = Number(stated[column]!.replaceAll(',', '')) * 1000
    expect(Math.abs(statedBytes / bytes - 1), `It has ${bytes} bytes`).toBeLessThan(tolerance)
  }
})

test.each(['goethe/web', '@goethe/client/web'])(
  'a page can load %s as it is, with the names of its classes',
  async (entry) => {
    const code = readFileSync(createRequire(import.meta.url).resolve(entry), 'utf8')
    expect(code).not.toMatch(/^import |\bimport\(|\brequire\(/m)
    const { connect, GoetheError } = await import(
      `data:text/javascript,${encodeURIComponent(code)}`
    )
    expect(connect('http://localhost').constructor.name).toBe('WebClient')
    expect(GoetheError.name).toBe('GoetheError')
  },
)

async function minified(name: string, entry: string): Promise<Uint8Array> {
  const { outputFiles } = await build({
    stdin: { contents: `export { ${name} } from '${entry}'`, resolveDir: import.meta.dirname },
    bundle: true,
    minify: true,
    format: 'esm',
    platform: ['goethe/web', 'goethe/core'].includes(entry) ? 'browser' : 'node',
    external: ['classic-level', 'fs-native-extensions'],
    write: false,
    logLevel: 'silent',
    // The tsconfig.json of the workspace would resolve packages to their sources.
    tsconfigRaw: {},
  })
  return outputFiles[0]!.contents
}
