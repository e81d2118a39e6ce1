import { createHash } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { type TestServer, startTestServer } from '../../../server/tests-support/test-server.js'
import { runGoethe } from '../../tests-support/run-goethe.js'

const rights = ['read', 'append', 'consume', 'admin'] as const

let server: TestServer

beforeAll(async () => {
  const token = (name: string, topics: string, allowed: readonly string[]) => ({
    name,
    sha256: createHash('sha256').update(name).digest('hex'),
    grants: [{ topics, rights: allowed }],
  })
  const tokens = [
    token('everything', '*', rights),
    ...rights.map((right) => token(right, 'orders', [right])),
  ]
  server = await startTestServer({ flags: { authTokens: JSON.stringify(tokens) } })
})
afterAll(() => server[Symbol.asyncDispose]())

/** The commands run in this order. The last one removes the topic. */
test.each([
  ['append', 'append orders Faust Egmont Clavigo'],
  ['read', 'read orders'],
  ['read', 'describe orders'],
  ['read', 'histogram orders'],
  ['read', 'seek orders seq:2'],
  ['read', 'topics'],
  ['read', 'retention orders'],
  ['consume', 'cursors orders'],
  ['consume', 'consume orders --consumer billing --drain'],
  ['consume', 'seek orders seq:2 --consumer billing'],
  ['consume', 'topics'],
  ['consume', 'delete orders --consumer billing --yes'],
  ['admin', 'cursors orders'],
  ['admin', 'topics'],
  ['admin', 'retention orders --count 2'],
  ['admin', 'retention orders --clear'],
  ['admin', 'trim orders --before seq:2 --yes'],
  ['admin', 'delete orders --yes'],
])('the right to %s is enough for: goethe %s', async (right, line) => {
  const { stderr, code } = await goethe(right, line)
  expect({ code, stderr: code === 0 ? '' : stderr }).toEqual({ code: 0, stderr: '' })
})

test('a caller without the right to read is told that the number of removed events is unknown', async () => {
  await goethe('everything', 'append orders Faust')
  expect((await goethe('admin', 'trim orders --before now --yes')).stderr).toContain(
    "is unknown: Missing permission 'read' on 'orders'",
  )
  expect((await goethe('everything', 'read orders')).stdout).toBe('')
})

test('a dry run names the permission that it lacks', async () => {
  await goethe('everything', 'append orders Faust')
  const { stderr } = await goethe('read', 'trim orders --before end --dry-run')
  expect(stderr).toContain("Missing permission 'consume' on 'orders'")
})

function goethe(token: string, line: string) {
  const address = `goethe://127.0.0.1:${server.server.addresses.grpc.port}`
  const environment = { GOETHE_SERVER: address, GOETHE_TOKEN: token }
  return runGoethe(line.split(' '), { environment })
}
