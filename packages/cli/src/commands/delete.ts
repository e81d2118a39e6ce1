import { type DeleteTopicOptions, type EventLogApi, isGoetheError } from '@goethe/core'
import { isOverSeveral, timeMin } from '@goethe/core/internal/arguments'
import { checkCursorChange } from '@goethe/core/internal/cursor'
import { plural } from '@goethe/core/internal/text'
import { type Command, InvalidArgumentError, Option } from 'commander'
import { confirm } from '../removal/confirm.js'
import { type NamedConsumer, namedConsumer } from '../removal/named-consumer.js'
import { ifAllowed } from '../listing/if-allowed.js'
import { type LogCommandOptions, isJson, logCommand } from '../opening/log-command.js'
import { withManual } from '../output/manual.js'
import { withLog } from '../opening/open-log.js'
import { escapeControls } from '../output/payload.js'
import type { Shell } from '../shell.js'
import { formatTime } from '../arguments/time.js'
import { type WaitOptions, awaitErasure, waitOption } from '../removal/erasure-wait.js'

interface Options extends LogCommandOptions, WaitOptions, DeleteTopicOptions {
  consumer?: string
  yes?: true
}

export function deleteCommand(shell: Shell): Command {
  const command = logCommand(
    'delete',
    'Delete a topic with its events and consumers, or a single consumer.',
  )
    .argument('<topic>', "a topic; with --consumer also 'prefix*', or '*' for all topics")
    .option('-c, --consumer <name>', 'delete only this consumer and keep the topic')
    .addOption(
      new Option('--last-id <id>', 'delete the topic only if this is the id of its last event')
        .argParser(parseId)
        .conflicts('consumer'),
    )
    .addOption(
      new Option(
        '--if-unused',
        'delete the topic only if it has no scheduled event and no hold',
      ).conflicts('consumer'),
    )
    .addOption(waitOption())
    .option('-y, --yes', 'do not ask for confirmation')
    .action(async (topic: string, options: Options) => {
      const { consumer } = options
      const { output } = shell
      const name = escapeControls(topic)
      await withLog(shell, options, { create: false }, async (log) => {
        if (consumer === undefined) await deleteTopic(shell, log, topic, options)
        else await deleteConsumer(shell, log, await namedConsumer(log, topic, consumer), options)
        if (isJson(options, output)) return output.json({ topic, consumer, deleted: true })
        const what = consumer === undefined ? name : `${escapeControls(consumer)} of ${name}`
        await output.line(`${what} deleted`)
      })
    })
  return withManual(command, {
    details: [
      `The command deletes the topic with its events, consumers and settings. A later append creates a new
topic that starts with sequence 1. The command first prints what it will delete. Then it asks for
confirmation, unless you pass --yes. Without a terminal, --yes is required. If an event arrives
while the command asks, it deletes nothing.

The log also erases the dead letters of the topic's events. The command ends when the old bytes have
left the files of all members. PostgreSQL keeps the old bytes in its files, but no query finds them.`,
    ],
    examples: [
      ['goethe delete scratch --yes', 'delete a topic'],
      [
        'goethe delete orders --consumer billing',
        'delete a consumer; if the name is used again, it starts at the first event',
      ],
    ],
  })
}

async function deleteTopic(
  shell: Shell,
  log: EventLogApi,
  topic: string,
  options: Options,
): Promise<void> {
  const name = escapeControls(topic)
  const description = await ifAllowed(log.describe(topic)).catch(async (error: unknown) => {
    const isMissing = isGoetheError(error, 'GOETHE_TOPIC_NOT_FOUND')
    if (isMissing && (await hasScheduledEvents(log, topic))) return undefined
    throw error
  })
  const events = description === undefined ? 'all its events' : plural(description.count, 'event')
  const period = description?.first === undefined ? '' : await periodText(log, topic)
  await shell.notes.line(
    `This removes ${name} with ${events}${period}, its consumers and settings.`,
  )
  // The operator confirms a number of events, so a later append must stop the deletion.
  const { lastId = options.yes ? undefined : description?.last.id, ifUnused } = options
  if (!ifUnused && (await hasScheduledEvents(log, topic)))
    await shell.notes.line('It also removes the scheduled events of the topic.')
  await confirm(shell, `Remove ${name} with ${events} for good?`, options)
  await log.deleteTopic(topic, { ifUnused, ...(lastId !== undefined && { lastId }) })
  await awaitErasure(shell, log, options)
}

function parseId(text: string): bigint {
  if (/^\d{1,19}$/.test(text)) return BigInt(text)
  throw new InvalidArgumentError('It must be the id of an event, such as 1769860800000000001.')
}

/** Only for the announcement, so neither a missing permission nor damage stops the deletion. */
async function hasScheduledEvents(log: EventLogApi, topic: string): Promise<boolean> {
  return (await log.scheduled(topic, { limit: 1 }).catch(() => [])).length > 0
}

async function deleteConsumer(
  shell: Shell,
  log: EventLogApi,
  { cursor, position }: NamedConsumer,
  options: Options,
): Promise<void> {
  await checkCursorChange(log, cursor, 'delete')
  const { topic } = cursor
  const name = `${escapeControls(cursor.consumer)} of ${escapeControls(topic)}`
  const place = position && (isOverSeveral(topic) ? `id ${position.id}` : `#${position.sequence}`)
  const progress = place ? `has processed the events up to ${place}` : 'is still at the start'
  await shell.notes.line(
    `This deletes the consumer ${name}, which ${progress}. If the name is ` +
      'used again, it starts at the first event. Events that it holds may be removed.',
  )
  await confirm(shell, `Delete the consumer ${name} at ${place ?? 'the start'}?`, options)
  await cursor.delete()
}

/** The first and the last event of a topic need not be its oldest and its youngest. */
async function periodText(log: EventLogApi, topic: string): Promise<string> {
  // With `since`, a read is sorted by time. `expired` includes stored events that exceed the age of the retention.
  const period = { since: timeMin, limit: 1, expired: true }
  const [oldest] = await log.read(topic, period).toArray()
  const [youngest] = await log.read(topic, { reverse: true, ...period }).toArray()
  if (oldest === undefined || youngest === undefined) return ''
  return `, from ${formatTime(oldest.time)} to ${formatTime(youngest.time)}`
}
