import { expect, test } from 'vitest'
import { CursorShell, type CursorTransport } from './cursor-shell.js'

interface SentCommit {
  session: number | undefined
  resolve(session: number): void
  reject(error: Error): void
}

/** Begins three commits at once, on a transport that the test answers. */
function threeCommits(keepsOrder: boolean, held?: number) {
  const sent: SentCommit[] = []
  const transport: Partial<CursorTransport> = {
    keepsOrder,
    commit: (_event, session) =>
      new Promise((resolve, reject) => sent.push({ session, resolve, reject })),
    seek: () => Promise.resolve(9),
  }
  const cursor = new CursorShell('t', 'c', { session: held }, () => transport as CursorTransport)
  const commits = [1, 2, 3].map((sequence) => cursor.commit({ id: BigInt(sequence), sequence }))
  return { cursor, commits, sent, sessions: () => sent.map(({ session }) => session) }
}

test('commits wait for the session of the one that takes over the cursor', async () => {
  const { commits, sent, sessions } = threeCommits(true)
  expect(sessions()).toEqual([undefined])
  sent[0]!.resolve(7)
  await commits[0]
  sent[1]!.resolve(7)
  await commits[1]
  expect(sessions()).toEqual([undefined, 7, 7])
})

test('after a refused takeover, only the next commit tries again', async () => {
  const { commits, sent, sessions } = threeCommits(true)
  sent[0]!.reject(new Error('refused'))
  await expect(commits[0]).rejects.toThrow('refused')
  expect(sessions()).toEqual([undefined, undefined])
})

test('an owner sends its commits at once only if the transport keeps their order', () => {
  expect(threeCommits(true, 7).sessions()).toEqual([7, 7, 7])
  expect(threeCommits(false, 7).sessions()).toEqual([7])
})

test('the late answer to a commit does not undo the session of a seek', async () => {
  const { cursor, commits, sent } = threeCommits(true, 7)
  await cursor.seek('start')
  sent[0]!.resolve(7)
  await commits[0]
  expect(cursor.session).toBe(9)
})

test('a queued commit keeps the point that the read had at its call', async () => {
  let point = 'first read'
  const sent: unknown[] = []
  const transport: Partial<CursorTransport> = {
    point: () => point,
    commit: async (_event, _session, own) => sent.push(own),
  }
  const cursor = new CursorShell('t', 'c', { session: 7 }, () => transport as CursorTransport)
  const commits = [1, 2].map((sequence) => cursor.commit({ id: BigInt(sequence), sequence }))
  point = 'second read'
  await Promise.all(commits)
  expect(sent).toEqual(['first read', 'first read'])
})

test('a read goes out after the earlier calls, unless its signal fires', async () => {
  const sent: unknown[] = []
  let answer!: (session: number) => void
  const transport: Partial<CursorTransport> = {
    commit: () => new Promise((resolve) => (answer = resolve)),
    seek: async () => sent.push('seek'),
    async begin(_from, signal) {
      if (signal?.aborted) throw new Error('aborted')
      return { id: 0n, sequence: 0, session: sent.push('begin') }
    },
  }
  const cursor = new CursorShell('t', 'c', { session: 7 }, () => transport as CursorTransport)
  const calls = [cursor.commit({ id: 1n, sequence: 1 }), cursor.seek('start'), cursor.begin()]
  const reading = new AbortController()
  const aborted = cursor.begin('start', reading.signal)
  reading.abort()
  await expect(aborted).rejects.toThrow('aborted')
  expect(sent).toEqual([])
  answer(7)
  await Promise.all(calls)
  expect(sent).toEqual(['seek', 'begin'])
})
