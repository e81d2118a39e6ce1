import { EventLog } from '@goethe/core'
import { describe, expect, it, vi } from 'vitest'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { LocalMembers } from '../../tests-support/local-members.js'

const names = ['goethe-0', 'goethe-1', 'goethe-2']

describe('the members that tests run in one process', () => {
  it('end the waits of a test when one of them halts, and give its reason', async () => {
    await using folder = await tempFolder()
    await using members = new LocalMembers(folder.path, names)
    for (const name of names) await members.start(name)
    const leader = await members.steadyLeader()
    const follower = [...members.running.values()].find((member) => member !== leader)!
    vi.spyOn(follower.journal, 'append').mockRejectedValue(new Error('The disk is full'))
    await expect(leader.log!.append('orders', new Uint8Array(1))).rejects.toMatchObject({
      code: 'GOETHE_OUTCOME_UNKNOWN',
    })
    await expect(members.leader()).rejects.toThrow(`${follower.name} has halted: The disk is full`)
  })

  it('catch up with a leader whose last entry only marks its epoch', async () => {
    await using folder = await tempFolder()
    await using members = new LocalMembers(folder.path, names)
    for (const name of names) await members.start(name)
    const old = await members.steadyLeader()
    members.isolate(old.name)
    await old.kill()
    members.isTimeStopped = false
    const next = await members.leader()
    const back = await members.start(old.name)
    const following = back.follow()
    members.mend()
    await following
    expect(back.member.status.appliedLsn).toBe(next.member.status.appliedLsn)
  })

  it('close the log of a leader that is killed while it opens that log', async () => {
    await using folder = await tempFolder()
    await using members = new LocalMembers(folder.path, names)
    for (const name of names) await members.start(name)
    await (await members.steadyLeader()).kill()
    const open = EventLog.open.bind(EventLog)
    using opening = vi.spyOn(EventLog, 'open')
    members.isTimeStopped = false
    await new Promise<void>((resolve) => {
      opening.mockImplementationOnce((...given) => {
        resolve([...members.running.values()].find(({ leads }) => leads)!.kill())
        return open(...given)
      })
    })
    const log = (await opening.mock.results[0]!.value) as EventLog
    await expect(log.append('orders', new Uint8Array(1))).rejects.toThrow(/log (is|was) closed/)
  })
})
