import type { ClusterMember, ClusterStatus } from '@goethe/client'
import { formatCount, formatDuration } from '@goethe/core/internal/text'
import { Command } from 'commander'
import { withCluster } from '../cluster/cluster-call.js'
import { confirm } from '../removal/confirm.js'
import { type LogCommandOptions, isJson, logCommand } from '../opening/log-command.js'
import { withManual } from '../output/manual.js'
import { escapeControls } from '../output/payload.js'
import type { Shell } from '../shell.js'
import { tableLines } from '../output/table.js'
import { addCommand } from './cluster-add.js'
import { handOverCommand } from './cluster-handover.js'
import { minInSyncCommand } from './cluster-min-in-sync.js'
import { recoverCommand } from './cluster-recover.js'

interface ConfirmedOptions extends LogCommandOptions {
  yes?: true
}

export function clusterCommand(shell: Shell): Command {
  const command = new Command('cluster').description('Show and manage a cluster of servers.')
  command.addCommand(statusCommand(shell))
  command.addCommand(handOverCommand(shell))
  command.addCommand(addCommand(shell))
  command.addCommand(removeCommand(shell))
  command.addCommand(minInSyncCommand(shell))
  command.addCommand(recoverCommand(shell))
  return withManual(command, {
    examples: [
      ['goethe cluster status', 'show the leader, the members and problems'],
      ['goethe cluster handover', 'transfer leadership before you restart the leader'],
      ['goethe cluster add goethe-3', 'wait until a new member is in sync'],
      ['goethe cluster remove goethe-3', 'remove a member that was stopped for good'],
    ],
  })
}

function statusCommand(shell: Shell): Command {
  const command = logCommand('status', 'Show the leader, the members and problems.').action(
    async (options: LogCommandOptions) => {
      const { output } = shell
      await withCluster(shell, options, async (client) => {
        const status = await client.cluster.status()
        if (isJson(options, output)) return output.json(status)
        await output.lines(status.summary.map(escapeControls))
        if (status.members.length === 0) return
        await output.line('')
        await output.lines(await tableLines(status.members, columnsOf(status), output.colors))
      })
    },
  )
  return withManual(command, {
    details: [
      `The command shows what the member that you connect to knows. BEHIND is the number of entries that a
member is missing, LAST its last entry, OF EPOCH the epoch of that entry, and SILENT the time since
the last message from it. To see every member, you need the permission admin on all topics.`,
    ],
    examples: [
      ['goethe cluster status --server goethe://goethe-1:1337', 'show what goethe-1 knows'],
      ['goethe cluster status --json | jq -e .writable', 'check that the cluster accepts writes'],
    ],
  })
}

function removeCommand(shell: Shell): Command {
  const command = logCommand('remove', 'Remove a member from the cluster.')
    .argument('<name>', 'name of the member, as shown by goethe cluster status')
    .option('-y, --yes', 'do not ask for confirmation')
    .action(async (name: string, options: ConfirmedOptions) => {
      const { output } = shell
      await withCluster(shell, options, async (client) => {
        const shown = escapeControls(name)
        await confirm(shell, `Remove ${shown} from the cluster?`, options)
        await client.cluster.removeMember(name)
        if (isJson(options, output)) return output.json({ removed: name })
        await output.line(`${shown} was removed from the cluster.`)
      })
    })
  return withManual(command, {
    details: [
      `Use this command for a member that does not come back. The cluster does not accept its disk again
until you run goethe cluster add. A member with the same name and an empty disk can join. Do not
remove a member that is only offline for a while: after cluster.replicaTimeoutMs, the leader stops
waiting for it anyway.`,
    ],
    examples: [['goethe cluster remove goethe-3', 'remove a member that was stopped for good']],
  })
}

function columnsOf({ member: asked, leader }: ClusterStatus) {
  const seconds = ({ silentMs, member }: ClusterMember): string =>
    member === asked ? '' : formatDuration(silentMs)
  return [
    {
      title: 'MEMBER',
      cell: ({ member }: ClusterMember) => escapeControls(member) + (member === asked ? ' *' : ''),
    },
    {
      title: 'ROLE',
      cell: ({ member, role = '' }: ClusterMember) => (member === leader ? 'leader' : role),
    },
    { title: 'IN SYNC', cell: ({ inSync }: ClusterMember) => (inSync ? 'yes' : 'no') },
    {
      title: 'HEALTH',
      cell: ({ health, suspected }: ClusterMember) => (suspected ? 'suspected' : health),
    },
    { title: 'BEHIND', cell: ({ behind }: ClusterMember) => formatCount(behind), right: true },
    { title: 'LAST', cell: ({ lastLsn }: ClusterMember) => formatCount(lastLsn), right: true },
    {
      title: 'OF EPOCH',
      cell: ({ lastEpoch }: ClusterMember) => (lastEpoch === undefined ? '' : `${lastEpoch}`),
      right: true,
    },
    { title: 'SILENT', cell: seconds, right: true },
    { title: 'ADDRESS', cell: ({ address }: ClusterMember) => escapeControls(address) },
    {
      title: 'REASON',
      cell: ({ reason = '' }: ClusterMember) => escapeControls(reason),
    },
  ]
}
