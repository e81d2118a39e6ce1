import { describe, expect, it } from 'vitest'
import {
  DrivenReplica,
  leaderOf,
  recordOf,
  settledFacts,
  storeOf,
} from '../../tests-support/driven-replica.js'
import { noFacts } from './durable-facts.js'

describe('a member that does not hear the leader', () => {
  it('asks for the next epoch only when its promise is on disk', () => {
    const member = new DrivenReplica()
    member.read(recordOf())
    member.pass(2_000)
    member.read(recordOf())
    expect(member.has('change-record')).toBe(false)
    expect(member.persist()).toEqual({ ...settledFacts, attempt: { epoch: 6, token: '1' } })
    expect(member.take('change-record')).toMatchObject({
      token: '1',
      record: { epoch: 6, leader: leaderOf('a', 'a#2'), inSync: [storeOf('a'), storeOf('c')] },
    })
  })

  it('keeps the old leader in the set if the set would get too small', () => {
    const member = new DrivenReplica()
    const record = recordOf({ inSync: [storeOf('a'), storeOf('b')] })
    member.read(record)
    member.pass(2_000)
    member.read(record)
    member.persist()
    expect(member.take('change-record').record.inSync).toEqual(record.inSync)
  })

  it('waits as long as another member hears the leader', () => {
    const member = new DrivenReplica()
    member.read(recordOf())
    for (let second = 0; second < 4; second++) {
      member.pass(500)
      member.step({ type: 'leader-heard', epoch: 5 })
    }
    expect(member.has('persist-facts')).toBe(false)
  })

  describe('but receives part of a message', () => {
    /**
     * Returns a member that for 4 s receives part of a message from this process of `b`, while the
     * record stays the same.
     */
    const hearing = (incarnation: string): DrivenReplica => {
      const member = new DrivenReplica()
      member.read(recordOf())
      member.heartbeat('b', 5)
      for (let passedMs = 0; passedMs < 4_000; passedMs += 500) {
        member.pass(500)
        if (member.has('read-record')) member.read(recordOf())
        member.step({ type: 'peer-sends', peer: { ...storeOf('b'), incarnation } })
      }
      return member
    }

    it('waits if the leader sends it', () => {
      const member = hearing('b#1')
      expect(member.has('persist-facts')).toBe(false)
      expect(member.status).toMatchObject({ role: 'follower', hearsLeader: true })
      member.pass(2_000)
      member.read(recordOf())
      expect(member.persist().attempt).toMatchObject({ epoch: 6 })
    })

    it('does not wait if another process sends it', () => {
      expect(hearing('b#2').persist().attempt).toMatchObject({ epoch: 6 })
    })
  })

  it('does nothing while the coordinator does not answer', () => {
    const member = new DrivenReplica()
    member.read(recordOf())
    for (let attempt = 0; attempt < 5; attempt++) {
      member.pass(3_000)
      const { ticket } = member.take('read-record')
      member.step({ type: 'record-read', ticket, result: { type: 'failed', reason: 'away' } })
    }
    expect(member.has('persist-facts')).toBe(false)
  })

  it('lets others take over first if its disk has too little room and another one has enough', () => {
    const asksAfter = (...short: string[]): number => {
      const member = new DrivenReplica()
      member.read(recordOf())
      member.step({ type: 'short-of-room', storeIds: short.map((name) => storeOf(name).storeId) })
      for (let passedMs = 0; passedMs < 9_000; passedMs += 500) {
        if (member.has('read-record')) member.read(recordOf())
        if (member.has('persist-facts')) return passedMs
        member.pass(500)
      }
      return Infinity
    }
    expect(asksAfter()).toBe(2_000)
    expect(asksAfter('a')).toBe(5_000)
    expect(asksAfter('a', 'b', 'c')).toBe(2_000)
  })

  it('never tries if it is not in the in-sync set', () => {
    const member = new DrivenReplica()
    const record = recordOf({ inSync: [storeOf('b'), storeOf('c')] })
    member.read(record)
    for (let reads = 0; reads < 5; reads++) {
      member.pass(3_000)
      member.read(record)
    }
    expect(member.has('persist-facts')).toBe(false)
  })
})

