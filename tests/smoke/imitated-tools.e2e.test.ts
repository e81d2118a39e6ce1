// Each test changes a new process as a tool does, and then loads the package. `npm run platforms` has the real tools.
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { tempFolder } from '../../packages/core/tests-support/temp-folder.js'
import { root, run } from '../../scripts/support/run.ts'

/** Node.js exits with an error if the program waits for something that never comes. */
function outputOf(program: string, ...words: string[]): Promise<string> {
  const cwd = join(root, 'examples/snippets')
  return run(process.execPath, ['--input-type=module', '--eval', program, ...words], { cwd })
}

const load = `
  const { EventLog } = await import('goethe/core')
  const { levelStore } = await import('goethe/projections')
  const { workflows } = await import('goethe/workflows')
  const { MemoryLevel } = await import('memory-level')`

const work = `
  const level = new MemoryLevel()
  const log = await EventLog.open(level)
  await levelStore(level, 'totals').get('all')
  await log.append('orders', Buffer.from('Faust'))
  const flows = workflows(log, { ship: (run) => run.step('pack', () => 'packed') })
  await flows.work()
  await flows.start('ship', 'order-1', null)
  console.log((await log.describe('orders')).count, await flows.result('order-1'))
  process.exit()`

const fakeTimers = `
  const real = { setImmediate, setTimeout, queueMicrotask }
  for (const name in real) globalThis[name] = () => ({})`

test.for(
  Object.entries({
    'the classes of jsdom': `
      import { runInNewContext } from 'node:vm'
      Object.assign(globalThis, runInNewContext('({ Uint8Array, ArrayBuffer })'))
      delete globalThis.structuredClone
      ${load}`,
    'fake timers from a setup file': `${fakeTimers}${load}`,
    'timers that were fake at first, in a runtime without the scheduler of Node.js': `
      delete process.getBuiltinModule('node:timers/promises').scheduler
      ${fakeTimers}${load}
      Object.assign(globalThis, real)`,
  }),
)('a log in memory works with %s', async ([, setUp]) => {
  expect(await outputOf(`${setUp}${work}`)).toBe('1 packed\n')
})

test('the entry points without a disk load without random values and timers, as workerd demands', async () => {
  const program = `
    crypto.randomUUID = crypto.getRandomValues = setTimeout = setInterval = undefined
    for (const name of ['core', 'postgres', 'web', 'workflows', 'projections', 'schemas'])
      await import('goethe/' + name)
    console.log('loaded')`
  expect(await outputOf(program)).toBe('loaded\n')
})

test("a directory and its repair work with the file handles of Yarn's Plug'n'Play", async () => {
  await using folder = await tempFolder()
  const program = `
    import files from 'node:fs/promises'
    import { syncBuiltinESMExports } from 'node:module'
    const { open } = files
    const missing = () => { throw new Error('Method not implemented.') }
    files.open = async (...words) => Object.assign(await open(...words), { sync: missing, datasync: missing })
    syncBuiltinESMExports()

    const { openLog, repairLog } = await import('goethe')
    const [, directory] = process.argv
    const log = await openLog(directory)
    console.log((await log.append('orders', 'Faust')).durability)
    await log.close()
    await repairLog(directory, { to: directory + '-repaired' })`
  expect(await outputOf(program, join(folder.path, 'log'))).toBe('fsync\n')
})

test('a server starts with the signals of happy-dom, which Node.js does not know', async () => {
  await using folder = await tempFolder()
  const program = `
    globalThis.AbortController = class {
      signal = { aborted: false, addEventListener() {}, removeEventListener() {}, throwIfAborted() {} }
    }
    const { readConfig, startServer } = await import('goethe')
    const flags = { data: process.argv[1], 'http.port': 0, 'grpc.port': 0, 'log.level': 'error' }
    await startServer(readConfig({ flags }))
    console.log('started')
    process.exit()`
  expect(await outputOf(program, folder.path)).toBe('started\n')
})

const mockTimers = `(await import('node:test')).mock.timers.enable();`
const loadOpenLog = `const { openLog } = await import('goethe');`

test.for([
  ['works if they come after the import', loadOpenLog + mockTimers, 'joined'],
  ['warns if they come before the import', mockTimers + loadOpenLog, '[GOETHE_FAKE_TIMERS]'],
  ['works with the remedy', `import 'node:http2';${mockTimers}${loadOpenLog}`, 'joined'],
] as const)('joining a shared directory under fake timers %s', async ([, setUp, expected]) => {
  await using folder = await tempFolder()
  const program = `${setUp}
    const end = console.warn = (text) => { console.log(text); process.exit() }
    await openLog(process.argv[1], { shared: true })
    const log = await openLog(process.argv[1], { shared: true })
    await log.append('orders', 'Faust')
    end('joined')`
  expect(await outputOf(program, folder.path)).toContain(expected)
})

test.for([
  ['after', ''],
  ['before', mockTimers],
])('a client connects under fake timers that come %s the server', async ([, early]) => {
  await using folder = await tempFolder()
  const program = `
    import { connect, readConfig, startServer } from 'goethe'
    const flags = { data: process.argv[1], 'http.port': 0, 'grpc.port': 0, 'log.level': 'error' }
    ;${early}
    const { addresses } = await startServer(readConfig({ flags }));
    ${early ? '' : mockTimers}
    const log = connect('goethe://127.0.0.1:' + addresses.grpc.port)
    console.log((await log.append('orders', 'Faust')).firstSequence)
    process.exit()`
  expect(await outputOf(program, folder.path)).toBe('1\n')
})
