import { type Command, InvalidArgumentError } from 'commander'
import { withCluster } from '../cluster/cluster-call.js'
import { type LogCommandOptions, isJson, logCommand } from '../opening/log-command.js'
import { withManual } from '../output/manual.js'
import type { Shell } from '../shell.js'

export function minInSyncCommand(shell: Shell): Command {
  const command = logCommand('min-in-sync', 'Set how many members must store each write.')
    .argument('<number>', 'number of members, at most the number that is in sync', parseNumber)
    .action(async (minInSync: number, options: LogCommandOptions) => {
      const { output } = shell
      await withCluster(shell, options, async (client) => {
        await client.cluster.setMinInSync(minInSync)
        const { inSync } = await client.cluster.status()
        if (isJson(options, output)) return output.json({ minInSync, inSync })
        await output.line(
          `Each write now needs ${minInSync} members; ${inSync.length} are in sync.`,
        )
      })
    })
  return withManual(command, {
    details: [
      `If fewer members are in sync, the cluster rejects writes. The cluster can lose one disk fewer than
this number at the same time without losing acknowledged writes. Use a majority of all members: 2 of 3,
or 3 of 5. Raise the number after you add members, and lower it before you remove members. The cluster
record stores it. The setting cluster.minInSync applies only when a cluster is created.`,
    ],
    examples: [
      ['goethe cluster min-in-sync 3', 'survive the loss of two disks in a cluster of five'],
    ],
  })
}

function parseNumber(text: string): number {
  const number = Number(text)
  if (Number.isInteger(number) && number >= 1) return number
  throw new InvalidArgumentError('It must be a whole number from 1.')
}
