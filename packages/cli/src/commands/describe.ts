import type { ConsistencyOptions, EventPlace, TopicDescription } from '@goethe/core'
import { formatCount, formatSize } from '@goethe/core/internal/text'
import type { Command } from 'commander'
import { consistencyOption } from '../arguments/consistency-option.js'
import { type LogCommandOptions, isJson, logCommand } from '../opening/log-command.js'
import { withManual } from '../output/manual.js'
import { withLog } from '../opening/open-log.js'
import { escapeControls } from '../output/payload.js'
import { retentionText } from '../output/retention-text.js'
import type { Shell } from '../shell.js'
import { fieldLines } from '../output/table.js'

export function describeCommand(shell: Shell): Command {
  const command = logCommand(
    'describe',
    'Show the size, times, first and last event, and retention of a topic.',
  )
    .argument('<topic>')
    .addOption(consistencyOption())
    .action(async (topic: string, options: LogCommandOptions & ConsistencyOptions) => {
      const { output } = shell
      await withLog(shell, options, { create: false }, async (log) => {
        const description = await log.describe(topic, { consistency: options.consistency })
        if (isJson(options, output)) return output.json(description)
        await output.lines(fieldLines(fieldsOf(description)))
      })
    })
  return withManual(command, {
    examples: [['goethe describe orders', 'show the details of a topic']],
  })
}

function fieldsOf(topic: TopicDescription): [name: string, value: string][] {
  return [
    ['topic', escapeControls(topic.topic)],
    ['created', topic.createdAt.toISOString()],
    ['events', formatCount(topic.count)],
    ['size', `${formatSize(topic.bytes)} of payload`],
    ['earliest time', topic.earliestTime?.toISOString() ?? 'none'],
    ['latest time', topic.latestTime?.toISOString() ?? 'none'],
    ['last arrival', topic.lastArrivedAt.toISOString()],
    ['first', topic.first === undefined ? 'none, all were trimmed' : placeText(topic.first)],
    ['last', placeText(topic.last)],
    ['retention', retentionText(topic.retention, topic.topic)],
  ]
}

function placeText({ time, sequence, id }: EventPlace): string {
  return `${time.toISOString()} #${sequence} id ${id}`
}
