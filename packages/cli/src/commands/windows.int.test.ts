import childProcess, { type ChildProcess } from 'node:child_process'
import { EventEmitter } from 'node:events'
import { readFile } from 'node:fs/promises'
import { syncBuiltinESMExports } from 'node:module'
import { join } from 'node:path'
import { PassThrough } from 'node:stream'
// LevelDB chooses its addon by the platform, so it has to load first.
import '@goethe/server/store'
import { expect, onTestFinished, test, vi } from 'vitest'
import { likeWindows } from '../../../cluster/tests-support/like-windows.js'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { runGoethe } from '../../tests-support/run-goethe.js'
import { onEndSignal } from '../end-signals.js'
import { NewFile } from '../backup/new-file.js'
import { Output } from '../output/output.js'
import { stopChild } from '../consume/stop-child.js'

test('a backup gets its name with the traits of Windows', async () => {
  await using folder = await tempFolder()
  using windows = likeWindows()
  const path = join(folder.path, 'log.backup')
  const file = await NewFile.create(path)
  await file.write(Buffer.from('Faust'))
  await file.finish(path)
  expect([await readFile(path, 'utf8'), windows.refusedRenames]).toEqual(['Faust', 1])
})

test.for([
  { platform: 'win32', codes: [130, 143] },
  { platform: 'darwin', codes: [] },
])('Ctrl-Break and SIGHUP end a command on $platform with $codes', ({ platform, codes }) => {
  const source = Object.assign(new EventEmitter(), { platform })
  const ended: number[] = []
  onEndSignal(({ exitCode }) => ended.push(exitCode), source)
  source.emit('SIGBREAK')
  source.emit('SIGHUP')
  expect(ended).toEqual(codes)
})

test.for(['EPIPE', 'EOF', 'ENOTCONN'])('%s means that the reader has exited', (code) => {
  const stream = new PassThrough()
  const output = new Output(stream, {})
  stream.emit('error', Object.assign(new Error(code), { code }))
  expect(output.closed).toBe(true)
})

test('Windows ends the children of a command before the shell that leads to them', async () => {
  const calls: string[] = []
  const execFile = (file: string, words: string[], _options: object, done: () => void): void => {
    setImmediate(() => {
      calls.push([file, ...words].join(' '))
      done()
    })
  }
  onTestFinished(syncBuiltinESMExports)
  using _spy = vi.spyOn(childProcess, 'execFile').mockImplementation(execFile as never)
  using _windows = likeWindows()
  const shell = { pid: 17, exitCode: null, signalCode: null, kill: () => calls.push('kill') }
  await stopChild(shell as unknown as ChildProcess, false, 0)
  expect(calls).toEqual([expect.stringMatching(/System32\\taskkill.exe \/pid 17 \/t \/f$/), 'kill'])
})

test.for([
  { payloads: ["'{item:Faust}'", "'[1]'"], warnings: 1 },
  { payloads: ["'{item:", "Faust}'"], warnings: 1 },
  { payloads: ['{item:Faust}'], warnings: 1 },
  { payloads: [], input: `'{"item":"Faust"}' \r\n`, warnings: 1 },
  { payloads: ['{"item":"Faust"}', '{}', "'Faust'", '[12:00] Faust', '{name}'], warnings: 0 },
])(
  'append gives $warnings warnings of lost quotes for $payloads',
  async ({ payloads, input = '', warnings }) => {
    await using folder = await tempFolder()
    const { code, stderr } = await runGoethe(
      ['append', 'orders', ...payloads, '--data', folder.path],
      { input },
    )
    expect([code, stderr.split('GOETHE_LOST_QUOTES').length - 1]).toEqual([0, warnings])
  },
)
