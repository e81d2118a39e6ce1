import { describe, expect, it } from 'vitest'
import { DrivenReplica } from '../../tests-support/driven-replica.js'
import { type MemberCondition, memberReport } from './member-report.js'

const condition: MemberCondition = {
  draining: false,
  unhealthy: undefined,
  shortOfRoom: undefined,
  coordinatorSilentMs: undefined,
  peerAddress: '10.0.0.1:1339',
  load: 0,
  clockMs: 0,
}

const store = { member: 'a', storeId: 'a/1' }

/** Returns the report of a leader that is in sync alone. */
function told(
  more: Partial<DrivenReplica['status']> = {},
  changes: Partial<MemberCondition> = {},
): ReturnType<typeof memberReport> {
  const { status } = new DrivenReplica()
  const leader = { ...status, ...store, role: 'leader', inSync: [store], caughtUp: true } as const
  return memberReport({ ...leader, ...more }, { ...condition, ...changes })
}

describe('the report of a leader', () => {
  it('says that it serves', () => {
    expect(told()).toMatchObject({ health: 'serving', role: 'leader', hearsLeader: true })
    expect(told().notWritable).toBeUndefined()
  })

  it('says why it takes no writes, whatever other problem it has', () => {
    const notWritable = 'in sync 1 of 2 needed'
    expect(told({ notWritable })).toMatchObject({
      health: 'serving',
      reason: notWritable,
      notWritable,
    })
    const problem = 'the record of the cluster is gone'
    expect(told({ notWritable, problem })).toMatchObject({ reason: notWritable, notWritable })
    expect(told({ notWritable }, { draining: true })).toMatchObject({
      health: 'draining',
      notWritable,
    })
  })

  it.each([
    ['a problem', told({ problem: 'the record of the cluster is gone' }), 'unhealthy'],
    ['that it has just begun to lead', told({ caughtUp: false }), 'catching-up'],
    ['that it stops', told({}, { draining: true }), 'draining'],
  ] as const)('can contain %s while it takes writes', (_, report, health) => {
    expect(report).toMatchObject({ health, reason: expect.any(String) as string })
    expect(report.notWritable).toBeUndefined()
  })
})
