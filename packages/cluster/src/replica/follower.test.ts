import { expect, test } from 'vitest'
import { DrivenReplica, recordOf, storeOf } from '../../tests-support/driven-replica.js'

test.for([
  { epoch: 5, recoveredLsn: 0, effect: 'halt' },
  { epoch: 5, recoveredLsn: 9, effect: 'halt' },
  { epoch: 5, recoveredLsn: 10, effect: 'fetch-snapshot' },
  { epoch: 6, recoveredLsn: 0, effect: 'fetch-snapshot' },
] as const)(
  'a store with 10 entries up to epoch $epoch is offered a snapshot after epoch 6 recovered $recoveredLsn: $effect',
  ({ epoch, recoveredLsn, effect }) => {
    const journal = { base: { lsn: 10, epoch }, ends: [], sizes: [] }
    const member = new DrivenReplica(
      { clusterId: 'c', seenEpoch: 7 },
      {},
      { journal, appliedLsn: 10 },
    )
    const recovery = { ...storeOf('b'), epoch: 6, lsn: recoveredLsn }
    member.read(recordOf({ epoch: 7, inSync: ['b', 'c'].map(storeOf), recovery }))
    member.heartbeat('b', 7)
    member.hear('b', 7, { type: 'reconciled', request: 1, answer: { type: 'snapshot' } })
    expect((['halt', 'fetch-snapshot'] as const).filter((type) => member.has(type))).toEqual([
      effect,
    ])
  },
)
