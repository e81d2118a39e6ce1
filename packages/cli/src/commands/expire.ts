import { type ExpireResult, type ExpiryLog, expireTopics, isGoetheError } from '@goethe/core'
import { plural } from '@goethe/core/internal/text'
import { type Command, InvalidArgumentError } from 'commander'
import { parseAge } from '../arguments/duration.js'
import { type LogCommandOptions, isJson, logCommand } from '../opening/log-command.js'
import { withLog } from '../opening/open-log.js'
import { exitCode } from '../output/exit-code.js'
import { withManual } from '../output/manual.js'
import { escapeControls } from '../output/payload.js'
import { confirm } from '../removal/confirm.js'
import { expiryPlan } from '../removal/expiry-plan.js'
import type { Shell } from '../shell.js'
import { lacksPreviews, noPreviewText } from '../removal/removal.js'

interface Options extends LogCommandOptions {
  age: number
  deleteEmpty?: true
  dryRun?: true
  yes?: true
}

export function expireCommand(shell: Shell): Command {
  const command = logCommand('expire', 'Remove the old events of all topics with a prefix.')
    .argument('<topics>', "a prefix with a star, such as 'session-*'", parsePrefix)
    .requiredOption(
      '--age <duration>',
      'remove events that are older than this: 12h, 7d, 4w',
      parseAge,
    )
    .option('--delete-empty', 'also delete the topics whose last event is that old')
    .option('--dry-run', 'only print how many events and topics would be removed')
    .option('-y, --yes', 'do not ask for confirmation')
    .action(async (prefix: string, options: Options) => {
      const { output, notes, signal } = shell
      const json = isJson(options, output)
      const expiry = { ageMs: Math.ceil(options.age), deleteEmpty: options.deleteEmpty, signal }
      const name = escapeControls(`${prefix}*`)
      await withLog(shell, options, { create: false }, async (log) => {
        let target: ExpiryLog = log
        if (options.dryRun || !options.yes) {
          // `dryLog` only predicts the removals. `boundedLog` then removes no more than the user has confirmed.
          const { dryLog, boundedLog } = expiryPlan(log)
          const planned = await expireTopics(dryLog, prefix, expiry).catch(noPlan)
          const amount = planned ? amountText(planned) : 'the old events'
          const text = planned
            ? `This removes ${amount} of ${name}${heldText(planned)}.`
            : noPreviewText
          if (options.dryRun && !json) return output.line(text)
          if (!options.dryRun || !planned) await notes.line(text)
          if (options.dryRun) return output.json({ prefix, dryRun: true, ...planned })
          await confirm(shell, `Remove ${amount} of ${name} for good?`, options)
          if (planned) target = boundedLog
        }
        const result = await expireTopics(target, prefix, expiry)
        if (json) return output.json({ prefix, ...result })
        await output.line(`${amountText(result)} of ${name} removed${heldText(result)}`)
      })
    })
  return withManual(command, {
    details: [
      `Removed events cannot be restored. Events that a consumer or a projection holds are kept. The
log stores no rule, so run the command regularly. Runs may overlap or be interrupted. On a server, you
need the permissions read and admin on the prefix.

--delete-empty spares topics with a hold without bounds, a held event or a scheduled event.
A deleted topic loses its consumers and its retention, its dead letters are erased, and it starts
again with sequence 1.

The command first prints what it will remove. Then it asks for confirmation, unless you pass --yes.
Without a terminal, --yes is required (otherwise, the exit code is ${exitCode.wrongUsage}).`,
    ],
    examples: [
      [
        "goethe expire 'session-*' --age 30d --dry-run",
        'count the events that are older than 30 days',
      ],
      [
        "goethe expire 'session-*' --age 30d --delete-empty --yes",
        'remove them, and the topics without newer ones',
      ],
    ],
  })
}

/**
 * Handles the error of a dry run, and returns undefined if the log cannot preview a removal. If one topic fails,
 * `expireTopics` wraps the error in one that says that it has expired the others. That is untrue of a dry run, so this
 * throws the cause.
 */
function noPlan(error: unknown): undefined {
  if (lacksPreviews(error)) return undefined
  const isOfTopic =
    isGoetheError(error, 'GOETHE_CORRUPT') || isGoetheError(error, 'GOETHE_FORBIDDEN')
  throw isOfTopic && isGoetheError(error.cause) ? error.cause : error
}

/** Without the star, a name would also select the topics that only begin with it. */
function parsePrefix(text: string): string {
  if (text.length > 1 && text.endsWith('*')) return text.slice(0, -1)
  throw new InvalidArgumentError(
    "Pass a prefix with a star, in quotes, such as 'session-*'. For one topic, use goethe trim.",
  )
}

function amountText({ events, topics }: ExpireResult): string {
  return plural(events, 'event') + (topics === 0 ? '' : ` and ${plural(topics, 'topic')}`)
}

function heldText({ held }: ExpireResult): string {
  return held === 0 ? '' : `; consumers hold old events of ${plural(held, 'topic')}`
}
