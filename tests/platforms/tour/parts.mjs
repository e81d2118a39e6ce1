// What depends on the system's files, locks, sockets and processes.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import fs from 'node:fs'
import { request } from 'node:http'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { connect, openLog } from 'goethe'
import { inShell, outputOf, program, start } from './processes.mjs'

const installed = dirname(createRequire(import.meta.url).resolve('goethe/package.json'))
const command = join(installed, 'bundle/goethe.mjs')

/** Each part gets the path of a directory that does not exist yet. */
export const parts = {
  async 'the first program of the README'() {
    const [, code] = /```ts\n(.*?)```/s.exec(fs.readFileSync(join(installed, 'README.md'), 'utf8'))
    fs.rmSync('my-log', { recursive: true, force: true })
    const printed = await outputOf(program(code))
    assert.deepEqual(printed.trim().split(/\r?\n/), code.match(/(?<=\/\/=> ).*/g))
  },

  async 'a lock, and three kills'(data) {
    for (let round = 0; round < 3; round++) {
      const writer = program(
        `import { openLog } from 'goethe'
        const log = await openLog(process.argv[2])
        for (;;) console.log((await log.append('a', { type: 'A', data: 'x'.repeat(9000), tags: ['t'] })).lastSequence)`,
        data,
      )
      await writer.says(/(\d+\n){100}/)
      await assert.rejects(openLog(data), { code: 'GOETHE_LOCKED' })
      await writer.crash()
      const log = await openLog(data)
      assert.ok((await texts(log, 'a')).length >= Number(writer.text.trim().split('\n').at(-1)))
      await verified(log)
      await log.close()
    }
  },

  async 'redact beside a reader'(data) {
    const log = await openLog(data)
    await log.append(
      'a',
      Array.from({ length: 5000 }, (_, n) => ({
        type: 'A',
        payload: n === 7 ? 'Kq7secretZ' : `event ${n}`,
        tags: [`n:${n}`],
      })),
    )
    const reader = log.read('a')[Symbol.asyncIterator]()
    await reader.next()
    await log.redact('a', { match: { tags: ['n:7'] }, reason: 'asked', keepTags: [] })
    await log.waitForErasure()
    await reader.return()
    await verified(log)
    await log.close()
    assert.deepEqual(
      filesIn(data).filter((path) => fs.readFileSync(path).includes('Kq7secretZ')),
      [],
    )
  },

  async 'trim and delete give room back'(data) {
    const log = await openLog(data)
    const noise = () => crypto.getRandomValues(new Uint8Array(60_000))
    for (let n = 0; n < 150; n++)
      await log.append(n % 2 ? 'a' : 'b', Array.from({ length: 16 }, noise))
    await log.trim('a', { before: 1191 })
    await log.deleteTopic('b')
    await log.waitForErasure()
    assert.equal((await log.read('a').toArray()).length, 10)
    await verified(log)
    await log.close()
    assert.ok(filesIn(data).reduce((sum, path) => sum + fs.statSync(path).size, 0) < 30e6)
  },

  async 'backup, restore and repair'(data) {
    fs.mkdirSync(`${data}-backups`)
    await goethe('append', 'a', 'Faust', '--data', data)
    await goethe('backup', `${data}-backups`, '--data', data)
    await goethe('backup', `${data}.goethe`, '--data', data)
    await goethe('append', 'a', 'Götz', '--data', data)
    await goethe('backup', `${data}-backups`, '--since-last', '--data', data)
    await goethe('backup', `${data}.goethe`, '--data', data)
    await goethe('restore', `${data}-backups`, '--data', `${data}-2`)
    await goethe('repair', '--data', `${data}-2`, '--to', `${data}-3`)
    assert.match(await goethe('read', 'a', '--data', `${data}-3`), /Faust.*Götz/s)
  },

  async 'read only'(data) {
    await goethe('append', 'a', 'Faust', '--data', data)
    const log = await openLog(data, { readOnly: true })
    assert.deepEqual(await texts(log, 'a'), ['Faust'])
    await log.close()
  },

  async 'a shared directory whose owner is killed'(data) {
    const owner = program(
      `import { openLog } from 'goethe'
      await openLog(process.argv[2], { shared: true }); console.log('open'); setInterval(() => {}, 1000)`,
      data,
    )
    await owner.says(/open\n/)
    const log = await openLog(data, { shared: true })
    await log.append('a', 'Faust')
    await owner.crash()
    await log.append('a', 'Egmont')
    assert.match(await goethe('read', 'a', '--data', data), /Faust.*Egmont/s)
    await log.close()
  },

  async 'a workflow that is killed'(data) {
    const code = `import { openLog } from 'goethe'; import { workflows } from 'goethe/workflows'
      const log = await openLog(process.argv[2])
      const flows = workflows(log, { async book(run) {
        await run.step('one', () => console.log('one'))
        await run.sleep('wait', 100)
        return run.step('two', () => process.argv[3] ?? new Promise(() => console.log('two')))
      } })
      const worker = await flows.work()
      await flows.start('book', 'b', null)
      console.log(await flows.result('b')); await worker.close(); await log.close()`
    const first = program(code, data)
    await first.says(/two\n/)
    await first.crash()
    assert.equal(await outputOf(program(code, data, 'done')), 'done\n')
  },

  async 'serve and consume'(data) {
    const flags = ['--grpc-port=0', '--http-port=0', '--disk-reserve-bytes=0']
    const server = start(command, 'serve', '--data', data, ...flags)
    const { grpc, http } = JSON.parse(await server.says(/^.*"Goethe is ready".*\n/m))
    const address = `goethe://127.0.0.1:${grpc.port}`
    // Wine 8 lacks a socket option for keep-alive, which `fetch` sets.
    const post = request(`http://127.0.0.1:${http.port}/v1/topics/a/events`, {
      method: 'POST',
      agent: false,
    }).end('Faust')
    assert.ok((await once(post, 'response'))[0].statusCode < 300)
    const log = connect(address)
    await log.append('a', 'Egmont')
    await log.close()
    const copy = `"${process.execPath}" -e "process.stdin.pipe(process.stdout)"`
    assert.match(
      await goethe('consume', 'a', '-c', 'c', '--drain', '--exec', copy, '--server', address),
      /Faust.*Egmont/s,
    )
    await server.crash()
  },

  async 'a bucket in a folder'(data) {
    fs.mkdirSync(`${data}-bucket`)
    const bucket = pathToFileURL(`${data}-bucket`).href
    const log = await openLog(data, { bucket, durability: 'bucket' })
    await log.append('a', 'Faust')
    await log.close()
    const restored = await openLog(`${data}-2`, { bucket })
    assert.deepEqual(await texts(restored, 'a'), ['Faust'])
    await restored.close()
  },

  async "the README's append stores JSON, or warns"(data) {
    const readme = fs.readFileSync(join(installed, 'README.md'), 'utf8')
    const [, words] = /^npx goethe (append .*)$/m.exec(readme)
    const type = (line) =>
      outputOf(inShell(`"${process.execPath}" "${command}" ${line} --data "${data}"`))
    assert.equal(/GOETHE_LOST_QUOTES/.test(await type(words)), process.platform === 'win32')
    assert.doesNotMatch(await type(String.raw`append advised "{\"item\":\"Faust\"}"`), /GOETHE_/)
    const log = await openLog(data)
    assert.deepEqual(await texts(log, 'advised'), ['{"item":"Faust"}'])
    await log.close()
  },

  async 'a timeout ends the children of a command'(data) {
    await goethe('append', 'a', 'Faust', '--data', data)
    fs.writeFileSync(
      'slow.cjs',
      `console.log('began'); setTimeout(() => console.log('survived'), 60_000)`,
    )
    const job = ['--exec', `"${process.execPath}" slow.cjs && echo survived`, '--timeout=15s']
    const flags = ['--consumer=c', '--drain', '--max-attempts=1', '--dead-letter=failed']
    const worker = start(command, 'consume', 'a', '--data', data, ...flags, ...job)
    // The children share the worker's output, which closes only after the last of them.
    await worker.ended
    assert.match(worker.text, /^began/m)
    assert.doesNotMatch(worker.text, /^survived/m)
  },
}

function goethe(...words) {
  return outputOf(start(command, ...words))
}

async function texts(log, topic) {
  return (await log.read(topic).toArray()).map((event) => event.text())
}

function filesIn(folder) {
  return fs
    .readdirSync(folder, { recursive: true })
    .map((name) => join(folder, name))
    .filter((path) => fs.statSync(path).isFile())
}

async function verified(log) {
  for await (const step of log.verify()) assert.notEqual(step.type, 'problem', step.message)
}
