import { describe, expect, it } from 'vitest'
import { DrivenReplica, settledFacts } from '../../tests-support/driven-replica.js'
import { defaultLimits, defaultTimes } from './options.js'

const limits = { ...defaultLimits, bytesKept: 200, bytesKeptMax: 500 }

/** Member `a`, which leads epoch 6 with `c`. Entry 1 marks the epoch, and is applied. */
function leader(): DrivenReplica {
  const member = new DrivenReplica(settledFacts, {
    limits,
    times: { ...defaultTimes, keptMs: 500 },
  })
  const { ticket } = member.attempt()
  member.step({ type: 'record-changed', ticket, outcome: { outcome: 'changed', token: '2' } })
  member.step({ type: 'journal-written', ticket: member.take('append-journal').ticket })
  acknowledge(member, 1)
  const { toLsn } = member.take('apply')
  member.step({ type: 'applied', lsn: toLsn, flushedLsn: toLsn })
  return member
}

function acknowledge(member: DrivenReplica, lsn: number, from = 'c'): void {
  const held = { durableLsn: lsn, receivedLsn: lsn, flushedLsn: lsn }
  member.hear(from, 6, { type: 'acknowledge', ...held, confirm: 0, gap: false })
}

/** Returns the last entry that was trimmed. */
function trimmedLsn(member: DrivenReplica): number {
  const trims = member.effects.filter((effect) => effect.type === 'trim-journal')
  return trims.at(-1)?.lsn ?? 0
}

describe('the journal of a leader', () => {
  /** Proposes an entry of this size, which all members of the in-sync set then hold. */
  function add(member: DrivenReplica, lsn: number, bytes: number): void {
    member.step({ type: 'propose', proposal: lsn, payload: lsn, bytes })
    member.step({ type: 'journal-written', ticket: member.take('append-journal').ticket })
    acknowledge(member, lsn)
    member.effects = member.effects.filter(({ type }) => type !== 'apply')
    member.step({ type: 'applied', lsn, flushedLsn: lsn })
  }

  it('keeps a limited number of bytes for members that may come back', () => {
    const member = leader()
    for (let lsn = 2; lsn <= 5; lsn++) add(member, lsn, 50)
    expect(trimmedLsn(member)).toBe(0)
    for (let lsn = 6; lsn <= 10; lsn++) add(member, lsn, 50)
    acknowledge(member, 10)
    expect(trimmedLsn(member)).toBe(6)
  })

  it('does not keep entries for ever, although nothing is written or acknowledged', () => {
    const member = leader()
    add(member, 2, 10)
    for (const trimmed of [1, 2]) {
      member.pass(500)
      expect(trimmedLsn(member)).toBe(trimmed)
    }
  })

  it('does not keep an entry that is larger than that limit', () => {
    const member = leader()
    add(member, 2, 16 * 2 ** 20)
    add(member, 3, 10)
    acknowledge(member, 3)
    expect(trimmedLsn(member)).toBe(2)
  })

  it('releases flushed entries on request, unless a follower catches up with them', () => {
    const member = leader()
    for (let lsn = 2; lsn <= 4; lsn++) add(member, lsn, 1)
    member.step({ type: 'applied', lsn: 4, flushedLsn: 3 })
    const release = (): number => {
      member.step({ type: 'release-journal', lsn: Infinity })
      return trimmedLsn(member)
    }
    expect(release()).toBe(3)
    member.hear('b', 6, { type: 'reconcile', request: 1, lastLsn: 0, lastEpoch: 0 })
    add(member, 5, 1)
    expect(release()).toBe(4)
    // The snapshot has failed, and the next one has entry 5.
    member.hear('b', 6, { type: 'reconcile', request: 2, lastLsn: 0, lastEpoch: 0 })
    expect(release()).toBe(5)
  })

  it('keeps what follows a checkpoint for the bucket, but not everything', () => {
    const member = leader()
    member.step({ type: 'keep-journal', afterLsn: 1 })
    const addMore = (from: number, to: number): number => {
      for (let lsn = from; lsn <= to; lsn++) add(member, lsn, 50)
      acknowledge(member, to)
      return trimmedLsn(member)
    }
    expect(addMore(2, 10)).toBe(1)
    expect(addMore(11, 15)).toBe(5)
    member.step({ type: 'keep-journal', afterLsn: undefined })
    expect(addMore(16, 16)).toBe(12)
  })

  it('keeps more for a member that takes a snapshot, but not everything', () => {
    const member = leader()
    for (let lsn = 2; lsn <= 10; lsn++) add(member, lsn, 50)
    member.hear('b', 6, { type: 'reconcile', request: 1, lastLsn: 0, lastEpoch: 0 })
    const addMore = (from: number, to: number): void => {
      for (let lsn = from; lsn <= to; lsn++) {
        add(member, lsn, 50)
        member.hear('b', 6, { type: 'catching-up' })
      }
      acknowledge(member, to)
    }
    // At first the journal keeps everything that follows the snapshot.
    addMore(11, 20)
    expect(trimmedLsn(member)).toBe(10)
    addMore(21, 25)
    expect(trimmedLsn(member)).toBe(15)
  })
})
