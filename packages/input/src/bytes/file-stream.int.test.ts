import { execFileSync } from 'node:child_process'
import { mkdtemp, open, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { expect, onTestFinished, test } from 'vitest'
import { openInput } from './input.js'

test.runIf(process.platform === 'linux').for(['its writer', 'a signal'])(
  'a named pipe waits for its writer, and %s ends it',
  async (cause) => {
    const folder = await mkdtemp(join(tmpdir(), 'goethe-pipe-'))
    onTestFinished(() => rm(folder, { recursive: true }))
    const path = join(folder, 'pipe')
    execFileSync('mkfifo', [path])
    const stop = new AbortController()
    const input = await openInput(path, { input: Readable.from([]), signal: stop.signal })
    const chunks = input[Symbol.asyncIterator]()
    const first = chunks.next()
    const writer = await open(path, 'w')
    onTestFinished(() => writer.close())
    await writer.write('Faust\n')
    expect(String((await first).value)).toBe('Faust\n')
    const second = chunks.next().then(
      ({ done }) => done,
      (error: Error) => error.name,
    )
    if (cause === 'a signal') stop.abort()
    else await writer.close()
    expect(await second).toBe(cause === 'a signal' ? 'AbortError' : true)
  },
)
