import type { TopicSelector } from '@goethe/core'
import { checkCursorTopics, describeTopics } from '@goethe/core/internal/arguments'
import { plural } from '@goethe/core/internal/text'
import { type Command, InvalidArgumentError } from 'commander'
import { type MatchOptions, matchOf, withMatchOptions } from '../arguments/match-options.js'
import { parseSelector } from '../arguments/position.js'
import { type LogCommandOptions, isJson, logCommand } from '../opening/log-command.js'
import { withLog } from '../opening/open-log.js'
import { withManual } from '../output/manual.js'
import { escapeControls } from '../output/payload.js'
import type { Shell } from '../shell.js'

interface Options extends LogCommandOptions, MatchOptions {
  id?: bigint
}

export function retryCommand(shell: Shell): Command {
  const command = withMatchOptions(
    logCommand('retry', 'Make the delayed jobs of a consumer due now.')
      .argument('<topics>', "the consumer's topic, 'prefix*', or '*' for all topics", parseSelector)
      .argument('<consumer>', 'the name of the consumer'),
  )
    .option('--id <id>', 'only the event with this id', parseId)
    .action(async (topics: TopicSelector, consumer: string, options: Options) => {
      const { output } = shell
      const topic = checkCursorTopics(topics).name
      const selection = { match: matchOf(options), id: options.id }
      await withLog(shell, options, { create: false }, async (log) => {
        const { count } = await log.retryNow(topics, consumer, selection)
        if (isJson(options, output)) return output.json({ topic, consumer, count })
        const name = escapeControls(`${consumer} of ${describeTopics(topic)}`)
        await output.line(`Ended the delay of ${plural(count, 'job')} of ${name}`)
      })
    })
  return withManual(command, {
    details: [
      `The command ends the delays of retries and of postponed jobs, also while no worker runs. The jobs
keep their attempts, and an order, a limit or a pause still applies. To retry dead letters, use
goethe dead-letters --replay. goethe cursors TOPIC CONSUMER --json lists the ids of the delayed jobs.`,
    ],
    examples: [
      ['goethe retry mails mailer', 'try all delayed mails again'],
      ['goethe retry orders webhooks --tag merchant:4', 'only those of one merchant'],
    ],
  })
}

function parseId(text: string, earlier: bigint | undefined): bigint {
  if (earlier !== undefined)
    throw new InvalidArgumentError('The command takes one id; run it once for each job.')
  // A shorter number is most likely a sequence, which would match nothing.
  if (/^\d{11,}$/.test(text)) return BigInt(text)
  throw new InvalidArgumentError('It must be the id of an event, such as 1700000000000000000.')
}
