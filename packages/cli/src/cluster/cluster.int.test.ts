import type { ClusterMember, ClusterStatus } from '@goethe/client'
import { beforeEach, describe, expect, test, vi } from 'vitest'
import { TestServer, memoryLog } from '../../../client/tests-support/test-server.js'
import type { ServedCluster } from '../../../server/src/served-cluster.js'
import { jsonLines, runGoethe } from '../../tests-support/run-goethe.js'

const member = (name: string, more: Partial<ClusterMember> = {}): ClusterMember => ({
  member: name,
  role: 'follower',
  health: 'serving',
  reason: undefined,
  shortOfRoom: undefined,
  inSync: true,
  epoch: 3,
  lastLsn: 20_000,
  lastEpoch: 3,
  commitLsn: 20_000,
  behind: 0,
  silentMs: 400,
  suspected: false,
  address: `${name}:1337`,
  url: undefined,
  ...more,
})

/** A cluster for tests that carries out every command at once. */
class StandIn implements ServedCluster {
  readonly majorityClock: ServedCluster['majorityClock'] = (own) => own
  readonly asked: string[] = []
  leader: string | undefined = 'goethe-0'
  namedLeader: string | undefined
  role = 'leader'
  writable = false
  /** The state of goethe-1 in each answer to a status request. The last state stays. */
  arriving: Partial<ClusterMember>[] = [
    { inSync: false, behind: 12_310, reason: 'it is\u001b[2J late' },
  ]
  epoch = 3
  furthest: string[] = ['goethe-0']
  concerns: string[] = []
  hasRecordedDisk = true

  status(): ClusterStatus {
    const { leader, namedLeader, role, epoch, writable, arriving } = this
    const now = arriving.length > 1 ? arriving.shift() : arriving[0]
    return {
      member: 'goethe-0',
      clusterId: 'a cluster',
      role,
      epoch,
      leader,
      namedLeader,
      writable,
      minInSync: 2,
      inSync: ['goethe-0'],
      furthest: this.furthest,
      summary: [`${leader} leads.`, 'Not writable: in sync 1 of 2 needed.'],
      concerns: this.concerns,
      coordinator: { name: 'etcd', answers: true, silentMs: 900, reason: undefined },
      members: [
        member('goethe-0', { role: 'leader', inSync: this.hasRecordedDisk }),
        member('goethe-1', now),
      ],
    }
  }

  handOver(epoch: number, { to }: { to?: string | undefined } = {}): Promise<void> {
    return this.#ask(`hand over ${epoch}${to === undefined ? '' : ` to ${to}`}`, to ?? 'goethe-1')
  }

  removeMember(name: string): Promise<void> {
    return this.#ask(`remove ${name}`, this.leader)
  }

  addMember(name: string): Promise<void> {
    return this.#ask(`add ${name}`, this.leader)
  }

  setMinInSync(minInSync: number): Promise<void> {
    return this.#ask(`need ${minInSync}`, this.leader)
  }

  recover(): Promise<void> {
    return this.#ask('recover', 'goethe-0')
  }

  async #ask(what: string, leader: string | undefined): Promise<void> {
    this.asked.push(what)
    this.leader = leader
    this.epoch++
  }
}

