// A program pays only for what it uses. These tests list the packages whose code a process loads.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { build } from 'esbuild'
import { expect, onTestFinished, test } from 'vitest'
import { entries } from '../../bundle/entries.mjs'
import { root, run } from '../../scripts/support/run.ts'

const dist = join(root, 'bundle/dist')

const core = ['@goethe/core', '@goethe/directory-lock', '@noble/hashes', 'croner']
const client = ['@bufbuild/protobuf', '@goethe/client', '@goethe/protocol']
const store = [
  '@goethe/store',
  'abstract-level',
  'level-supports',
  'level-transcoder',
  'maybe-combine-errors',
  'module-error',
]

/** The packages of each entry point. */
const expected: Record<Exclude<keyof typeof entries, 'server'>, string[]> = {
  // This loads only two small files of the server, and the client's note of the timers.
  index: [...core, ...store, '@goethe/client', '@goethe/server'],
  directory: [...core, ...store],
  core: core,
  client: [...core, ...client],
  web: ['@goethe/client', '@goethe/core', '@goethe/protocol'],
  postgres: ['@goethe/core', '@goethe/postgres', '@noble/hashes', 'croner', 'events'],
  projections: ['@goethe/core', '@goethe/postgres', '@goethe/projections'],
  workflows: ['@goethe/core', '@goethe/workflows', 'superjson'],
  emmett: ['@goethe/core', '@goethe/emmett'],
  'event-stream': ['@goethe/core', '@goethe/extensions'],
  schemas: ['@goethe/core', '@goethe/extensions'],
  opentelemetry: ['@goethe/core', '@goethe/extensions'],
  testing: ['@goethe/core'],
}

test.each(Object.entries(expected))(
  'the entry %s loads only its own code',
  async (name, packages) => {
    const loaded = await loadedBy(join(dist, `${name}.js`))
    expect(loaded.packages).toEqual(packages.toSorted())
  },
)

