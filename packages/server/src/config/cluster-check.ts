/** Checks that the settings of a cluster fit together. */
import type { Config } from './config.js'
import { memberOf } from './member-name.js'
import { isLoopback } from './loopback.js'

/** Returns a sentence for each conflict between the settings. */
export function clusterProblems(config: Config): string[] {
  const { cluster, durability } = config
  if (cluster.mode === 'none') return []
  return [
    ...memberSecurityProblems(config),
    ...(durability !== 'os'
      ? []
      : [
          'durability is os, but a cluster needs fsync: its members acknowledge only writes on disk',
        ]),
    ...etcdProblems(cluster),
    ...namedLeaderProblems(config),
  ]
}

/**
 * Returns the smallest number of members that must store each write, whatever operators set. With a
 * configured leader it is a majority, which alone prevents two leaders from accepting writes.
 */
export function fewestInSync({ mode, peers }: Config['cluster']): number {
  return mode === 'static' ? Math.floor(peers.length / 2) + 1 : 1
}

function memberSecurityProblems({ cluster, insecure }: Config): string[] {
  const { secretFile, tlsCa, tlsCert, tlsKey, peerHost } = cluster
  const problems: string[] = []
  const tlsFiles = [tlsCa, tlsCert, tlsKey].filter((path) => path !== undefined)
  if (tlsFiles.length > 0 && tlsFiles.length < 3) {
    problems.push(
      'cluster.tlsCa, tlsCert and tlsKey must be set together: members authenticate each other with them',
    )
  }
  if (secretFile === undefined && tlsFiles.length === 0) {
    problems.push(
      'cluster.mode is set without authentication between members: set cluster.secretFile, or cluster.tlsCa, tlsCert and tlsKey',
    )
  }
  if (!isLoopback(peerHost) && tlsFiles.length === 0 && !insecure) {
    problems.push(
      `cluster.peerHost ${peerHost} can be reached from other machines, without TLS (cluster.tlsCa, tlsCert, tlsKey): ` +
        'others in the network could read the events. Configure TLS, or set insecure: true if ' +
        'another layer encrypts the connections',
    )
  }
  return problems
}

function etcdProblems({ mode, etcdEndpoints, peers, dns }: Config['cluster']): string[] {
  if (mode !== 'etcd') return []
  const problems: string[] = []
  if (etcdEndpoints.length === 0) {
    problems.push(
      'cluster.etcdEndpoints is empty: list the etcd servers, such as http://127.0.0.1:2379',
    )
  }
  if (peers.length === 0 && dns === undefined) {
    problems.push('cluster.peers is empty: list all members, or set cluster.dns')
  }
  return problems
}

/**
 * Checks `cluster.leader`. Members could have different values for it. Only majorities prevent two
 * such leaders from both accepting writes, so the number of members must be known.
 */
function namedLeaderProblems(config: Config): string[] {
  const { mode, leader, peers, dns, minInSync } = config.cluster
  if (mode !== 'static') {
    const needless = `cluster.leader is set, but with cluster.mode ${mode} the members elect the leader`
    return leader === undefined ? [] : [`${needless}: remove it, or set cluster.mode to static`]
  }
  const problems: string[] = []
  if (leader === undefined) {
    problems.push(
      'cluster.leader is missing: set it to the name of the leader, the same on all members',
    )
  }
  if (dns !== undefined) {
    problems.push(
      'cluster.dns is set, but cluster.mode static needs a fixed number of members: ' +
        'list all of them in cluster.peers',
    )
  }
  const names = peers.map((peer) => peer.split('=')[0]!)
  if (names.length === 0) {
    return [...problems, 'cluster.peers is empty: list all members, including this one']
  }
  if (new Set(names).size < names.length) {
    problems.push(`cluster.peers lists a member twice: ${names.join(', ')}`)
  }
  const there = `cluster.peers lists ${names.join(', ')}`
  if (leader !== undefined && !names.includes(leader)) {
    problems.push(`cluster.leader is ${leader}, which is not a member: ${there}`)
  }
  const member = memberOf(config)
  if (!names.includes(member)) {
    problems.push(`cluster.member is ${member}, which is not a member: ${there}`)
  }
  const majority = fewestInSync(config.cluster)
  if (minInSync < majority || minInSync > names.length) {
    problems.push(
      `cluster.minInSync is ${minInSync}, but with cluster.mode static a majority of the ` +
        `${names.length} members in cluster.peers must store each write, because otherwise two ` +
        `configured leaders could both accept writes: set ${majority}` +
        (majority < names.length ? `, or up to ${names.length}` : ''),
    )
  }
  return problems
}
