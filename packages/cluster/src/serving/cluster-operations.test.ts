import { GoetheError } from '@goethe/core'
import { type ManualClock, manualClock } from '@goethe/core/testing'
import { describe, expect, it } from 'vitest'
import type { ClusterMember } from '../cluster-member.js'
import { ClusterOperations } from './cluster-operations.js'

/** The parts of a member that the operations use, in a state that tests can change. */
class StandIn {
  readonly replica = {
    member: 'goethe-0',
    role: 'leader' as string,
    leader: 'goethe-0' as string | undefined,
    epoch: 3,
    hearsLeader: false,
    namedLeader: undefined as string | undefined,
    inSync: [{ member: 'goethe-0' }, { member: 'goethe-1' }],
    removed: [] as { member: string }[],
    minInSync: 2,
    notWritable: undefined as string | undefined,
    handsOver: false,
    problem: undefined as string | undefined,
    mayRecover: false,
  }
  /** The requests that the member got. */
  readonly asked: string[] = []
  /** Called after each request, to change the state. */
  onAsked: () => void = () => undefined

  handOver(to?: string): void {
    this.replica.handsOver = true
    this.#ask(`hand over to ${to ?? 'anybody'}`)
  }

  remove(member: string): void {
    this.#ask(`remove ${member}`)
  }

  admit(member: string): void {
    this.#ask(`admit ${member}`)
  }

  setMinInSync(minInSync: number): void {
    this.#ask(`need ${minInSync}`)
  }

  recover(waitMs: number): void {
    this.#ask(`recover within ${waitMs} ms`)
  }

  /** Members whose disks are too full for writes. */
  readonly full = new Set<string>()

  get status() {
    const members = ['goethe-0', 'goethe-1', 'goethe-2'].map((member) => ({
      member,
      report: { shortOfRoom: this.full.has(member) ? 'its disk has 1 MiB free' : undefined },
    }))
    const get = (name: string) => members.find(({ member }) => member === name)
    return { replica: this.replica, members: { members, get } }
  }

  #ask(what: string): void {
    this.asked.push(what)
    this.onAsked()
  }
}

function operated(fewestInSync?: number) {
  const member = new StandIn()
  const clock = manualClock()
  const operations = new ClusterOperations({
    member: () => member as unknown as ClusterMember,
    elsewhere: () => new GoetheError('GOETHE_NOT_LEADER', 'Writes go to goethe-1'),
    fewestInSync,
    clock,
  })
  return { member, clock, operations }
}

/** Advances the clock past every timeout, in steps in which waiting operations check again. */
async function letPass(clock: ManualClock): Promise<void> {
  for (let passedMs = 0; passedMs <= 11_000; passedMs += 50) {
    clock.advance(50)
    await new Promise(setImmediate)
  }
}

