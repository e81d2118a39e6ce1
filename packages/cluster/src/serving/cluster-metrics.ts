/** The Prometheus metrics of a cluster, as the answering member knows it. */
import { Counter, Gauge, Registry } from 'prom-client'
import type { ClusterCounters, ClusterMemberStatus } from '../cluster-member.js'
import { clocksAhead } from '../gossip/member-clocks.js'

type Replica = ClusterMemberStatus['replica']
type Peer = ClusterCounters['peers'] extends ReadonlyMap<string, infer Counters> ? Counters : never

/** The member's own knowledge. It is undefined while the member is being reopened. */
interface Observed {
  readonly state: ClusterMemberStatus | undefined
  readonly counters: ClusterCounters | undefined
}

/**
 * Adds the metrics of a cluster to those of its server; each value is read when it is requested.
 */
export function observeCluster(
  registry: Registry,
  cluster: Observed,
  forwarded: ReadonlyMap<string, number> = new Map(),
): void {
  observeReplica(registry, cluster)
  observeMembers(registry, cluster)
  observeCounters(registry, cluster)
  observeForwarded(registry, forwarded)
}

/** Returns all cluster metrics as a scraper sees them on a new member, for the documentation. */
export function describeClusterMetrics(): Promise<string> {
  const registry = new Registry()
  observeCluster(registry, { state: undefined, counters: undefined })
  return registry.metrics()
}

function observeReplica(registry: Registry, cluster: Observed): void {
  const gauge = (
    name: string,
    help: string,
    value: (replica: Replica, state: ClusterMemberStatus) => number,
  ): void => {
    new Gauge({
      name: `goethe_cluster_${name}`,
      help,
      registers: [registry],
      collect() {
        const { state } = cluster
        this.set(state === undefined ? Number.NaN : value(state.replica, state))
      },
    })
  }
  gauge('leader', '1 while this member leads.', ({ role }) => Number(role === 'leader'))
  gauge('members', 'Members that this member knows, including itself.', (replica, { members }) => {
    const names = [...replica.inSync, ...members.members].map(({ member }) => member)
    return new Set(names).size
  })
  gauge(
    'epoch',
    'The highest epoch that this member knows; each new leader begins a higher one.',
    ({ epoch }) => {
      return epoch
    },
  )
  gauge('in_sync_members', 'Members that have all acknowledged writes.', ({ inSync }) => {
    return inSync.length
  })
  gauge(
    'in_sync_members_needed',
    'In-sync members that the cluster needs to accept writes.',
    ({ minInSync }) => {
      return minInSync ?? Number.NaN
    },
  )
  gauge(
    'coordinator_answers',
    '1 while etcd or the Kubernetes API server answers this member.',
    (_, state) => {
      return state.coordinator === undefined ? Number.NaN : Number(state.coordinator.answers)
    },
  )
  gauge(
    'coordinator_silent_seconds',
    'Time since etcd or the Kubernetes API server last answered.',
    (_, state) => {
      return (state.coordinator?.silentMs ?? Number.NaN) / 1000
    },
  )
  gauge(
    'problem',
    '1 while this member has a problem that its status names, such as a lost Lease or record.',
    ({ problem }) => Number(problem !== undefined),
  )
  gauge('last_lsn', 'The last entry in the journal of this member.', ({ lastLsn }) => lastLsn)
  gauge('durable_lsn', 'The last entry on the disk of this member.', ({ durableLsn }) => durableLsn)
  gauge('commit_lsn', 'The last entry that this member knows to be committed.', ({ commitLsn }) => {
    return commitLsn
  })
  gauge(
    'applied_lsn',
    'The last entry that readers of this member see.',
    ({ appliedLsn }) => appliedLsn,
  )
}

/**
 * Metrics of the other members: the leader's knowledge of its followers, and the gossip of all
 * members.
 */
