import { GoetheError } from '@goethe/core'
import { expect, it } from 'vitest'
import { type LeaderSeen, MemberRefusals } from './member-refusals.js'

const other = {
  member: 'goethe-0',
  address: 'goethe-0:1337',
  url: undefined,
  self: false,
  suspected: false,
}

const following: LeaderSeen['replica'] = {
  role: 'follower',
  epoch: 3,
  leader: 'goethe-0',
  hearsLeader: true,
  namedLeader: undefined,
  inSync: [
    { member: 'goethe-0', storeId: 'a' },
    { member: 'goethe-1', storeId: 'b' },
  ],
  problem: undefined,
}

function seen(
  replica: Partial<LeaderSeen['replica']> = {},
  members: Partial<LeaderSeen['members']> = {},
): LeaderSeen {
  return {
    replica: { ...following, ...replica },
    members: {
      get: (name) => (name === other.member ? other : undefined),
      leaderSince: () => undefined,
      ...members,
    },
    coordinator: { name: 'etcd', answers: true },
  }
}

const elsewhere = (status: LeaderSeen | undefined): GoetheError =>
  new MemberRefusals({ status: () => status, retryDelayMs: 250 }).elsewhere()

it('a follower names the leader and its addresses', () => {
  expect(elsewhere(seen())).toMatchObject({
    code: 'GOETHE_NOT_LEADER',
    message: 'goethe-0 is the leader: send writes and linearizable reads to goethe-0:1337',
    details: { leader: 'goethe-0:1337' },
  })
  const url = 'https://goethe-0:1338'
  expect(elsewhere(seen({}, { get: () => ({ ...other, url }) }))).toMatchObject({
    message:
      'goethe-0 is the leader: send writes and linearizable reads to goethe-0:1337, over HTTP at ' +
      'https://goethe-0:1338',
    details: { leader: 'goethe-0:1337', leaderUrl: url },
  })
})

it('a member without a leader names the one that leads in its epoch or a later one', () => {
  const epochs: number[] = []
  const leaderSince = (epoch: number) => {
    epochs.push(epoch)
    return other
  }
  const error = elsewhere(seen(nobody, { leaderSince }))
  expect(error).toMatchObject({ code: 'GOETHE_NOT_LEADER', details: { leader: other.address } })
  expect(epochs).toEqual([3])
})

const silent = { hearsLeader: false } as const
const nobody = { role: 'candidate', leader: undefined } as const

it.each([
  ['there is no member yet', undefined, 'This member is starting'],
  [
    'nobody leads',
    seen(nobody),
    'The cluster has no leader at the moment; a member in sync takes over by itself within seconds',
  ],
  [
    'the leader is silent',
    seen({ ...silent, inSync: [{ member: 'goethe-1', storeId: 'b' }] }, { get: () => other }),
    'The last leader, goethe-0, does not respond; a member in sync takes over by itself within seconds',
  ],
])('says to retry at once while %s', (_, status, message) => {
  expect(elsewhere(status)).toMatchObject({
    code: 'GOETHE_UNAVAILABLE',
    message,
    details: { retryDelayMs: 250 },
  })
})

const noEtcd = { name: 'etcd', answers: false }

it.each([
  ['the coordinator is away', { ...seen(silent), coordinator: noEtcd }, 'without etcd, which does'],
  [
    'all that may lead are gone',
    seen(silent, { get: () => ({ ...other, suspected: true }) }),
    'start goethe-0 or goethe-1 again',
  ],
  [
    'the others refuse this member',
    seen({ ...nobody, problem: 'another secret' }),
    'see /readyz for the reason',
  ],
  [
    'the one that is named to lead is silent',
    seen({ ...silent, namedLeader: 'goethe-0' }),
    'there is no automatic failover',
  ],
  [
    'the one that is named to lead does not',
    seen({ ...nobody, namedLeader: 'goethe-2' }),
    'cluster.leader names goethe-2, which is not leading now',
  ],
])('says to retry later while %s', (_, status, message) => {
  const error = elsewhere(status)
  expect(error.message).toContain(message)
  expect(error).toMatchObject({ code: 'GOETHE_UNAVAILABLE', details: { retryDelayMs: 2500 } })
})