describe('an attempt whose outcome is unknown', () => {
  const unknown = { outcome: 'unknown', cause: 'no answer' } as const

  it('keeps the promise, and asks again while the record is unchanged', () => {
    const member = new DrivenReplica()
    const { ticket } = member.attempt()
    member.step({ type: 'record-changed', ticket, outcome: unknown })
    member.heartbeat('b', 5)
    expect(member.status.role).toBe('candidate')
    member.pass(500)
    member.read(recordOf())
    expect(member.take('change-record')).toMatchObject({ token: '1', record: { epoch: 6 } })
  })

  it('counts as a success if the record turns out to be its own', () => {
    const member = new DrivenReplica()
    const { ticket, record } = member.attempt()
    member.step({ type: 'record-changed', ticket, outcome: unknown })
    member.pass(500)
    member.read(record, '2')
    expect(member.status).toMatchObject({ role: 'leader', epoch: 6 })
  })

  it('is withdrawn when the record has changed without it', () => {
    const member = new DrivenReplica()
    const { ticket } = member.attempt()
    member.step({ type: 'record-changed', ticket, outcome: unknown })
    member.pass(500)
    member.read(recordOf(), '2')
    expect(member.effects.filter(({ type }) => type === 'persist-facts')[0]).toMatchObject({
      facts: { seenEpoch: 5, attempt: undefined },
    })
  })

  it('is repeated only after a pause if it was rejected', () => {
    const member = new DrivenReplica()
    const { ticket } = member.attempt()
    const outcome = { outcome: 'failed', cause: 'forbidden' } as const
    member.step({ type: 'record-changed', ticket, outcome })
    expect(member.has('read-record')).toBe(false)
    member.pass(500)
    member.read(recordOf())
    expect(member.take('change-record')).toMatchObject({ token: '1', record: { epoch: 6 } })
  })

  it('is over when another member leads the epoch that it asked for', () => {
    const member = new DrivenReplica()
    const { ticket } = member.attempt()
    member.step({ type: 'record-changed', ticket, outcome: unknown })
    member.heartbeat('c', 6)
    expect(member.status).toMatchObject({ role: 'follower', leader: 'c', epoch: 6 })
    expect(member.persist()).toEqual({ clusterId: 'c', seenEpoch: 6, attempt: undefined })
  })
})

