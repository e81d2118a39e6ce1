import type { TopicSelector } from '@goethe/core'
import { checkCursorTopics, describeTopics } from '@goethe/core/internal/arguments'
import { checkCursorChange } from '@goethe/core/internal/cursor'
import type { Command } from 'commander'
import { parseSelector } from '../arguments/position.js'
import { type LogCommandOptions, isJson, logCommand } from '../opening/log-command.js'
import { withLog } from '../opening/open-log.js'
import { exitCode } from '../output/exit-code.js'
import { Failure } from '../output/failure.js'
import { withManual } from '../output/manual.js'
import { escapeControls } from '../output/payload.js'
import type { Shell } from '../shell.js'

interface Options extends LogCommandOptions {
  release?: true
}

export function holdCommand(shell: Shell): Command {
  const command = logCommand('hold', 'Keep the unfinished events of a consumer, or release them.')
    .argument('<topics>', "the consumer's topic, 'prefix*', or '*' for all topics", parseSelector)
    .argument('<consumer>', 'the name of the consumer')
    .option('--release', 'let trim and retention remove its unfinished events')
    .action(async (topics: TopicSelector, consumer: string, options: Options) => {
      const hold = options.release !== true
      const topic = checkCursorTopics(topics).name
      const name = escapeControls(`${consumer} of ${describeTopics(topic)}`)
      await withLog(shell, options, { create: false }, async (log) => {
        if (!hold) await checkCursorChange(log, { topic, consumer }, 'release')
        if (await log.setHold(topics, consumer, hold)) return
        throw new Failure(`There is no consumer ${name}; goethe cursors lists the consumers`, {
          exitCode: exitCode.notFound,
        })
      })
      const { output } = shell
      if (isJson(options, output)) return output.json({ topic, consumer, hold })
      await output.line(`${name} holds ${hold ? 'its unfinished' : 'no'} events`)
    })
  return withManual(command, {
    details: [
      `With a hold, trim and retention keep the oldest event that the consumer has not finished, and all
later ones. The command moves nothing, and running workers go on. It creates the consumer if there
is none, and that consumer holds all events until a worker handles them.`,
      `By default, a consumer holds an event until it is 14 days old, or exceeds a retention by size. The
command lifts these bounds. --release ends either hold, until a worker starts that does not pass
hold: false. goethe retention TOPIC shows who holds a topic.`,
    ],
    examples: [
      ['goethe hold mails mailer', 'remove only the mails that were sent'],
      ['goethe hold mails mailer --release', 'remove old mails even if they were not sent'],
    ],
  })
}
