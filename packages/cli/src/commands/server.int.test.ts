import { join } from 'node:path'
import { readFile } from 'node:fs/promises'
import { beforeEach, describe, expect, test } from 'vitest'
import { EventLog, GoetheError } from '@goethe/core'
import { CopyLevel } from '../../../core/tests-support/copy-level.js'
import { freePort } from '../../../core/tests-support/free-ports.js'
import { TestServer, memoryLog } from '../../../client/tests-support/test-server.js'
import { commitLines } from '../../tests-support/commits.js'
import { type RunOptions, jsonLines, runGoethe } from '../../tests-support/run-goethe.js'
import { temporaryFolder } from '../../tests-support/temporary-folder.js'

describe('with a server', () => {
  let server: TestServer

  beforeEach(async () => {
    const log = await memoryLog()
    server = await TestServer.start(log)
    return async () => {
      await server.stop()
      await log.close()
    }
  })

  test('appended events can be read and described', async () => {
    expect(await json('append', 'orders', 'Faust', 'Egmont')).toMatchObject([
      { topic: 'orders', count: 2, firstSequence: 1, lastSequence: 2, durability: 'memory' },
    ])
    expect(await json('read', 'orders', '--tail', '1')).toMatchObject([{ payload: 'Egmont' }])
    expect(await json('topics')).toMatchObject([{ topic: 'orders', count: 2 }])
    expect(await json('histogram', '*', '-i', '1d')).toMatchObject([{ count: 2 }])
    expect(await goethe(['read', 'order'])).toMatchObject({ code: 3 })
    expect(await goethe(['append', 'orders', 'x', '--expect', '1'])).toMatchObject({ code: 4 })
  })

  test('events keep their type, tags and metadata, and conditions hold', async () => {
    const placed = ['--type', 'OrderPlaced', '--tag', 'order:17', '--meta', 'user=anna']
    const once = [...placed, '--unless-tag', 'order:17']
    expect(await goethe(['append', 'orders', 'Faust', ...once])).toMatchObject({ code: 0 })
    expect(await goethe(['append', 'orders', 'Faust', ...once])).toMatchObject({ code: 4 })
    await goethe(['append', 'orders', 'plain'])
    expect(await json('read', '*', '--tag', 'order:17')).toMatchObject([
      { type: 'OrderPlaced', tags: ['order:17'], metadata: { user: 'anna' }, payload: 'Faust' },
    ])
    const { stdout: input } = await goethe(['read', 'orders'])
    await goethe(['append', 'copy', '--format', 'events'], { input })
    expect(await json('consume', 'copy', '-c', 'x', '--drain')).toMatchObject([
      { type: 'OrderPlaced', tags: ['order:17'], metadata: { user: 'anna' }, payload: 'Faust' },
      { payload: 'plain' },
    ])
  })

  test('a linearizable read goes to the leader if a follower refuses it', async () => {
    const behind = new CopyLevel()
    const details = { leader: server.address.replace('goethe://', '') }
    behind.answer = () =>
      Promise.reject(new GoetheError('GOETHE_NOT_LEADER', 'Ask the leader', { details }))
    const follower = await TestServer.start(await EventLog.open(behind))
    const at = ['--server', follower.address]
    try {
      await goethe(['append', 'orders', 'Faust'])
      expect(await runGoethe(['read', 'orders', ...at])).toMatchObject({ code: 3 })
      const newest = [...at, '--consistency', 'linearizable', '--json']
      const read = await runGoethe(['read', 'orders', '--tail', '1', ...newest])
      expect(jsonLines(read.stdout)).toMatchObject([{ payload: 'Faust' }])
      const described = await runGoethe(['describe', 'orders', ...newest])
      expect(jsonLines(described.stdout)).toMatchObject([{ count: 1 }])
      const wrong = await runGoethe(['read', 'orders', ...at, '--consistency', 'strong'])
      expect(wrong).toMatchObject({ code: 2 })
    } finally {
      await follower.stop(0)
      await follower.log.close()
    }
  })

  test('an import keeps its order, and continues where it was interrupted', async () => {
    const lines = commitLines(5000)
    const fields = ['--topic-field', 'source', '--time-field', 'time']
    const input = (count: number) => ({ input: lines.slice(0, count).join('\n') })
    await goethe(['import', ...fields], input(2500))
    const { stdout } = await goethe(['import', ...fields, '--resume'], input(5000))
    expect(JSON.parse(stdout)).toMatchObject({ count: 2500, skipped: 2500 })
    expect((await json('read', '*')).map(({ payload }) => payload)).toEqual(lines)
  })

  test('lines keep their order', async () => {
    const lines = Array.from({ length: 20_000 }, (_, index) => `event ${index}`)
    await goethe(['append', 'orders'], { input: lines.join('\n') })
    expect((await goethe(['read', 'orders', '--payloads'])).stdout).toBe(`${lines.join('\n')}\n`)
  })

  test('following ends with Ctrl-C', async () => {
    await goethe(['append', 'orders', 'Faust'])
    const run = await goethe(['read', 'orders', '--follow'], { interruptAt: 'Faust' })
    expect(run).toMatchObject({ code: 130, stderr: '' })
  })

  test('events are consumed, and consumers can be moved', async () => {
    await goethe(['append', 'orders', 'Faust', 'Egmont'])
    expect(await json('consume', 'orders', '-c', 'x', '--drain')).toHaveLength(2)
    expect(await json('cursors')).toMatchObject([{ consumer: 'x', sequence: 2, lag: 0 }])
    await goethe(['seek', 'orders', 'start', '--consumer', 'x'])
    expect(await json('consume', 'orders', '-c', 'x', '--limit', '1')).toMatchObject([
      { payload: 'Faust', attempt: 1 },
    ])
    expect(await json('cursors')).toMatchObject([{ sequence: 1, lag: 1 }])
    const run = await goethe(['consume', 'orders', '-c', 'x'], { interruptAt: 'Egmont' })
    expect(run).toMatchObject({ code: 130, stderr: '' })
  })

  test('a backup of a server can be restored into a directory', async () => {
    await goethe(['append', 'orders', 'Faust', 'Egmont'])
    const { folder, remove } = await temporaryFolder()
    try {
      expect(await json('backup', join(folder, 'b'))).toMatchObject([{ events: 2 }])
      const data = ['--data', join(folder, 'copy')]
      await goethe(['restore', join(folder, 'b'), ...data], { environment: {} })
      expect((await goethe(['read', 'orders', ...data])).stdout).toBe(
        (await goethe(['read', 'orders'])).stdout,
      )
      expect(await readFile(join(folder, 'b'))).not.toHaveLength(0)
    } finally {
      await remove()
    }
  })

  test('events are trimmed, limited by retention, and deleted', async () => {
    await goethe(['append', 'orders', 'Faust', 'Egmont'])
    expect(await json('trim', 'orders', '-b', 'seq:2', '--yes')).toMatchObject([{ count: 1 }])
    expect(await json('retention', 'orders', '--count', '5')).toEqual([
      { topic: 'orders', retention: { count: 5 } },
    ])
    expect(await json('verify')).toMatchObject([{ problems: 0 }])
    expect(await goethe(['delete', 'orders', '--yes'])).toMatchObject({ code: 0 })
    expect(await json('topics')).toEqual([])
  })

  test('bench measures a server, and leaves no topic behind', async () => {
    expect(await json('bench', '--events', '300', '--batch', '10')).toHaveLength(4)
    expect(await json('topics')).toEqual([])
  })

  test('the doctor finds no fault', async () => {
    const { code, stdout } = await goethe(['doctor', '--text'])
    expect(stdout).toMatch(/^✓ network /m)
    expect(stdout).toMatch(/^✓ clock /m)
    expect(stdout).not.toMatch(/^✗/m)
    expect(code).toBe(0)
  })

  function goethe(args: readonly string[], options: RunOptions = {}) {
    return runGoethe(args, { environment: { GOETHE_SERVER: server.address }, ...options })
  }

  async function json(...args: string[]): Promise<Record<string, unknown>[]> {
    return jsonLines((await goethe(args)).stdout)
  }
})

describe('without a server', () => {
  test('a command gives advice', async () => {
    const { code, stderr } = await runGoethe(['topics', '--server', await freeAddress()])
    expect(code).toBe(1)
    expect(stderr).toContain('GOETHE_UNAVAILABLE')
    expect(stderr).toContain(
      'Pass the address of another server with --server, or open a directory with --data DIRECTORY',
    )
  })

  test('the doctor reports that nothing answers', async () => {
    const { code, stdout } = await runGoethe(['doctor', '--text', '--server', await freeAddress()])
    expect(code).toBe(1)
    expect(stdout).toMatch(/^✗ network +No server answers at 127\.0\.0\.1:\d+ \(ECONNREFUSED\)\.$/m)
  })

  test('an invalid address is wrong usage', async () => {
    const { code, stderr } = await runGoethe(['topics', '--server', 'http://localhost'])
    expect(code).toBe(2)
    expect(stderr).toContain('An address must start with goethe://')
  })
})

/** Returns an address at which nothing listens. */
async function freeAddress(): Promise<string> {
  return `goethe://127.0.0.1:${await freePort()}`
}
