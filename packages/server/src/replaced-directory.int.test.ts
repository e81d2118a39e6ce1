import {
  cpSync,
  existsSync,
  mkdirSync,
  realpathSync,
  symlinkSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { EventLog } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { openLog } from '@goethe/store'
import { ClassicLevel } from 'classic-level'
import { beforeEach, describe, expect, test } from 'vitest'
import { FaultyLevel } from '../../core/tests-support/faulty-level.js'
import { freePort } from '../../core/tests-support/free-ports.js'
import {
  replaceDirectory,
  replaceFiles,
  replacements,
} from '../../store/tests-support/replaced-directory.js'
import { tempFolder } from '../tests-support/temp-folder.js'
import { type TestServer, startTestServer } from '../tests-support/test-server.js'
import { DataDirectory } from './directory/data-directory.js'

let folder: string
let data: string
let other: string

beforeEach(async () => {
  const temporary = await tempFolder()
  folder = temporary.path
  ;[data, other] = [join(folder, 'log'), join(folder, 'other')]
  await using log = await openLog(other)
  await log.append('orders', 'Werther')
  return () => temporary[Symbol.asyncDispose]()
})

const append = async (server: TestServer, text: string): Promise<number> =>
  (await server.send('POST', '/v1/topics/orders/events', text)).status

const textsOf = async ({ server }: TestServer): Promise<string[]> =>
  (await server.log.read('orders').toArray()).map((event) => event.text())

/** Resolves when the server has tried in vain to open its log again. */
async function refusesToReopen({ lines }: TestServer, reason: string): Promise<void> {
  const isRefusal = (line: object): boolean =>
    /could not be (opened again|reopened)/.test(JSON.stringify(line)) &&
    JSON.stringify(line).includes(reason)
  await expect.poll(() => lines.some(isRefusal)).toBe(true)
}

const often = { 'disk.checkIntervalMs': 100 }

async function ofMember() {
  const port = await freePort()
  const secret = join(folder, 'secret')
  writeFileSync(secret, 'a secret that is long enough')
  return {
    cluster: 'static',
    'cluster-member': 'one',
    'cluster-leader': 'one',
    'cluster-peers': `one=127.0.0.1:${port}`,
    'cluster-peer-port': port,
    'cluster-min-in-sync': 1,
    'cluster-secret-file': secret,
    durability: 'fsync',
  }
}

// Windows moves no directory with open files.
describe.runIf(process.platform !== 'win32').each([
  ['a server', async () => ({})],
  ['a server with a bucket', async () => ({ bucket: pathToFileURL(join(folder, 'bucket')).href })],
  ['a member', ofMember],
])('%s', (_, flagsOf) => {
  test.each(replacements)('whose directory was %s waits until it is back', async (how) => {
    await using server = await startTestServer({ flags: { data, ...often, ...(await flagsOf()) } })
    await expect.poll(() => append(server, 'Faust')).toBe(200)
    // Nothing is under way then that an emptied directory could meet.
    await server.server.log.bucket?.flush()
    const place = replaceDirectory(data, how, other)
    expect(await append(server, 'Egmont')).toBeGreaterThanOrEqual(500)
    await refusesToReopen(server, 'or replaced')
    expect((await server.get('/readyz')).status).toBe(503)
    expect(place.changes()).toEqual([])
    place.undo()
    await expect.poll(() => append(server, 'Tasso')).toBe(200)
    expect(await textsOf(server)).toEqual(['Faust', 'Tasso'])
  })

  test('leaves files alone that have replaced those of its idle log', async () => {
    await using server = await startTestServer({ flags: { data, ...often, ...(await flagsOf()) } })
    await expect.poll(() => append(server, 'Faust')).toBe(200)
    await server.server.log.bucket?.flush()
    const store = join(data, 'store')
    const place = replaceFiles(existsSync(store) ? store : data, other)
    await refusesToReopen(server, 'or replaced')
    expect((await server.get('/readyz')).status).toBe(503)
    expect(place.changes()).toEqual([])
    place.undo()
    await expect.poll(() => append(server, 'Tasso')).toBe(200)
    expect(await textsOf(server)).toEqual(['Faust', 'Tasso'])
  })
})

test.runIf(process.platform !== 'win32').each(['store', 'journal'])(
  'a member waits for its folder %s, and creates no other',
  async (name) => {
    await using server = await startTestServer({ flags: { data, ...often, ...(await ofMember()) } })
    await expect.poll(() => append(server, 'Faust')).toBe(200)
    const place = replaceDirectory(join(data, name), 'moved', other)
    await refusesToReopen(server, 'or replaced')
    expect((await server.get('/readyz')).status).toBe(503)
    const second = replaceDirectory(
      join(data, name === 'store' ? 'journal' : 'store'),
      'moved',
      other,
    )
    expect(place.changes()).toEqual([])
    place.undo()
    server.lines.length = 0
    await refusesToReopen(server, 'or replaced')
    expect(second.changes()).toEqual([])
    second.undo()
    await expect.poll(() => append(server, 'Tasso')).toBe(200)
    expect(await textsOf(server)).toEqual(['Faust', 'Tasso'])
  },
)

test.runIf(process.platform !== 'win32')(
  'a server opens the directory again to which its link has led at the start',
  async () => {
    const link = join(folder, 'link')
    mkdirSync(data)
    symlinkSync(data, link)
    await using server = await startTestServer({ flags: { data: link, ...often } })
    await append(server, 'Faust')
    unlinkSync(link)
    symlinkSync(other, link)
    const place = replaceDirectory(data, 'moved', other)
    await refusesToReopen(server, 'or replaced')
    expect(server.server.storeState).toMatchObject({ reason: expect.stringContaining('replaced') })
    place.undo()
    await expect.poll(() => append(server, 'Tasso')).toBe(200)
    expect(await textsOf(server)).toEqual(['Faust', 'Tasso'])
  },
)

test.runIf(process.platform !== 'win32')(
  'a member leaves files alone that have replaced those of its linked store',
  async () => {
    const store = join(folder, 'volume')
    for (const path of [store, join(data, 'journal')]) mkdirSync(path, { recursive: true })
    symlinkSync(store, join(data, 'store'))
    await using server = await startTestServer({ flags: { data, ...often, ...(await ofMember()) } })
    await expect.poll(() => append(server, 'Faust')).toBe(200)
    const place = replaceFiles(store, other)
    await refusesToReopen(server, 'or replaced')
    expect(place.changes()).toEqual([])
  },
)

test.runIf(process.platform !== 'win32')('a server resolves its link before it opens', async () => {
  const link = join(folder, 'link')
  mkdirSync(data)
  symlinkSync(folder, link)
  const directory = new DataDirectory(join(link, 'log'))
  const open = async (path: string) => ({ path, close: async () => undefined })
  unlinkSync(link)
  symlinkSync(other, link)
  for (let round = 0; round < 2; round++)
    expect((await directory.open(open)).path).toBe(realpathSync(data))
  directory.close()
})

test('a server does not go on with an older copy that it finds after a failure', async () => {
  const clock = manualClock(new Date())
  const older = join(folder, 'older')
  await (await EventLog.open(new ClassicLevel(older))).close()
  cpSync(older, data, { recursive: true })
  const paths = [data]
  let level!: FaultyLevel
  const open = (): Promise<EventLog> =>
    EventLog.open((level = new FaultyLevel(new ClassicLevel(paths.shift() ?? older))))
  await using server = await startTestServer({ clock, openLog: open })
  expect(await append(server, 'Faust')).toBe(200)
  level.faults.write = () => Promise.reject(new Error('The disk has failed'))
  expect(await append(server, 'Egmont')).toBe(500)
  clock.advance(5000)
  await refusesToReopen(server, 'lacks changes')
  expect(await append(server, 'Tasso')).toBe(503)
})

test('a server does not go on with a log that has another id', async () => {
  const clock = manualClock(new Date())
  let level!: FaultyLevel
  let count = 0
  const open = (): Promise<EventLog> =>
    EventLog.open((level = new FaultyLevel(new ClassicLevel(join(folder, `log-${count++}`)))))
  await using server = await startTestServer({ clock, openLog: open })
  level.faults.write = () => Promise.reject(new Error('The disk has failed'))
  expect(await append(server, 'Faust')).toBe(500)
  clock.advance(5000)
  await refusesToReopen(server, 'now has the log')
  expect(await append(server, 'Egmont')).toBe(503)
})
