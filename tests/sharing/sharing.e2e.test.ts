import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, cpSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import { openLog } from 'goethe'
import { beforeEach, expect, onTestFinished, test } from 'vitest'
import { root } from '../../scripts/support/run.ts'

let folder: string
let directory: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'goethe-'))
  directory = join(folder, 'log')
  return () => rmSync(folder, { recursive: true, force: true })
})

/** Returns the path of a program that has a function `open`. */
function script(code: string): string {
  const path = join(folder, 'script.mjs')
  const goethe = pathToFileURL(join(root, 'bundle/dist/index.js')).href
  const open = `() => openLog(${JSON.stringify(directory)}, { shared: true })`
  writeFileSync(path, `import { openLog } from '${goethe}'\nconst open = ${open}\n${code}`)
  return path
}

const run = (...args: string[]) => promisify(execFile)(process.execPath, args)

test.each([
  ['crashes', "process.kill(process.pid, 'SIGKILL')", ['poison'], ['next']],
  ['closes', 'log.close().then(() => process.exit())', ['poison'], ['next']],
])('a last attempt starts once if a worker that has taken over %s', async (_, end, dead, left) => {
  const options = { maxAttempts: 1, deadLetter: 'dead' }
  const worker = spawn(process.execPath, [
    script(`const [owner, log] = [await open(), await open()]
      const consumer = log.consumer('jobs', 'bank', ${JSON.stringify(options)})
      consumer.run((event) => event.text() === 'poison' && ${end}).catch(() => {})
      await owner.close()
      await log.append('jobs', Array(20).fill('quick'))
      await consumer.idle()
      await log.append('jobs', ['poison', 'next'])`),
  ])
  await once(worker, 'exit')
  await using log = await openLog(directory)
  const handled: string[] = []
  const consumer = log.consumer('jobs', 'bank', options)
  const running = consumer.run((event) => void handled.push(event.text()))
  await consumer.idle()
  await Promise.all([consumer.close(), running])
  const letters = (await log.read('dead').toArray()).map((event) => event.text())
  expect([letters, handled]).toEqual([dead, left])
})

test('an owner stays while its own consumer waits, and exits when it is done', async () => {
  const owner = spawn(process.execPath, [
    script(`const log = await open()
      console.log(log.isOwner)
      for await (const { event } of log.consumer('orders', 'billing')) {
        if (event.text() === 'last') break
      }`),
  ])
  onTestFinished(() => void owner.kill())
  const exited = once(owner, 'exit')
  expect(String(await once(owner.stdout, 'data'))).toBe('true\n')
  await using log = await openLog(directory, { shared: true })
  // Neither the reader nor the open delivery of this process keeps the owner alive.
  const reader = log.read('later', { follow: true })[Symbol.asyncIterator]()
  const later = reader.next()
  await log.append('orders', 'first')
  await log.consumer('orders', 'mail', { ackTimeoutMs: 3_600_000 })[Symbol.asyncIterator]().next()
  await log.append('orders', 'last')
  expect(await exited).toEqual([0, null])
  await log.append('later', 'Faust')
  expect((await later).value.text()).toBe('Faust')
})

test('a process does not go on with older files that replace those of a killed owner', async () => {
  const older = join(folder, 'older')
  await using first = await openLog(directory)
  await first.append('orders', 'Faust')
  await first.close()
  cpSync(directory, older, { recursive: true })
  const owner = spawn(process.execPath, [
    script(`globalThis.log = await open()
      console.log('open')
      process.stdin.resume()`),
  ])
  onTestFinished(() => void owner.kill())
  await once(owner.stdout, 'data')
  await using log = await openLog(directory, { shared: true })
  await log.append('orders', 'Egmont')
  owner.kill('SIGKILL')
  // With its lock file, the directory stays the same one.
  rmSync(join(older, 'goethe.lock'))
  for (const name of readdirSync(directory))
    if (name !== 'goethe.lock') rmSync(join(directory, name), { recursive: true })
  cpSync(older, directory, { recursive: true })
  await expect(log.topics()).rejects.toThrow('lacks changes')
  await expect(log.append('orders', 'Tasso')).rejects.toThrow('lacks changes')
})

test('workers of node:cluster share a log, and a client exits without close', async () => {
  const { stdout, stderr } = await run(
    script(`import cluster from 'node:cluster'
      import { once } from 'node:events'
      if (cluster.isPrimary) {
        const worker = cluster.fork()
        await once(worker, 'message')
        const log = await open()
        await log.append('orders', 'Egmont')
        console.log(log.isOwner, (await log.read('orders').toArray()).length)
        worker.disconnect()
      } else {
        await (await open()).append('orders', 'Faust')
        process.send('open')
      }`),
  )
  expect({ stdout, stderr }).toEqual({ stdout: 'false 2\n', stderr: '' })
})

test.runIf(process.getuid?.() === 0)(
  'a user who may only read the directory is refused',
  async () => {
    await using _log = await openLog(directory, { shared: true })
    for (const path of [folder, directory]) chmodSync(path, 0o755)
    const { stdout } = await run(
      script(`import { readdirSync } from 'node:fs'
      import { connect } from 'node:net'
      const directory = ${JSON.stringify(directory)}
      // This loads all code, which the other user may be unable to read.
      await (await open()).close()
      process.setgid(65534)
      process.setuid(65534)
      await open().catch((error) => console.log(error.message))
      const socket = readdirSync(directory).find((name) => name.endsWith('.sock'))
      connect(directory + '/' + socket).on('error', (error) => console.log(error.code))`),
    )
    expect(stdout).toMatch(/^Only users who may write .*\nEACCES\n$/)
  },
)