describe('a member that starts', () => {
  it('answers no leader before it has read the record', () => {
    const member = new DrivenReplica()
    member.heartbeat('b', 5)
    expect(member.has('send')).toBe(false)
    member.read(recordOf())
    member.heartbeat('b', 5)
    expect(member.take('send').message.body.type).toBe('reconcile')
  })

  it('leads again at once, in a new epoch, if its earlier process led', () => {
    const member = new DrivenReplica()
    member.read(recordOf({ leader: leaderOf('a', 'a#1') }))
    member.persist()
    expect(member.take('change-record').record.epoch).toBe(6)
  })

  it('refuses a record older than what it has seen', () => {
    const member = new DrivenReplica()
    member.read(recordOf({ epoch: 4 }))
    expect(member.status.problem).toBe('the record is of epoch 4, but 5 was seen already')
  })

  it('creates a record only if neither it nor any other member ever belonged to a cluster', () => {
    const virgin = new DrivenReplica(noFacts)
    virgin.read(undefined)
    expect(virgin.has('persist-facts')).toBe(false)
    virgin.step({ type: 'peers', members: ['b', 'c'], allVirgin: true })
    virgin.pass(1_000)
    virgin.read(undefined)
    virgin.persist()
    expect(virgin.take('change-record')).toMatchObject({
      token: undefined,
      record: { clusterId: 'new', epoch: 1, inSync: [storeOf('a')], minInSync: 2 },
    })

    const veteran = new DrivenReplica()
    veteran.step({ type: 'peers', members: ['b', 'c'], allVirgin: true })
    veteran.read(undefined)
    expect(veteran.has('persist-facts')).toBe(false)
    expect(veteran.status.problem).toContain('only an operator may make a new one')
  })

  it('leads alone, in a new epoch, when an operator says so', () => {
    const member = new DrivenReplica()
    member.read(undefined)
    member.recover()
    member.pass(1_000)
    member.read(undefined)
    member.persist()
    expect(member.take('change-record').record).toMatchObject({
      clusterId: 'c',
      epoch: 1_005,
      inSync: [storeOf('a')],
      recovery: { ...storeOf('a'), epoch: 1_005, lsn: 0 },
    })
  })

  it('no longer reports that the record is gone once it has created another one', () => {
    const member = new DrivenReplica()
    member.read(undefined)
    member.recover()
    member.pass(1_000)
    member.read(undefined)
    expect(member.status.problem).toContain('the record of the cluster is gone')
    member.persist()
    const { ticket } = member.take('change-record')
    member.step({ type: 'record-changed', ticket, outcome: { outcome: 'changed', token: 'T2' } })
    expect(member.status).toMatchObject({ role: 'leader', problem: undefined })
  })

  it('leads in the next epoch, when an operator says so and the record has the last one', () => {
    const member = new DrivenReplica()
    member.recover()
    member.read(recordOf({ inSync: [storeOf('b'), storeOf('c')] }))
    member.persist()
    expect(member.take('change-record').record.epoch).toBe(6)
  })

  it('leaves the record of another cluster alone, whatever an operator says', () => {
    const member = new DrivenReplica()
    member.recover()
    member.read(recordOf({ clusterId: 'other' }))
    member.pass(3_000)
    expect(member.has('persist-facts')).toBe(false)
    expect(member.status).toMatchObject({
      clusterId: 'c',
      problem: 'the record is that of cluster other, this store belongs to c',
    })
  })

  it('ignores an operator if another leader has begun an epoch since', () => {
    const member = new DrivenReplica()
    member.recover()
    member.read(recordOf({ epoch: 6, inSync: [storeOf('b'), storeOf('c')] }))
    member.persist()
    member.pass(3_000)
    expect(member.has('persist-facts')).toBe(false)
    expect(member.has('change-record')).toBe(false)
  })

  it('forgets what an operator wanted as soon as somebody leads', () => {
    const member = new DrivenReplica()
    const record = recordOf({ inSync: [storeOf('b'), storeOf('c')] })
    member.read(record)
    member.recover()
    const { ticket } = member.take('read-record')
    member.heartbeat('b', 5)
    member.step({ type: 'record-read', ticket, result: { type: 'failed', reason: 'away' } })
    member.pass(3_000)
    member.read(record)
    expect(member.has('persist-facts')).toBe(false)
    expect(member.status.role).toBe('follower')
  })

  it.each([
    [9_000, 'still tries', true],
    [10_000, 'no longer tries', false],
  ])('%i ms after an operator made it lead, while the coordinator was away, %s', (ms, _, tries) => {
    const member = new DrivenReplica()
    const record = recordOf({ inSync: [storeOf('b'), storeOf('c')] })
    member.read(record)
    member.recover()
    const { ticket } = member.take('read-record')
    member.step({ type: 'record-read', ticket, result: { type: 'failed', reason: 'away' } })
    member.pass(ms)
    member.read(record)
    expect(member.has('persist-facts')).toBe(tries)
  })

  it('does not lead if its promise is on disk only after the deadline of the operator', () => {
    const member = new DrivenReplica()
    member.recover()
    member.read(recordOf({ inSync: [storeOf('b'), storeOf('c')] }))
    member.pass(10_000)
    expect(member.persist().attempt?.epoch).toBe(6)
    expect(member.has('change-record')).toBe(false)
  })
})
