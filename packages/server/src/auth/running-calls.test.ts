import { GoetheError } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { expect, test } from 'vitest'
import type { Grant, Identity } from '../identity.js'
import { RunningCalls } from './running-calls.js'

const orders: Grant = { topics: 'orders-*', rights: ['read', 'append'] }

function begun(identity: Partial<Identity> = {}, outlivesExpiry = false) {
  const clock = manualClock(new Date(0))
  const calls = new RunningCalls(clock)
  const ends: string[] = []
  let now: () => Promise<Identity> = () => Promise.reject(new Error('not asked'))
  const caller: Identity = { name: 'token:me', grants: [orders], ...identity }
  const leave = calls.begin({
    identity: caller,
    identify: () => now(),
    end: ({ code, message }) => ends.push(`${code} ${message}`),
    outlivesExpiry,
  })
  const recheck = async (next: () => Promise<Identity>): Promise<string[]> => {
    now = next
    await calls.recheck()
    return ends
  }
  return { clock, ends, leave, recheck, caller }
}

test('a call ends when the credentials of its caller expire', () => {
  const { clock, ends } = begun({ expiresAtMs: 5000 })
  clock.advance(4999)
  expect(ends).toEqual([])
  clock.advance(1)
  expect(ends).toEqual(['GOETHE_CANCELLED The credentials of this caller have expired: call again'])
})

test('a call that does one task may outlive the credentials, and an ended call is left alone', () => {
  const backup = begun({ expiresAtMs: 5000 }, true)
  const over = begun({ expiresAtMs: 5000 })
  over.leave()
  for (const { clock, ends } of [backup, over]) {
    clock.advance(10_000)
    expect(ends).toEqual([])
  }
})

test('a call continues while its caller has at least the same rights', async () => {
  const { recheck, caller } = begun()
  expect(await recheck(async () => caller)).toEqual([])
  const more: Grant = { topics: '*', rights: ['read', 'append', 'admin'] }
  expect(await recheck(async () => ({ ...caller, grants: [more] }))).toEqual([])
})

test.each<[string, Partial<Identity>]>([
  ['has lost a right', { grants: [{ topics: 'orders-*', rights: ['read'] }] }],
  ['has it in fewer topics', { grants: [{ topics: 'orders-1', rights: ['read', 'append'] }] }],
  ['is somebody else by now', { name: 'token:you' }],
])('a call ends when its caller %s', async (_title, change) => {
  const { recheck, caller } = begun()
  expect(await recheck(async () => ({ ...caller, ...change }))).toEqual([
    'GOETHE_CANCELLED The permissions of this caller have changed: call again',
  ])
})

test('a call ends when its caller is no longer known', async () => {
  const { recheck } = begun()
  const refusal = new GoetheError('GOETHE_UNAUTHENTICATED', 'The token is not valid')
  expect(await recheck(() => Promise.reject(refusal))).toEqual([
    'GOETHE_CANCELLED The credentials of this caller were removed: call again',
  ])
})

test('a call continues while the token issuer does not answer', async () => {
  const { recheck } = begun()
  const away = new GoetheError('GOETHE_UNAVAILABLE', 'The keys cannot be had')
  expect(await recheck(() => Promise.reject(away))).toEqual([])
})