function observeMembers(registry: Registry, cluster: Observed): void {
  const gauge = (
    name: string,
    help: string,
    values: (state: ClusterMemberStatus) => Iterable<readonly [member: string, value: number]>,
  ): void => {
    new Gauge({
      name: `goethe_cluster_${name}`,
      help,
      labelNames: ['member'],
      registers: [registry],
      collect() {
        this.reset()
        const { state } = cluster
        if (state === undefined) return
        for (const [member, value] of values(state)) this.set({ member }, value)
      },
    })
  }
  gauge('follower_behind_entries', 'On the leader: entries that a follower lacks.', (state) => {
    return state.replica.followers.map(({ member, behind }) => [member, behind] as const)
  })
  gauge(
    'follower_silent_seconds',
    'On the leader: time since the last message of a follower.',
    (state) => {
      return state.replica.followers.map(
        ({ member, silentMs }) => [member, silentMs / 1000] as const,
      )
    },
  )
  gauge(
    'member_behind_entries',
    'Entries of the leader that a member lacks, as the member reports.',
    (state) => {
      const { members } = state.members
      const lastLsn = Math.max(...members.map(({ report }) => report.lastLsn))
      return members.map(({ member, report }) => [member, lastLsn - report.lastLsn] as const)
    },
  )
  gauge(
    'member_short_of_room',
    '1 for a member whose disk has less free space than its reserve.',
    (state) => {
      return state.members.members.map(
        ({ member, report }) => [member, Number(report.shortOfRoom !== undefined)] as const,
      )
    },
  )
  gauge(
    'member_clock_ahead_seconds',
    'How far the clock of a member is ahead of most members.',
    (state) => {
      return clocksAhead(state.members.members).map(({ member, aheadMs }) => {
        return [member, aheadMs / 1000] as const
      })
    },
  )
  gauge(
    'member_damaged',
    '1 for a member whose files are damaged, until it has healed.',
    (state) => {
      return state.members.members.map(
        ({ member, report }) => [member, Number(report.isDamaged === true)] as const,
      )
    },
  )
  gauge('member_stuck', '1 for a member that cannot catch up. Its status says why.', (state) => {
    return state.members.members.map(
      ({ member, report }) => [member, Number(report.isStuck === true)] as const,
    )
  })
  gauge('member_suspected', '1 for a member that is probably gone.', (state) => {
    return othersOf(state).map(({ member, suspected }) => [member, Number(suspected)] as const)
  })
}

function othersOf({ members: { members } }: ClusterMemberStatus) {
  return members.filter(({ self }) => !self)
}

function observeForwarded(registry: Registry, forwarded: ReadonlyMap<string, number>): void {
  new Counter({
    name: 'goethe_cluster_forwarded_requests_total',
    help: 'Writes that this member forwarded to the leader.',
    labelNames: ['code'],
    registers: [registry],
    collect() {
      this.reset()
      for (const [code, count] of forwarded) this.inc({ code }, count)
    },
  })
}

/** These counters restart when the member is opened again, like those of a new process. */
function observeCounters(registry: Registry, cluster: Observed): void {
  const counter = <Label extends string>(
    name: string,
    help: string,
    label: Label,
    values: (counters: ClusterCounters) => Iterable<readonly [value: string, count: number]>,
  ): void => {
    new Counter({
      name: `goethe_cluster_${name}`,
      help,
      labelNames: [label],
      registers: [registry],
      collect() {
        this.reset()
        const { counters } = cluster
        if (counters === undefined) return
        for (const [value, count] of values(counters)) {
          this.inc({ [label]: value } as Record<Label, string>, count)
        }
      },
    })
  }
  new Counter({
    name: 'goethe_cluster_elections_total',
    help: 'How often this member became the leader.',
    registers: [registry],
    collect() {
      this.reset()
      this.inc(cluster.counters?.leads ?? 0)
    },
  })
  counter('rejected_writes_total', 'Writes that were not replicated.', 'reason', (counters) => {
    return Object.entries(counters.rejected)
  })
  const peer = (name: string, help: string, value: (peer: Peer) => number): void => {
    counter(`peer_${name}_total`, help, 'member', ({ peers }) => {
      return [...peers].map(([member, one]) => [member, value(one)] as const)
    })
  }
  peer('sent_messages', 'Messages to another member.', ({ messagesSent }) => messagesSent)
  peer('sent_bytes', 'Bytes to another member.', ({ bytesSent }) => bytesSent)
  peer('received_messages', 'Messages from another member.', (one) => one.messagesReceived)
  peer('received_bytes', 'Bytes from another member.', ({ bytesReceived }) => bytesReceived)
  peer('dropped_messages', 'Messages that could not be sent.', (one) => one.messagesDropped)
  peer('connections', 'Connections that were established.', ({ connects }) => connects)
  peer('failures', 'Lost connections, and failed attempts to connect.', ({ failures }) => failures)
  counter('refused_peers_total', 'Incoming connections that were refused.', 'reason', (counters) =>
    Object.entries(counters.listen.refused),
  )
}
