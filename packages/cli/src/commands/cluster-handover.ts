import { formatDuration } from '@goethe/core/internal/text'
import type { Command } from 'commander'
import { withCluster } from '../cluster/cluster-call.js'
import { Failure } from '../output/failure.js'
import { type LogCommandOptions, isJson, logCommand } from '../opening/log-command.js'
import { withManual } from '../output/manual.js'
import { escapeControls } from '../output/payload.js'
import type { Shell } from '../shell.js'

interface HandOverOptions extends LogCommandOptions {
  to?: string
}

export function handOverCommand(shell: Shell): Command {
  const command = logCommand('handover', 'Transfer leadership to another member.')
    .option('--to <member>', 'next leader (default: the most up-to-date member)')
    .action(async (options: HandOverOptions) => {
      const { output } = shell
      await withCluster(shell, options, async (client) => {
        const { leader, epoch } = await client.cluster.status()
        if (leader === undefined)
          throw new Failure('The cluster has no leader at the moment. Wait, then try again')
        const began = performance.now()
        if (leader === options.to)
          throw new Failure(`${escapeControls(leader)} is already the leader`)
        await client.cluster.handOver(epoch, { to: options.to })
        const took = Math.round(performance.now() - began)
        const next = await client.cluster.status()
        if (next.leader === leader) {
          throw new Failure(
            `${escapeControls(leader)} is the leader again, because no other member took over`,
          )
        }
        if (isJson(options, output)) {
          return output.json({ from: leader, to: next.leader, epoch: next.epoch, durationMs: took })
        }
        const who = next.leader === undefined ? 'another member' : escapeControls(next.leader)
        await output.line(
          `${escapeControls(leader)} transferred leadership to ${who} in ${formatDuration(took)}.`,
        )
      })
    })
  return withManual(command, {
    details: [
      `The leader finishes its current writes, then another member takes over, usually within a fraction of
a second. The new leader must be in sync and have enough free disk space for writes. A leader that
receives SIGTERM transfers its leadership automatically. With --cluster static, cluster.leader names
the leader: see goethe cluster recover --help.`,
    ],
    examples: [
      ['goethe cluster handover', 'transfer leadership from the current leader'],
      ['goethe cluster handover --to goethe-2', 'make goethe-2 the leader'],
    ],
  })
}