test('a program that opens a log and appends loads nothing more', async () => {
  const loaded = await loadedByProgram(`
    const log = await goethe.openLog('my-log')
    await log.append('orders', 'Faust')
    await log.close()`)
  expect(loaded.packages).toEqual(expected.index.toSorted())
  expect(
    loaded.sources.filter((path) => /packages\/(client|server)\/|\/repair\//.test(path)),
  ).toEqual([
    'packages/client/src/connection/http2-timers.ts',
    'packages/server/src/config/config-error.ts',
    'packages/server/src/run-until-signal.ts',
  ])
  // Each further file costs time, however small it is.
  expect(loaded.files).toBeLessThanOrEqual(15)
  // The last one shows an `import` of node:util.
  const large = ['node:crypto', 'node:http2', 'node:v8', 'node:internal/util/diff']
  expect(loaded.urls).toContain('node:zlib')
  expect(large.filter((name) => loaded.urls.includes(name))).toEqual([])
})

test('`readConfig` throws the class of the entry, and loads YAML only for a file', async () => {
  const { packages } = await loadedByProgram(`
    const { throws } = await import('node:assert')
    const read = () => goethe.readConfig({ flags: { 'grpc.port': 'none' } })
    throws(read, (error) => error.constructor === goethe.ConfigError)`)
  expect(packages).not.toContain('yaml')
})

test('a program can use its log after its own code was deleted', async () => {
  const printed = await outputOf(`
    import { cpSync, rmSync, symlinkSync } from 'node:fs'
    cpSync(${JSON.stringify(dist)}, 'release/dist', { recursive: true })
    cpSync(${JSON.stringify(join(root, 'package.json'))}, 'release/package.json')
    symlinkSync(${JSON.stringify(join(root, 'node_modules'))}, 'release/node_modules', 'junction')
    const { openLog } = await import('./release/dist/index.js')
    await (await openLog('first')).close()
    rmSync('release', { recursive: true })

    process.on('warning', ({ code }) => console.log(code))
    await using log = await openLog('my-log')
    await log.append('orders', 'Faust')
    await log.schedule('reports', 'daily', { key: 'daily', cron: '0 6 * * *' })
    await log.exportTo(new WritableStream())
    for await (const delivery of log.consumer('orders', 'shipping')) {
      console.log(delivery.event.text())
      await delivery.ack()
      break
    }`)
  expect(printed).toBe('Faust\n')
})

test('the client that `connect` loads has the classes of the entry', async () => {
  const { packages } = await loadedByProgram(`
    const { ok, throws } = await import('node:assert')
    throws(() => goethe.connect(''), (error) => error.constructor === goethe.ArgumentError)
    const flags = { 'grpc.port': 0, 'http.port': 0, 'log.level': 'silent' }
    const server = await goethe.startServer(goethe.readConfig({ flags }))
    const log = goethe.connect('goethe://127.0.0.1:' + server.addresses.grpc.port)
    await log.append('orders', 'Faust')
    ok((await log.seek('orders', 'end')).constructor === goethe.LogEvent)
    await log.close()
    await server.stop()`)
  expect(packages).toEqual(expect.arrayContaining(client))
})

test.each([
  ['connect', 'client', false],
  ['decide', 'core', false],
  ['EventLog', 'core', true],
])(
  'a bundle of %s from goethe/%s has the engine only if it needs it',
  async (name, entry, isNeeded) => {
    const { outputFiles } = await build({
      stdin: { contents: `export { ${name} } from './${entry}.js'`, resolveDir: dist },
      bundle: true,
      write: false,
      format: 'esm',
      platform: 'node',
      logLevel: 'error',
    })
    expect(outputFiles[0]!.text.includes('new Committer(')).toBe(isNeeded)
  },
)

test('a server for a directory loads no other store', async () => {
  const { packages, sources } = await loadedByProgram(`
    const flags = { 'grpc.port': 0, 'http.port': 0, 'log.level': 'silent' }
    const server = await goethe.startServer(goethe.readConfig({ flags }))
    await server.stop()`)
  expect(packages).toEqual(expect.arrayContaining(['@grpc/grpc-js', 'fastify', 'zod']))
  const others = /packages\/(bucket|postgres|cluster\/src\/(replica|serving))\/|node_modules\/pg\//
  expect(sources.filter((path) => others.test(path))).toEqual([])
})

test('a handler loads no gRPC and no store', async () => {
  const urlOf = (path: string): string => JSON.stringify(pathToFileURL(join(root, path)))
  const { packages, sources } = await loadedBy(
    '--input-type=module',
    '--eval',
    `import { EventLog } from ${urlOf('bundle/dist/core.js')}
     import { createHandler } from ${urlOf('bundle/dist/server.js')}
     import { MemoryLevel } from ${urlOf('examples/recipes/node_modules/memory-level/index.js')}
     await createHandler(await EventLog.open(new MemoryLevel()), { authorize: () => true })`,
  )
  expect(packages).toContain('fastify')
  const others = /packages\/(store|bucket|postgres|cluster|server\/src\/grpc)\/|@grpc/
  expect(sources.filter((path) => others.test(path))).toEqual([])
})

test.each(['--version', '--help'])('goethe %s loads no command and no log', async (flag) => {
  const { packages } = await loadedBy(join(dist, 'main.js'), flag)
  expect(packages).toEqual(['@goethe/cli', 'commander'])
})

interface Loaded {
  /** All scripts, also those of Node.js. */
  urls: string[]
  /** The number of the bundle's files among them. */
  files: number
  sources: string[]
  packages: string[]
}

function loadedByProgram(code: string): Promise<Loaded> {
  const url = JSON.stringify(pathToFileURL(join(dist, 'index.js')))
  return loadedBy('--input-type=module', '--eval', `import * as goethe from ${url}\n${code}`)
}

/** Runs Node.js with these arguments, and returns what it has loaded of the bundle. */
async function loadedBy(...args: string[]): Promise<Loaded> {
  const cwd = newFolder()
  await run(
    process.execPath,
    ['--require', join(import.meta.dirname, 'list-scripts.cjs'), ...args],
    { cwd },
  )
  const urls: string[] = JSON.parse(readFileSync(join(cwd, 'scripts.json'), 'utf8'))
  const files = [...new Set(urls)].filter((url) => url.startsWith(pathToFileURL(dist).href))
  const code = files.map((url) => readFileSync(new URL(url), 'utf8')).join('\n')
  // esbuild writes the path of each source file above its code.
  const sources = code.match(/(?<=^\/\/ \.\.\/)(packages|node_modules)\/\S+$/gm) ?? []
  return {
    urls,
    files: files.length,
    sources: sources.toSorted(),
    packages: [...new Set(sources.map(packageOf))].sort(),
  }
}

function outputOf(program: string): Promise<string> {
  return run(process.execPath, ['--input-type=module', '--eval', program], { cwd: newFolder() })
}

function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'goethe-loaded-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  return folder
}

function packageOf(path: string): string {
  return /.*node_modules\/((@[^/]+\/)?[^/]+)/.exec(path)?.[1] ?? `@goethe/${path.split('/')[1]}`
}
