import { describe, expect, it } from 'vitest'
import type { ClusterMemberStatus } from '../cluster-member.js'
import type { MemberView } from '../gossip/membership-view.js'
import { clusterStatus } from './cluster-report.js'
import { publicPart } from '../../../server/src/served-cluster.js'

type Replica = ClusterMemberStatus['replica']
type View = ClusterMemberStatus['members']

const store = (member: string) => ({ member, storeId: `store of ${member}` })

function member(name: string, more: Partial<MemberView['report']> = {}): MemberView {
  return {
    ...store(name),
    incarnation: `process of ${name}`,
    address: `${name}:1337`,
    generation: 1,
    version: 1,
    self: name === 'goethe-0',
    phi: 0,
    suspected: false,
    silentMs: 400,
    report: {
      health: 'serving',
      role: name === 'goethe-0' ? 'leader' : 'follower',
      clusterId: 'a cluster',
      epoch: 3,
      lastLsn: 20_000,
      lastEpoch: 3,
      commitLsn: 20_000,
      load: 0,
      hearsLeader: true,
      logFormat: 1,
      clockMs: 0,
      ...more,
    },
  }
}

const three = [member('goethe-0'), member('goethe-1'), member('goethe-2')]

/**
 * Returns the status of the cluster as the first of three members sees it. By default, that member
 * leads and all is well.
 */
function seen(
  replica: Partial<Replica> = {},
  members = three,
  more: Partial<ClusterMemberStatus> = {},
): ClusterMemberStatus {
  const view: Pick<View, 'members' | 'get'> = {
    members,
    get: (name) => members.find((one) => one.member === name),
  }
  return {
    replica: {
      ...store('goethe-0'),
      clusterId: 'a cluster',
      role: 'leader',
      epoch: 3,
      leader: 'goethe-0',
      hearsLeader: false,
      lastLsn: 20_000,
      lastEpoch: 3,
      durableLsn: 20_000,
      commitLsn: 20_000,
      appliedLsn: 20_000,
      caughtUp: true,
      inSync: ['goethe-0', 'goethe-1', 'goethe-2'].map(store),
      minInSync: 2,
      minInSyncOfNew: 2,
      followers: [],
      notWritable: undefined,
      handsOver: false,
      problem: undefined,
      mayRecover: false,
      ...replica,
    },
    members: view as View,
    coordinator: { name: 'etcd', answers: true, silentMs: 900, reason: undefined },
    refusals: new Map(),
    needsMembersToStart: false,
    unreached: new Map(),
    ...more,
  }
}

