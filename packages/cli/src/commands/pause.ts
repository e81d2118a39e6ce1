import type { TopicSelector } from '@goethe/core'
import { checkCursorTopics, describeTopics } from '@goethe/core/internal/arguments'
import { checkCursorChange } from '@goethe/core/internal/cursor'
import type { Command } from 'commander'
import { parseSelector } from '../arguments/position.js'
import { type LogCommandOptions, isJson, logCommand } from '../opening/log-command.js'
import { withLog } from '../opening/open-log.js'
import { withManual } from '../output/manual.js'
import { escapeControls } from '../output/payload.js'
import type { Shell } from '../shell.js'

export function pauseCommand(shell: Shell): Command {
  return withManual(commandFor(shell, 'pause', 'Pause all workers of a consumer.'), {
    details: [
      `The workers finish their running events, and start no others until goethe resume. The command does
not wait for the running events; goethe cursors lists them. The pause is stored, so it survives
restarts and applies to new workers. Appends continue, so the lag grows.`,
    ],
    examples: [
      ['goethe pause mails mailer', 'send no mails for now'],
      ["goethe pause '*::mails:texts' sender", 'pause a consumer of two topics'],
    ],
  })
}

export function resumeCommand(shell: Shell): Command {
  return withManual(commandFor(shell, 'resume', 'Resume a paused consumer.'), {
    details: ['The command changes nothing if the consumer is not paused.'],
    examples: [['goethe resume mails mailer', 'send mails again']],
  })
}

function commandFor(shell: Shell, action: 'pause' | 'resume', description: string): Command {
  return logCommand(action, description)
    .argument('<topics>', "the consumer's topic, 'prefix*', or '*' for all topics", parseSelector)
    .argument('<consumer>', 'the name of the consumer')
    .action(async (topics: TopicSelector, consumer: string, options: LogCommandOptions) => {
      const topic = checkCursorTopics(topics).name
      await withLog(shell, options, { create: false }, async (log) => {
        if (action === 'pause') await checkCursorChange(log, { topic, consumer }, action)
        await log[`${action}Consumer`](topics, consumer)
      })
      const { output } = shell
      if (isJson(options, output))
        return output.json({ topic, consumer, paused: action === 'pause' })
      await output.line(escapeControls(`${consumer} of ${describeTopics(topic)} is ${action}d`))
    })
}
