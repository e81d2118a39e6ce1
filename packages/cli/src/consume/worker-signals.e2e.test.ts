import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { openLog } from '@goethe/store'
import { beforeEach, describe, expect, onTestFinished, test } from 'vitest'
import { bundledMain } from '../../tests-support/goethe-process.js'
import { temporaryFolder } from '../../tests-support/temporary-folder.js'

describe.skipIf(process.platform === 'win32')('a worker in a terminal', () => {
  let cwd: string

  beforeEach(async () => {
    const { folder, remove } = await temporaryFolder()
    cwd = folder
    await using log = await openLog(join(cwd, 'log'))
    await log.append('jobs', 'x'.repeat(1_000_000))
    return remove
  })

  /** Starts a worker in its own process group, as a shell does, and waits for its first output. */
  async function start(...options: string[]) {
    const args = 'consume jobs --data log -c w --max-attempts 1 --dead-letter dead'.split(' ')
    const worker = spawn(process.execPath, [bundledMain, ...args, ...options], {
      cwd,
      detached: true,
    })
    onTestFinished(() => void worker.kill('SIGKILL'))
    // This also waits for the commands, because they share the worker's output.
    const closed = once(worker, 'close')
    await once(worker.stdout, 'readable')
    const signal = (name: string): void => {
      process.kill(-worker.pid!, name)
      worker.stdout.resume()
    }
    return { worker, closed, signal }
  }

  async function left() {
    await using log = await openLog(join(cwd, 'log'))
    const dead = await log.read('dead').toArray()
    return { lag: await log.cursor('jobs', 'w').lag(), dead: dead.length }
  }

  const command = 'cat >/dev/null; echo begins; until test -e go; do sleep 0.05; done'

  test('Ctrl-C waits for a running command', async () => {
    const { closed, signal } = await start('--exec', command)
    signal('SIGINT')
    await writeFile(join(cwd, 'go'), '')
    expect(await closed).toEqual([130, null])
    expect(await left()).toEqual({ lag: 0, dead: 0 })
  })

  test.each(['SIGHUP', 'SIGKILL'])('no command outlives it after %s', async (name) => {
    const { closed, signal } = await start('--exec', `(${command}) | cat`)
    signal(name)
    expect(await closed).toEqual([null, name])
  })

  test('events behind the line that a reader has left lose no attempt', async () => {
    {
      await using log = await openLog(join(cwd, 'log'))
      await log.append('jobs', 'unprinted')
    }
    const { worker, closed } = await start('--json', '--max-attempts', '3')
    worker.stdout.destroy()
    await closed
    await using log = await openLog(join(cwd, 'log'))
    const consumer = log.consumer('jobs', 'w')
    const taken = [...(await consumer.take(1)), ...(await consumer.take(1))]
    expect(taken.find(({ event }) => event.sequence === 2)?.attempt).toBe(1)
  })

  describe.each([
    ['a first attempt comes again', '2', { lag: 1, dead: 0 }],
    ['a last attempt becomes a dead letter', '1', { lag: 0, dead: 1 }],
  ])('%s', (_, attempts, outcome) => {
    test('if Ctrl-C ends its command with --tty', async () => {
      const { closed, signal } = await start('--max-attempts', attempts, '--tty', '--exec', command)
      signal('SIGINT')
      expect(await closed).toEqual([130, null])
      expect(await left()).toEqual(outcome)
    })

    test.each(['--json', '--exec=cat; cat /dev/zero'])(
      'if the reader of %s exits',
      async (option) => {
        const { worker, closed } = await start('--max-attempts', attempts, option)
        worker.stdout.destroy()
        expect(await closed).toEqual([0, null])
        expect(await left()).toEqual(outcome)
      },
    )
  })
})