describe('the status of a cluster', () => {
  it('has two sentences while all is well', () => {
    const { summary, writable } = clusterStatus(seen())
    expect(writable).toBe(true)
    expect(summary).toEqual([
      'goethe-0 leads, since epoch 3 began.',
      'Writable: in sync 3 of 3, 2 needed.',
    ])
  })

  it('says why the leader accepts no writes, and how far members out of sync are behind', () => {
    const behind = {
      ...store('goethe-1'),
      inSync: false,
      heldLsn: 7690,
      heldEpoch: 2,
      behind: 12_310,
      silentMs: 20,
    }
    const late = member('goethe-1', { health: 'catching-up', reason: 'it is not in sync yet' })
    const gone = { ...member('goethe-2'), suspected: true, silentMs: 12_345 }
    const { summary, writable, members } = clusterStatus(
      seen(
        {
          inSync: ['goethe-0', 'goethe-2'].map(store),
          notWritable: 'in sync 1 of 2 needed; goethe-1 is 12,310 entries behind',
          followers: [behind],
        },
        [member('goethe-0'), late, gone],
        { unreached: new Map([['goethe-2', 'no answer']]) },
      ),
    )
    expect(writable).toBe(false)
    expect(summary).toEqual([
      'goethe-0 leads, since epoch 3 began.',
      'Not writable: in sync 1 of 2 needed; goethe-1 is 12,310 entries behind.',
      'goethe-1 is catching up, 12,310 entries behind: it is not in sync yet.',
      'goethe-2 was not heard from for 12 s; it is probably gone: check whether its server runs and the others can reach it.',
    ])
    expect(members[1]).toMatchObject({
      lastLsn: 7690,
      lastEpoch: 2,
      behind: 12_310,
      inSync: false,
    })
  })

  it('comes to a follower from the leader', () => {
    const reason = 'in sync 1 of 2 needed'
    const stalled = member('goethe-1', { role: 'leader', reason, notWritable: reason })
    const others = [member('goethe-0', { role: 'follower' }), stalled, member('goethe-2')]
    const follower = { role: 'follower', leader: 'goethe-1', hearsLeader: true } as const
    expect(clusterStatus(seen(follower, others)).summary[1]).toBe(
      'Not writable: in sync 1 of 2 needed.',
    )
    expect(clusterStatus(seen({ ...follower, hearsLeader: false }, others)).writable).toBe(false)
  })

  it.each([
    ['unhealthy', 'the record of the cluster is gone'],
    ['catching-up', 'it is applying its journal'],
    ['draining', 'it stops'],
  ] as const)(
    'is writable on a follower whose leader accepts writes and is %s',
    (health, reason) => {
      const troubled = member('goethe-1', { role: 'leader', health, reason })
      const others = [member('goethe-0', { role: 'follower' }), troubled, member('goethe-2')]
      const follower = { role: 'follower', leader: 'goethe-1', hearsLeader: true } as const
      const { writable, summary } = clusterStatus(seen(follower, others))
      expect(writable).toBe(true)
      expect(summary[1]).toBe('Writable: in sync 3 of 3, 2 needed.')
      expect(summary[2]).toMatch(/^goethe-1 is /)
    },
  )

  it('says what a member without a leader knows, and who leads next', () => {
    const alone = { role: 'candidate', leader: undefined } as const
    expect(clusterStatus(seen(alone)).summary.slice(0, 2)).toEqual([
      'goethe-0 knows of no leader; the last epoch that it knows is 3.',
      'Not writable: goethe-0 knows of no leader; a member in sync takes over by itself within seconds.',
    ])
    const { summary } = clusterStatus(seen({ ...alone, problem: 'the record is gone' }))
    expect(summary[1]).toBe('Not writable through goethe-0: the record is gone.')
  })

  it('names the members that must return if no other one may lead', () => {
    const gone = ['goethe-1', 'goethe-2'].map((name) => ({ ...member(name), suspected: true }))
    const late = { role: 'follower', leader: 'goethe-1', inSync: gone } as const
    const status = clusterStatus(seen(late, [member('goethe-0', { role: 'follower' }), ...gone]))
    expect(status.leader).toBeUndefined()
    expect(status.summary[1]).toBe(
      'Not writable: goethe-1 was the leader, and goethe-0 no longer hears from it; only a member that was in ' +
        'sync can lead, as it has everything: start goethe-1 or goethe-2 again.',
    )
  })

  it('does not name a leader that was replaced or is gone', () => {
    const replaced = member('goethe-1', { role: 'leader', epoch: 2 })
    const gone = { ...member('goethe-2', { role: 'leader' }), suspected: true }
    const { members } = clusterStatus(seen({}, [three[0]!, replaced, gone]))
    expect(members.map(({ role }) => role)).toEqual(['leader', undefined, undefined])
  })

  describe('whose coordinator does not answer', () => {
    const away = { name: 'etcd', answers: false, silentMs: 25_400, reason: 'no answer' }

    it('says what follows if no member gets an answer', () => {
      const withoutCoordinator = { coordinatorSilentMs: 24_000 }
      const others = [
        three[0]!,
        member('goethe-1', withoutCoordinator),
        member('goethe-2', withoutCoordinator),
      ]
      const status = clusterStatus(seen({}, others, { coordinator: away }))
      expect(status).toMatchObject({ writable: true, coordinator: away })
      expect(status.concerns).toEqual([
        'No member got an answer from etcd for 25 s (no answer). Until it answers, no other member can ' +
          'take over the lead, and writes stop if one of those in sync (goethe-0, goethe-1, goethe-2) ' +
          'fails: look at etcd, and at the network between it and the members.',
      ])
      expect(status.summary.at(-1)).toBe(status.concerns[0])
    })

    it('names the members that get no answer, if others do', () => {
      const [concern] = clusterStatus(seen({}, three, { coordinator: away })).concerns
      expect(concern).toMatch(
        /^goethe-0 got no answer from etcd for 25 s .* cannot take over the lead/,
      )
    })

    it('does not promise another leader', () => {
      const alone = { role: 'candidate', leader: undefined } as const
      expect(clusterStatus(seen(alone, three, { coordinator: away })).summary[1]).toContain(
        'no member can take over the lead without etcd, which does not answer',
      )
    })
  })

  describe('whose leader has too little disk space', () => {
    const shortOfRoom = 'its disk has 1.0 MiB free, less than the reserve of 1 GiB'
    const full = ['goethe-0', 'goethe-1', 'goethe-2'].map((name) => member(name, { shortOfRoom }))

    it('is not writable if no other member has space, and says so', () => {
      const { writable, summary } = clusterStatus(seen({}, full))
      expect(writable).toBe(false)
      expect(summary[1]).toBe(
        `Not writable: goethe-0 leads, and ${shortOfRoom}; no other in-sync member has space for writes: ` +
          'free disk space on one of them.',
      )
    })

    it('says that another member with space takes over', () => {
      const { summary } = clusterStatus(seen({}, [full[0]!, three[1]!, full[2]!]))
      expect(summary[1]).toContain('another in-sync member has space and will soon take over')
      expect(summary).toContain(`goethe-2 would reject writes as the leader: ${shortOfRoom}.`)
    })
  })

  it('says that a silent member is connected, if it is', () => {
    const silent = { ...three[2]!, suspected: true, silentMs: 12_000 }
    const [concern] = clusterStatus(seen({}, [three[0]!, three[1]!, silent])).concerns
    expect(concern).toBe(
      'goethe-2 was not heard from for 12 s, although it is connected: check in its log whether ' +
        'it reaches the others at their addresses in cluster.peers.',
    )
  })

  it('names members with the same problem together', () => {
    const reason = 'the record is gone'
    const ill = ['goethe-0', 'goethe-1'].map((name) =>
      member(name, { health: 'unhealthy', reason }),
    )
    expect(clusterStatus(seen({ problem: reason }, [...ill, three[2]!])).concerns).toEqual([
      'goethe-0, goethe-1 are unhealthy: the record is gone.',
    ])
  })

  it('of a refused member, omits who has the most entries, and gives its reason once', () => {
    const problem = 'goethe-1 at 10.0.0.2:1339: the shared secret is another one'
    const self = member('goethe-0', { health: 'unhealthy', reason: problem })
    const alone = { role: 'candidate', leader: undefined, problem } as const
    const refusals = new Map([['goethe-1', problem]])
    expect(clusterStatus(seen(alone, [self], { refusals })).summary.slice(1, 3)).toEqual([
      `Not writable through goethe-0: ${problem}.`,
      'goethe-2 is in sync according to the cluster record, but was never heard from.',
    ])
  })

  it('says why a member cannot be reached, even if it is heard', () => {
    const why = 'Member goethe-2 is not connected at 10.0.0.3:1339: connect ECONNREFUSED'
    const status = clusterStatus(seen({}, three, { unreached: new Map([['goethe-2', why]]) }))
    expect(status.concerns).toEqual([`${why}.`])
  })

  it('says why a member is refused, and not that it is gone', () => {
    const reason = 'goethe-2 at 10.0.0.3:1339: the shared secret is another one'
    const gone = { ...three[2]!, suspected: true, silentMs: 12_000 }
    const refusals = new Map([['goethe-2', reason]])
    const status = clusterStatus(seen({}, [three[0]!, three[1]!, gone], { refusals }))
    expect(status.concerns).toEqual([`${reason}.`])
  })

  it('says who has the most entries while there is no leader, by epochs first', () => {
    const alone = { role: 'candidate', leader: undefined, lastLsn: 19_000, lastEpoch: 3 } as const
    const longer = member('goethe-1', { lastLsn: 20_000, lastEpoch: 2 })
    const most = member('goethe-2', { lastLsn: 19_500, lastEpoch: 3 })
    const same = member('goethe-3', { lastLsn: 19_500, lastEpoch: 3 })
    const empty = member('goethe-4', { lastLsn: 0, lastEpoch: 0 })
    const one = clusterStatus(seen(alone, [three[0]!, longer, most, empty]))
    expect(one.furthest).toEqual(['goethe-2'])
    expect(one.summary[2]).toBe(
      'goethe-2 has the most entries, as far as is known: up to entry 19,500 of epoch 3.',
    )
    expect(one.members.map(({ lastEpoch }) => lastEpoch)).toEqual([3, 2, 3, undefined])
    const two = clusterStatus(seen(alone, [three[0]!, same, longer, most]))
    expect(two.summary[2]).toContain('goethe-2, goethe-3 have the most entries')
    // For the member itself, its journal counts and not its last report.
    expect(clusterStatus(seen({ ...alone, lastLsn: 19_501 }, [three[0]!, most])).furthest).toEqual([
      'goethe-0',
    ])
  })

  it('names no member with the most entries if nothing is written, or if there is a leader', () => {
    const fresh = { role: 'candidate', leader: undefined, lastLsn: 0, lastEpoch: 0 } as const
    const empty = ['goethe-0', 'goethe-1'].map((name) => member(name, { lastLsn: 0, lastEpoch: 0 }))
    const status = clusterStatus(seen(fresh, empty))
    expect(status.furthest).toEqual([])
    expect(status.summary.join(' ')).not.toContain('most')
    const led = clusterStatus(seen())
    expect(led.furthest).toEqual(['goethe-0', 'goethe-1', 'goethe-2'])
    expect(led.summary.join(' ')).not.toContain('most')
  })

  it('says what a member without a cluster waits for', () => {
    const fresh = { role: 'candidate', leader: undefined, clusterId: undefined, epoch: 0 } as const
    for (const namedLeader of [undefined, 'goethe-1']) {
      expect(clusterStatus(seen({ ...fresh, namedLeader })).summary[1]).toBe(
        'Not writable: this member is new: it joins the existing cluster, or starts one once it has heard from all members.',
      )
    }
  })

  it('says which member must lead if cluster.leader is set', () => {
    const waiting = { role: 'follower', leader: 'goethe-1', namedLeader: 'goethe-1' } as const
    expect(clusterStatus(seen(waiting)).summary[1]).toBe(
      'Not writable: goethe-1 does not respond, and no other member takes over because cluster.leader ' +
        'names it: writes continue when it is back, or when cluster.leader names another member ' +
        'on all members and that one is recovered.',
    )
  })

  it('names the members in the record, and those that gossip has not found', () => {
    const { summary, members } = clusterStatus(seen({}, three.slice(0, 2)))
    expect(summary.at(-1)).toBe(
      'goethe-2 is in sync according to the cluster record, but was never heard from.',
    )
    expect(members.at(-1)).toMatchObject({ member: 'goethe-2', health: 'unknown', inSync: true })
  })

  it('remembers that an operator has accepted a loss', () => {
    const recovery = { ...store('goethe-0'), epoch: 3, lsn: 18_000 }
    expect(clusterStatus(seen({ recovery })).summary.at(-1)).toBe(
      'An operator let goethe-0 lead in epoch 3: writes acknowledged after entry 18,000 may be lost.',
    )
  })

  it('remembers that a leader lost its record, and nothing else', () => {
    const recovery = { ...store('goethe-0'), epoch: 1003, lsn: 18_000, complete: true } as const
    expect(clusterStatus(seen({ recovery })).summary.at(-1)).toBe(
      'An operator let goethe-0 continue to lead in epoch 1003 after the cluster record was lost: ' +
        'no acknowledged write is missing.',
    )
  })

  it('says after a change of cluster.leader that a majority was asked first', () => {
    const recovery = { ...store('goethe-0'), epoch: 3, lsn: 18_000 }
    expect(clusterStatus(seen({ recovery, namedLeader: 'goethe-0' })).summary.at(-1)).toBe(
      'An operator let goethe-0 lead in epoch 3: a majority of the members in cluster.peers had nothing after entry 18,000.',
    )
  })

  it('remembers a removed member until it is back with another disk', () => {
    const removed = [store('goethe-3'), { member: 'goethe-1', storeId: 'its old disk' }]
    const { summary } = clusterStatus(seen({ removed }))
    expect(summary.at(-1)).toBe('An operator removed goethe-3.')
  })

  it('names a disk that lost data, for as long as the leader knows', () => {
    const losses = 'goethe-1 came back without entry 7, which it must have'
    expect(clusterStatus(seen({ losses })).summary.at(-1)).toBe(`${losses}.`)
  })

  it('says that the setting for new clusters differs from the value in effect', () => {
    expect(clusterStatus(seen({ minInSyncOfNew: 3 })).summary.at(-1)).toBe(
      'cluster.minInSync of goethe-0 is 3, which applies only to new clusters. This one needs 2; ' +
        'to change that, run goethe cluster min-in-sync 3.',
    )
  })

  it('is public without its details', () => {
    const ill = member('goethe-1', { health: 'unhealthy', reason: '/data/journal: EIO' })
    const status = clusterStatus(seen({}, [three[0]!, ill, three[2]!]))
    expect(status.summary).toContain('goethe-1 is unhealthy: /data/journal: EIO.')
    expect(JSON.stringify(publicPart(status))).not.toContain('EIO')
    expect(publicPart(status)).toMatchObject({ members: [], furthest: [], concerns: [] })
  })
})
