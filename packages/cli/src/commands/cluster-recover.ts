/**
 * `goethe cluster recover` forces a member to lead, after it has told the user which writes that may lose. The cluster
 * record is the Kubernetes Lease or etcd key that names the leader and the in-sync members. Each new leader has a
 * higher epoch, and an entry is one replicated write, numbered by its LSN. `namedLeader` is set if the configuration
 * names the leader, as with --cluster static.
 */
import type { ClusterMember, ClusterStatus } from '@goethe/client'
import { formatCount } from '@goethe/core/internal/text'
import type { Command } from 'commander'
import { withCluster } from '../cluster/cluster-call.js'
import { confirm } from '../removal/confirm.js'
import { Failure } from '../output/failure.js'
import { type LogCommandOptions, isJson, logCommand } from '../opening/log-command.js'
import { withManual } from '../output/manual.js'
import { escapeControls } from '../output/payload.js'
import type { Shell } from '../shell.js'

interface RecoverOptions extends LogCommandOptions {
  yes?: true
}

export function recoverCommand(shell: Shell): Command {
  const command = logCommand(
    'recover',
    'Force a member to lead, which can lose acknowledged writes.',
  )
    .option('-y, --yes', 'do not ask for confirmation')
    .action(async (options: RecoverOptions) => {
      const { output, notes } = shell
      await withCluster(shell, options, async (client) => {
        const status = await client.cluster.status()
        refuseWhileLed(status)
        await notes.lines(lossOf(status).map(escapeControls))
        const how = status.namedLeader === undefined ? ' with the data that it has' : ''
        await confirm(shell, `Make ${escapeControls(status.member)} the leader${how}?`, options)
        await client.cluster.recover()
        const { leader, epoch } = await client.cluster.status()
        if (isJson(options, output)) return output.json({ leader, epoch })
        await output.line(`${escapeControls(status.member)} is the leader since epoch ${epoch}.`)
      })
    })
  return withManual(command, {
    details: [
      `Use this command only if the cluster cannot elect a leader: all in-sync members are lost for good, or
somebody deleted the cluster record (the Lease or the etcd key). Connect to the most up-to-date
member, with its address alone. Acknowledged writes that this member does not have are lost, and other
members discard them when they follow it. If the cluster record was deleted and the leader still
takes writes, choose that leader: then nothing is lost. The command fails while another member leads, or
while this member leads and the record exists.`,
      `With --cluster static, this command moves the leadership: first set cluster.leader to the new leader
on all members. A majority of the members must answer, and none of them may have more writes than the
new leader.`,
    ],
    examples: [
      ['goethe cluster recover --server goethe://goethe-2:1337', 'make goethe-2 the leader'],
    ],
  })
}

/**
 * The server refuses this as well. This check comes first, so that nobody reads a pointless warning
 * of losses.
 */
function refuseWhileLed({ member, leader, namedLeader, writable }: ClusterStatus): void {
  if (!writable || leader === undefined || leader === member) return
  // The server explains what to change in the configuration first.
  if (namedLeader !== undefined) return
  throw new Failure(`${leader} is the leader and accepts writes: there is nothing to recover`)
}

/** Describes what the new leader has, and which members and writes may be lost. */
function lossOf(status: ClusterStatus): string[] {
  // If another member had led since, the others would no longer answer this one.
  if (status.role === 'leader' && status.writable) {
    return [
      `${status.member} is the leader and has all acknowledged writes: creating its record again loses nothing.`,
    ]
  }
  return [...ownLossLines(status), ...betterMemberLines(status)]
}

function ownLossLines({
  member,
  role,
  namedLeader,
  inSync,
  members,
  epoch,
}: ClusterStatus): string[] {
  if (role === 'leader') {
    return [
      `${member} leads in epoch ${epoch}, but takes no writes. If another member has led since, its writes are lost.`,
    ]
  }
  const own = members.find((one) => one.member === member)
  const others = inSync.filter((name) => name !== member)
  const has = own === undefined ? '' : ` up to entry ${formatCount(own.commitLsn)}`
  const known = `${member} has the acknowledged writes${has} that it knows of, in epoch ${epoch}.`
  if (namedLeader !== undefined) {
    return [
      known,
      'It becomes the leader only if a majority of the members in cluster.peers answers and none of ' +
        'them has more writes. Then nothing is lost.',
    ]
  }
  if (inSync.length === 0) {
    return [
      known,
      'It does not know which members were in sync. Acknowledged writes that it does not have are lost.',
    ]
  }
  // The cluster record identifies an in-sync member by its disk, so the same name may now have another disk.
  if (inSync.includes(member) && own?.inSync === false) {
    return [
      known,
      'It was in sync with another disk than its present one. Acknowledged writes that this disk lacks are lost.',
    ]
  }
  return [
    known,
    inSync.includes(member)
      ? 'It was in sync according to its last information: nothing should be lost.'
      : `It was not in sync (in sync: ${others.join(', ')}). Writes that were acknowledged since then are lost.`,
  ]
}

/**
 * Warns if another member has more writes: that member is the better choice, because it would
 * discard them. If the configuration names the leader, the members check this themselves.
 */
function betterMemberLines({ member, namedLeader, members, furthest }: ClusterStatus): string[] {
  if (namedLeader !== undefined) return []
  const most = members.find((one) => one.member === furthest[0])
  const own = members.find((one) => one.member === member)
  if (most === undefined || own === undefined || furthest.includes(member)) return []
  return [
    `${most.member} has more writes: it ends with ${lastOf(most)}, and ${member} with ${lastOf(own)}. ` +
      `Recover ${most.member} instead, unless it is lost.`,
  ]
}

function lastOf({ lastLsn, lastEpoch }: ClusterMember): string {
  const of = lastEpoch === undefined ? '' : ` of epoch ${lastEpoch}`
  return `entry ${formatCount(lastLsn)}${of}`
}