describe('goethe cluster', () => {
  let cluster: StandIn
  let server: TestServer

  beforeEach(async () => {
    cluster = new StandIn()
    const log = await memoryLog()
    server = await TestServer.start(log, { context: { cluster } })
    return async () => {
      await server.stop()
      await log.close()
    }
  })

  const goethe = (...args: string[]) =>
    runGoethe(['cluster', ...args, '--server', server.address], { environment: {} })

  test('status prints sentences and a table for people, and all details as JSON for programs', async () => {
    const { stdout } = await goethe('status', '--text')
    expect(stdout.split('\n').map((line) => line.trimEnd())).toEqual([
      'goethe-0 leads.',
      'Not writable: in sync 1 of 2 needed.',
      '',
      'MEMBER      ROLE      IN SYNC  HEALTH   BEHIND    LAST  OF EPOCH  SILENT  ADDRESS        REASON',
      'goethe-0 *  leader    yes      serving       0  20,000         3          goethe-0:1337',
      'goethe-1    follower  no       serving  12,310  20,000         3  400 ms  goethe-1:1337  it is\\u001b[2J late',
      '',
    ])
    const [status] = jsonLines((await goethe('status')).stdout)
    expect(status).toEqual(JSON.parse(JSON.stringify(cluster.status())))
  })

  test('handover prints the new leader', async () => {
    using _stopped = vi.spyOn(performance, 'now').mockReturnValue(0)
    const { stdout } = await goethe('handover', '--text')
    expect(stdout).toMatch(/^goethe-0 transferred leadership to goethe-1 in \d+ ms\.\n$/)
    expect(cluster.asked).toEqual(['hand over 3'])
  })

  test('handover accepts the name of the next leader', async () => {
    using _stopped = vi.spyOn(performance, 'now').mockReturnValue(0)
    const { stdout } = await goethe('handover', '--to', 'goethe-2', '--text')
    expect(stdout).toMatch(/^goethe-0 transferred leadership to goethe-2 in \d+ ms\.\n$/)
    expect(cluster.asked).toEqual(['hand over 3 to goethe-2'])
    const again = await goethe('handover', '--to', 'goethe-2')
    expect(again).toMatchObject({ code: 1, stderr: 'goethe: goethe-2 is already the leader\n' })
  })

  test('handover fails while the cluster has no leader', async () => {
    cluster.leader = undefined
    expect(await goethe('handover')).toMatchObject({
      code: 1,
      stderr: 'goethe: The cluster has no leader at the moment. Wait, then try again\n',
    })
  })

  test('remove and recover need a confirmation', async () => {
    cluster.role = 'candidate'
    for (const args of [['remove', 'goethe-1'], ['recover']]) {
      const { code, stderr } = await goethe(...args)
      expect(code).toBe(2)
      expect(stderr).toContain('To confirm, pass --yes')
    }
    expect(cluster.asked).toEqual([])
    expect((await goethe('remove', 'goethe-1', '--yes')).stdout).toBe('{"removed":"goethe-1"}\n')
    const { stdout, stderr } = await goethe('recover', '--yes')
    expect(stdout).toBe('{"leader":"goethe-0","epoch":5}\n')
    expect(stderr).toContain('goethe-0 has the acknowledged writes up to entry 20,000')
    expect(cluster.asked).toEqual(['remove goethe-1', 'recover'])
    expect(stderr).not.toContain('has more writes')
  })

  test('recover on a leader says that nothing is lost', async () => {
    cluster.writable = true
    cluster.furthest = ['goethe-1']
    const { stderr } = await goethe('recover', '--yes')
    expect(stderr).toBe(
      'goethe-0 is the leader and has all acknowledged writes: creating its record again loses nothing.\n',
    )
  })

  test('recover on a leader that takes no writes warns of losses', async () => {
    Object.assign(cluster, { writable: false, furthest: ['goethe-1'] })
    const { stderr } = await goethe('recover', '--yes')
    expect(stderr).toContain('If another member has led since, its writes are lost.')
    expect(stderr).toContain('goethe-1 has more writes')
    expect(stderr).not.toContain('loses nothing')
  })

  test('recover fails while another member leads and accepts writes', async () => {
    Object.assign(cluster, { role: 'follower', leader: 'goethe-1', writable: true })
    expect(await goethe('recover', '--yes')).toMatchObject({
      code: 1,
      stderr: 'goethe: goethe-1 is the leader and accepts writes: there is nothing to recover\n',
    })
    expect(cluster.asked).toEqual([])
  })

  test.for([
    [true, 'nothing should be lost'],
    [false, 'Acknowledged writes that this disk lacks are lost'],
  ] as const)(
    'recover promises no loss only if the record names the disk: %s',
    async ([has, text]) => {
      Object.assign(cluster, { role: 'follower', leader: undefined, hasRecordedDisk: has })
      expect((await goethe('recover', '--yes')).stderr).toContain(text)
    },
  )

  test('recover warns if another member has more writes', async () => {
    cluster.role = 'candidate'
    cluster.furthest = ['goethe-1']
    cluster.arriving = [{ lastLsn: 19_000, lastEpoch: 4 }]
    const { stderr } = await goethe('recover', '--yes')
    expect(stderr).toContain(
      'goethe-1 has more writes: it ends with entry 19,000 of epoch 4, and goethe-0 with entry 20,000 of ' +
        'epoch 3. Recover goethe-1 instead, unless it is lost.',
    )
  })

  test('recover with a named leader does not warn of losses, because a majority is asked first', async () => {
    cluster.role = 'candidate'
    cluster.namedLeader = 'goethe-0'
    const { stderr } = await goethe('recover', '--yes')
    expect(stderr).toContain('a majority of the members in cluster.peers answers')
    expect(stderr).not.toContain('in sync')
    expect(cluster.asked).toEqual(['recover'])
  })

  test('add prints the progress of the member, and ends when it is in sync', async () => {
    const late = { inSync: false, health: 'catching-up', reason: 'it is not in sync yet' }
    cluster.arriving = [
      { ...late, health: 'unknown' },
      { ...late, behind: 12_310 },
      { ...late, suspected: true, silentMs: 9_000 },
      { ...late, behind: 12_310 },
      { health: 'catching-up', reason: 'it is applying its journal' },
      {},
    ]
    const { stdout, stderr, code } = await goethe('add', 'goethe-1', '--text')
    expect(stderr.split('\n')).toEqual([
      'No message from goethe-1 yet: check that it is running and knows the other members.',
      'goethe-1 is catching up, 12,310 entries behind: it is not in sync yet.',
      'No message from goethe-1 for 9s: check that it is running.',
      'goethe-1 is catching up, 12,310 entries behind: it is not in sync yet.',
      'goethe-1 is in sync but has not caught up yet: it is applying its journal.',
      '',
    ])
    expect(stdout).toBe('goethe-1 is in sync: 1 of 2, 2 needed.\n')
    expect(code).toBe(0)
    expect(cluster.asked).toEqual(['add goethe-1'])
    expect((await goethe('add', 'goethe-1')).stdout).toBe('{"added":"goethe-1","inSync":true}\n')
  })

  test('add waits no longer than --wait, and says what it waited for', async () => {
    cluster.arriving = [{ inSync: false, health: 'unhealthy', reason: 'its disk is full' }]
    const { stderr, code } = await goethe('add', 'goethe-1', '--wait', '1ms')
    expect(stderr).toContain('goethe: After 1 ms: goethe-1 is unhealthy: its disk is full.\n')
    expect(code).toBe(1)
    // With 0s, the command only admits the member.
    const { stdout } = await goethe('add', 'goethe-7', '--wait', '0s')
    expect(stdout).toBe('{"added":"goethe-7","inSync":false}\n')
  })

  test('min-in-sync prints how many members each write needs from now on', async () => {
    const { stdout } = await goethe('min-in-sync', '3', '--text')
    expect(stdout).toBe('Each write now needs 3 members; 1 are in sync.\n')
    for (const wrong of ['0', '1.5', 'two']) {
      const { code, stderr } = await goethe('min-in-sync', wrong)
      expect([code, stderr]).toEqual([2, expect.stringContaining('a whole number from 1')])
    }
    expect(cluster.asked).toEqual(['need 3'])
  })

  test('the doctor says who leads, and lists the concerns of the cluster', async () => {
    cluster.concerns = ['No member got an answer from etcd for 25 s.']
    const { stdout, code } = await runGoethe(['doctor', '--text', '--server', server.address])
    expect(stdout).toMatch(/^! cluster +goethe-0 leads\. Not writable: in sync 1 of 2 needed\.$/m)
    expect(stdout).toMatch(/^! cluster +No member got an answer from etcd for 25 s\.$/m)
    expect(code).toBe(0)
  })

  test('a follower leads the commands to the bucket of its leader', async () => {
    const log = await memoryLog()
    const bucket = {
      url: 's3://company/orders',
      role: 'writer',
      acknowledges: false,
      behindMs: 0,
      behindBytes: 0,
      restorableFrom: undefined,
      error: { code: 'GOETHE_UNAVAILABLE', message: 'No answer' },
    } as const
    vi.spyOn(log, 'status').mockReturnValue({ ...log.status(), bucket })
    const leader = await TestServer.start(log)
    cluster.leader = 'goethe-1'
    cluster.arriving = [{ address: leader.address.replace('goethe://', '') }]
    for (const command of [['bucket', 'status'], ['doctor']]) {
      const { code, stdout } = await runGoethe([...command, '--server', server.address])
      expect([code, stdout]).toEqual([1, expect.stringContaining('GOETHE_UNAVAILABLE')])
    }
    await leader.stop()
    await log.close()
  })

  test('a single server and a directory are no cluster', async () => {
    const log = await memoryLog()
    const alone = await TestServer.start(log)
    const asked = await runGoethe(['cluster', 'status', '--server', alone.address])
    expect(asked.code).toBe(2)
    expect(asked.stderr).toContain('This server is not a member of a cluster')
    await alone.stop()
    await log.close()
    const { code, stderr } = await runGoethe(['cluster', 'status', '--data', 'somewhere'])
    expect(code).toBe(2)
    expect(stderr).toContain('Pass the address of a member: --server goethe://HOST:PORT')
  })
})
