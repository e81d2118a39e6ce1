import { execFile } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { describe, expect, test } from 'vitest'
import { hasEtcd } from './cluster.mjs'
import { lossesAt } from './find-losses.mjs'

const main = fileURLToPath(new URL('main.mjs', import.meta.url))

// The example starts five processes, one of them twice, and the machine may be busy.
const timeout = 300_000

describe('killing the leader under load', () => {
  test.skipIf(!hasEtcd)(
    'loses no acknowledged event (needs etcd-server)',
    { timeout },
    async () => {
      const { stdout, stderr } = await promisify(execFile)(process.execPath, [
        main,
        '--kill-leader',
      ])
      expect(stderr).toBe('')
      const [, old] = /^(goethe-\d) led\. It was killed/m.exec(stdout)!
      const [, next] = /^(goethe-\d) leads\. Appends went on/m.exec(stdout)!
      expect(next).not.toBe(old)
      expect(stdout).toMatch(/^Nothing was lost: /m)
    },
  )

  test('loses none without etcd, where the same member leads again', { timeout }, async () => {
    const { stdout } = await promisify(execFile)(process.execPath, [main, '--kill-leader'], {
      env: { ...process.env, PATH: '' },
    })
    expect(stdout).toMatch(/^etcd is not in PATH/)
    expect(stdout).toMatch(/^goethe-0 leads\. Appends went on/m)
    expect(stdout).toMatch(/^Nothing was lost: /m)
  })
})

describe('the search for losses', () => {
  const event = (sequence: number, number: number, id = BigInt(sequence)) => ({
    sequence,
    id,
    text: () => `${number}`,
  })
  const acknowledged = new Map([
    [0, 1n],
    [1, 2n],
  ])

  test.each([
    ['nothing', [event(1, 0), event(2, 1)], []],
    ['a missing event', [event(1, 0)], ['here has not got 1']],
    ['a duplicate', [event(1, 0), event(2, 1), event(3, 1)], [/twice/, /under another id/]],
    ['a gap', [event(1, 0), event(3, 1, 2n)], [/gap/]],
    ['another id', [event(1, 0), event(2, 1, 7n)], [/under another id/]],
    ['another order', [event(1, 1, 2n), event(2, 0, 1n)], [/out of order/]],
    [
      'an event that nobody appended',
      [event(1, 0), event(2, 1), event(3, 2)],
      [/nobody has appended/],
    ],
  ])('finds %s', (_, events, expected) => {
    const losses = lossesAt('here', events, acknowledged)
    expect(losses).toEqual(expected.map((text) => expect.stringMatching(text) as string))
  })
})
