import { EventEmitter } from 'node:events'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { PassThrough } from 'node:stream'
// LevelDB chooses its addon by the platform, so it has to load first.
import '@goethe/server/store'
import { expect, test } from 'vitest'
import { likeWindows } from '../../cluster/tests-support/like-windows.js'
import { tempFolder } from '../../core/tests-support/temp-folder.js'
import { onEndSignal } from './end-signals.js'
import { NewFile } from './new-file.js'
import { Output } from './output/output.js'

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
