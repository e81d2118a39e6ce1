import { setTimeout as pause } from 'node:timers/promises'
import type { Client } from '@goethe/client'
import { formatDuration } from '@goethe/core/internal/text'
import type { Command } from 'commander'
import { type Arrival, arrivalOf } from '../cluster/arrival.js'
import { withCluster } from '../cluster/cluster-call.js'
import { parseDuration } from '../arguments/duration.js'
import { Failure } from '../output/failure.js'
import { type LogCommandOptions, isJson, logCommand } from '../opening/log-command.js'
import { withManual } from '../output/manual.js'
import { escapeControls } from '../output/payload.js'
import type { Shell } from '../shell.js'

interface AddOptions extends LogCommandOptions {
  wait: number
}

/** How often the status is read. A member reports its progress about once a second. */
const pollMs = 500

export function addCommand(shell: Shell): Command {
  const command = logCommand('add', 'Add a member and wait until it is in sync.')
    .argument('<name>', 'name of the member (its setting cluster.member)')
    .option('--wait <duration>', 'longest time to wait; 0s does not wait', parseDuration, 600_000)
    .action(async (name: string, options: AddOptions) => {
      const { output } = shell
      await withCluster(shell, options, async (client) => {
        const began = performance.now()
        await client.cluster.addMember(name)
        const { inSync, sentence } = await waitUntilInSync(
          shell,
          client,
          name,
          began + options.wait,
        )
        if (!inSync && options.wait > 0) {
          throw new Failure(`After ${formatDuration(options.wait)}: ${sentence}`, {
            advice:
              'The member joins as soon as it is in sync. To follow its progress, run goethe cluster status',
          })
        }
        if (isJson(options, output)) return output.json({ added: name, inSync })
        await output.line(escapeControls(sentence))
      })
    })
  return withManual(command, {
    details: [
      `First start the member with goethe serve --cluster. It finds the cluster through some members in its
cluster.peers, through cluster.dns, or as a pod of the StatefulSet. The configuration of the other
members does not change, except with --cluster static, where all members must list the new one. The
leader sends it the missing writes, and the member joins automatically. This command shows its
progress and ends when it is in sync. It also readmits a member that goethe cluster remove removed.`,
      `Adding members does not change how many of them must store each write. To raise that number, run
goethe cluster min-in-sync afterwards.`,
    ],
    examples: [
      ['goethe cluster add goethe-3', 'add a member and wait until it is in sync'],
      ['goethe cluster add goethe-3 --wait 0s', 'readmit a removed member without waiting'],
    ],
  })
}

/**
 * Prints what the command waits for whenever that changes, until the member is in sync or the time
 * is up.
 */
async function waitUntilInSync(
  { notes, signal }: Shell,
  client: Client,
  name: string,
  untilMs: number,
): Promise<Arrival> {
  let lastPrinted: string | undefined
  for (;;) {
    const arrival = arrivalOf(await client.cluster.status(), name)
    if (arrival.inSync || performance.now() >= untilMs) return arrival
    if (arrival.sentence !== lastPrinted) await notes.line(escapeControls(arrival.sentence))
    lastPrinted = arrival.sentence
    await pause(Math.min(pollMs, Math.max(untilMs - performance.now(), 0)), undefined, { signal })
  }
}