describe('an operator', () => {
  it('hands over the leadership, and gets the answer once another member has it', async () => {
    const { member, operations } = operated()
    member.onAsked = () => {
      member.replica.epoch = 4
    }
    await operations.handOver(3)
    // A client that missed the answer repeats its request.
    await operations.handOver(3)
    expect(member.asked).toEqual(['hand over to anybody'])
  })

  it('chooses the next leader', async () => {
    const { member, operations } = operated()
    member.onAsked = () => Object.assign(member.replica, { epoch: 4, leader: 'goethe-1' })
    await operations.handOver(3, { to: 'goethe-1' })
    expect(member.asked).toEqual(['hand over to goethe-1'])
    // The request concerns epoch 3, which has ended.
    await operations.handOver(3, { to: 'goethe-2' })
    expect(member.asked).toHaveLength(1)
  })

  it('learns that another member took over before the chosen one', async () => {
    const { member, operations } = operated()
    member.replica.inSync.push({ member: 'goethe-2' })
    member.onAsked = () => Object.assign(member.replica, { epoch: 4, leader: 'goethe-2' })
    await expect(operations.handOver(3, { to: 'goethe-1' })).rejects.toMatchObject({
      code: 'GOETHE_DEADLINE',
      message: 'goethe-2 took over before goethe-1 and is the leader now: hand over again',
    })
  })

  it('cannot choose a member that could not lead or accept writes', async () => {
    const { member, operations } = operated()
    const refused = (message: string) => ({ code: 'GOETHE_INVALID_ARGUMENT', message })
    await expect(operations.handOver(3, { to: 'goethe-2' })).rejects.toMatchObject(
      refused(
        'goethe-2 is not in sync, so it cannot become the leader; these members can: goethe-1',
      ),
    )
    member.full.add('goethe-1')
    await expect(operations.handOver(3, { to: 'goethe-1' })).rejects.toMatchObject(
      refused('goethe-1 would reject writes: its disk has 1 MiB free'),
    )
    await expect(operations.handOver(3)).rejects.toMatchObject(
      refused(
        'No other in-sync member has enough free disk space for writes: free disk space there first',
      ),
    )
    expect(member.asked).toEqual([])
  })

  it('learns that the leader continues if no member was able to take over', async () => {
    const { member, operations } = operated()
    member.onAsked = () => {
      member.replica.handsOver = false
    }
    await expect(operations.handOver(3)).rejects.toMatchObject({
      code: 'GOETHE_DEADLINE',
      message:
        'Another member could not take over in time, so goethe-0 is still the leader: see goethe ' +
        'cluster status',
    })
  })

  it('learns that no member takes over', async () => {
    const { clock, operations } = operated()
    const outcome = operations.handOver(3).catch((error: unknown) => error)
    await letPass(clock)
    expect(await outcome).toMatchObject({
      code: 'GOETHE_DEADLINE',
      message:
        'goethe-0 has given up the leadership, but no member has taken it over yet: see goethe cluster status',
    })
  })

  it('is sent to the leader by other members', async () => {
    const { member, operations } = operated()
    member.replica.role = 'follower'
    await expect(operations.handOver(3)).rejects.toMatchObject({ code: 'GOETHE_NOT_LEADER' })
    for (const asked of [
      operations.removeMember('goethe-1'),
      operations.addMember('goethe-1'),
      operations.setMinInSync(1),
    ]) {
      await expect(asked).rejects.toMatchObject({ code: 'GOETHE_NOT_LEADER' })
    }
    expect(member.asked).toEqual([])
  })

  it('removes a known member that does not lead', async () => {
    const { member, operations } = operated()
    member.onAsked = () => {
      member.replica.inSync.pop()
      member.replica.removed.push({ member: 'goethe-1' })
    }
    await operations.removeMember('goethe-1')
    // A member that is not in sync can be removed, too.
    member.onAsked = () => void member.replica.removed.push({ member: 'goethe-2' })
    await operations.removeMember('goethe-2')
    expect(member.asked).toEqual(['remove goethe-1', 'remove goethe-2'])
    await expect(operations.removeMember('goethe-0')).rejects.toThrow(
      'run goethe cluster handover first',
    )
    await expect(operations.removeMember('goethe-7')).rejects.toThrow(
      'There is no member goethe-7; the members are goethe-0, goethe-1, goethe-2',
    )
  })

  it('learns that the cluster record does not show a removal yet', async () => {
    const { clock, operations } = operated()
    const outcome = operations.removeMember('goethe-2').catch((error: unknown) => error)
    await letPass(clock)
    expect(await outcome).toMatchObject({
      code: 'GOETHE_DEADLINE',
      message: 'The cluster record does not show yet that goethe-2 was removed; retry later',
    })
  })

  it('learns that a member remains until another one can replace it', async () => {
    const { clock, operations } = operated()
    const outcome = operations.removeMember('goethe-1').catch((error: unknown) => error)
    await letPass(clock)
    expect(await outcome).toMatchObject({
      code: 'GOETHE_DEADLINE',
      message:
        'goethe-1 remains in sync until another member can replace it: 2 are in ' +
        'sync, and 2 are needed (goethe cluster min-in-sync)',
    })
  })

  it('admits a removed member again by its name', async () => {
    const { member, clock, operations } = operated()
    member.replica.removed.push({ member: 'goethe-2' }, { member: 'goethe-3' })
    const outcome = operations.addMember('goethe-2').catch((error: unknown) => error)
    await letPass(clock)
    expect(await outcome).toMatchObject({
      code: 'GOETHE_DEADLINE',
      message: 'The cluster record still lists goethe-2 as removed; retry later',
    })
    member.onAsked = () => void member.replica.removed.shift()
    await operations.addMember('goethe-2')
    expect(member.replica.removed).toEqual([{ member: 'goethe-3' }])
    expect(member.asked).toEqual(['admit goethe-2', 'admit goethe-2'])
  })

  it('sets how many members must be in sync, but not more than there are', async () => {
    const { member, clock, operations } = operated()
    for (const [minInSync, message] of [
      [0, 'At least 1 member must be in sync; got 0'],
      [1.5, 'At least 1 member must be in sync; got 1.5'],
      [
        3,
        'The cluster could not accept writes: in sync 2 of 3 needed. Choose a lower number, or add members first',
      ],
    ] as const) {
      await expect(operations.setMinInSync(minInSync)).rejects.toMatchObject({
        code: 'GOETHE_INVALID_ARGUMENT',
        message,
      })
    }
    expect(member.asked).toEqual([])
    member.onAsked = () => {
      member.replica.minInSync = 1
    }
    await operations.setMinInSync(1)
    // One member leaves while the coordinator is asked, so the new number becomes impossible.
    member.onAsked = () => void member.replica.inSync.pop()
    const outcome = operations.setMinInSync(2).catch((error: unknown) => error)
    await letPass(clock)
    expect(await outcome).toMatchObject({
      code: 'GOETHE_INVALID_ARGUMENT',
      message:
        'The cluster could not accept writes: in sync 1 of 2 needed. Choose a lower number, or add members first',
    })
    expect(member.asked).toEqual(['need 1', 'need 2'])
  })

  it('makes a member the leader only if there is none', async () => {
    const { member, operations } = operated()
    await expect(operations.recover()).rejects.toThrow('there is nothing to recover')
    Object.assign(member.replica, { role: 'follower', leader: 'goethe-1', hearsLeader: true })
    await expect(operations.recover()).rejects.toThrow('goethe-1 is the leader')
    expect(member.asked).toEqual([])
    Object.assign(member.replica, { role: 'candidate', leader: undefined, hearsLeader: false })
    member.onAsked = () => {
      Object.assign(member.replica, { role: 'leader', epoch: 4 })
    }
    await operations.recover()
    // The record is gone, and the leader continues without it.
    Object.assign(member.replica, {
      problem: 'the record of the cluster is gone',
      mayRecover: true,
    })
    member.onAsked = () => {
      member.replica.epoch = 5
    }
    await operations.recover()
    const asked = 'recover within 10000 ms'
    expect(member.asked).toEqual([asked, asked])
  })

  it('learns at once if a member cannot become the leader', async () => {
    const { member, operations } = operated()
    const lost = 'goethe-1 came back without entry 7, which it must have'
    Object.assign(member.replica, { problem: lost, mayRecover: false })
    await expect(operations.recover()).rejects.toMatchObject({
      code: 'GOETHE_INVALID_ARGUMENT',
      message: `This member is the leader: there is nothing to recover. It has another problem: ${lost}`,
    })
    Object.assign(member.replica, { role: 'halted', problem: 'its disk is damaged' })
    await expect(operations.recover()).rejects.toMatchObject({
      code: 'GOETHE_INVALID_ARGUMENT',
      message: 'This member has stopped and cannot lead: its disk is damaged',
    })
    expect(member.asked).toEqual([])
  })

  it('cannot require less than a majority if cluster.leader is set', async () => {
    const { member, operations } = operated(2)
    await expect(operations.setMinInSync(1)).rejects.toMatchObject({
      code: 'GOETHE_INVALID_ARGUMENT',
      message: expect.stringContaining('at least 2; got 1') as string,
    })
    expect(member.asked).toEqual([])
  })

  it('learns that cluster.leader decides who leads, if it is set', async () => {
    const { member, operations } = operated()
    member.replica.namedLeader = 'goethe-0'
    await expect(operations.handOver(3)).rejects.toMatchObject({
      code: 'GOETHE_INVALID_ARGUMENT',
      message: expect.stringContaining('leads because cluster.leader names it') as string,
    })
    Object.assign(member.replica, { namedLeader: 'goethe-1', role: 'candidate' })
    await expect(operations.recover()).rejects.toMatchObject({
      code: 'GOETHE_INVALID_ARGUMENT',
      message: expect.stringContaining('cluster.leader is goethe-1 here') as string,
    })
    expect(member.asked).toEqual([])
  })
})
