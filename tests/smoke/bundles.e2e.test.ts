import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { type BuildOptions, build } from 'esbuild'
import { expect, onTestFinished, test } from 'vitest'
import { root } from '../../scripts/support/run.ts'

// `npm run smoke` names a project that has installed the packed package.
const project = process.env.GOETHE_TEST_PROJECT
const native = ['classic-level', 'fs-native-extensions']

test.each(['cjs', 'esm'] as const)(
  'a bundle as %s opens a log with its lock, shares it, reads a configuration, and loads the client',
  async (format) => {
    const code = await bundle(
      `import { connect, openLog, readConfig } from 'goethe'
     try { connect('') } catch (error) { console.log(error.name) }
     console.log(readConfig({ file: { path: 'goethe.yaml', text: 'grpc: { port: 7 }' } }).grpc.port)
     openLog('my-log').then(async (log) => {
       console.log((await log.append('orders', 'Faust')).durability)
       await log.close()
       await openLog('my-log', { shared: true })
       const client = await openLog('my-log', { shared: true })
       console.log(client.isOwner, (await client.seek('orders', 'end')).text())
     })`,
      { platform: 'node', format, external: native },
    )
    const printed = await runBundle(code, format)
    expect(printed).toEqual({ stdout: 'ArgumentError\n7\nfsync\nfalse Faust\n', stderr: '' })
  },
)

test('a bundle of goethe/directory opens a log, and says which entry has the other options', async () => {
  const code = await bundle(
    `import { openLog } from 'goethe/directory'
     const log = await openLog('my-log', { shared: false, bucket: undefined })
     console.log((await log.append('orders', 'Faust')).durability)
     await log.close()
     for (const options of [{ shared: true }, { bucket: 'orders' }])
       await openLog('my-log', options).catch(({ message }) => console.log(message))`,
    { platform: 'node', minify: true, external: native },
  )
  const { stdout } = await runBundle(code, 'esm')
  expect(stdout).toMatch(/^fsync\n.*'shared'.* from 'goethe'.*\n.*'bucket'.* from 'goethe'/)
})

test.each([
  ['goethe', 'EventLog'],
  ['goethe/core', 'EventLog'],
  ['goethe/web', 'connect'],
  ['goethe/projections', 'Projection'],
  ['goethe/workflows', 'workflows'],
  ['goethe/schemas', 'withSchemas'],
  ['goethe/event-stream', 'toEventStream'],
  ['goethe/testing', 'manualClock'],
])('%s bundles for browsers without settings', async (entry, name) => {
  const code = await bundle(`export { ${name} } from '${entry}'`, { platform: 'browser' })
  const exported = await import(`data:text/javascript,${encodeURIComponent(code)}`)
  expect(exported[name]).toBeTypeOf('function')
})

test('a page that decides gets no embedded log', async () => {
  const options = { platform: 'browser' } as const
  const code = await bundle(`export { decide } from 'goethe/core'`, options)
  expect(code).toContain('attemptsMax')
  expect(code).not.toContain('new Committer(')
})

const heavyParts = ['from "classic-level"', 'SegmentLevel = class', 'function startServer']

test.each([
  ['goethe', heavyParts],
  ['goethe/core', []],
  ['goethe/client', []],
  ['goethe/server', []],
])('of LevelDB and the server, %s has %j', async (entry, expected) => {
  const code = await bundle(`export * from '${entry}'`, { platform: 'node', external: native })
  expect(heavyParts.filter((part) => code.includes(part))).toEqual(expected)
})

function runBundle(
  code: string,
  format: 'cjs' | 'esm',
): Promise<{ stdout: string; stderr: string }> {
  // The native packages are installed above this folder.
  const cwd = mkdtempSync(join(project ?? root, 'node_modules/.bundle-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  const file = format === 'cjs' ? 'program.cjs' : 'program.mjs'
  writeFileSync(join(cwd, file), code)
  return promisify(execFile)(process.execPath, [file], { cwd })
}

async function bundle(contents: string, options: BuildOptions): Promise<string> {
  const { outputFiles = [] } = await build({
    stdin: { contents, resolveDir: project ?? join(root, 'examples/snippets') },
    bundle: true,
    format: 'esm',
    write: false,
    logLevel: 'silent',
    // The tsconfig.json of the workspace would resolve packages to their sources.
    tsconfigRaw: {},
    ...options,
  })
  return outputFiles.map(({ text }) => text).join('')
}
