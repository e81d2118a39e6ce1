import type {
  ConsumerDescription,
  CursorDescription,
  DelayedEvent,
  EventLogApi,
} from '@goethe/core'
import type { Command } from 'commander'
import { cursorPages } from '../cursor-pages.js'
import { type LogCommandOptions, isJson, logCommand } from '../log-command.js'
import { withManual } from '../output/manual.js'
import { checkListedTopic } from '../arguments/named-topic.js'
import { withLog } from '../open-log.js'
import { escapeControls } from '../output/payload.js'
import { formatCount, plural } from '../output/quantity-text.js'
import type { Shell } from '../shell.js'
import { tableLines } from '../output/table.js'
import { formatTime } from '../arguments/time.js'
import { isOverSeveral, originOf } from '@goethe/core/contract'

export function cursorsCommand(shell: Shell): Command {
  const command = logCommand('cursors', 'List the consumers with their positions and lag.')
    .argument('[topic]', 'list only the consumers that read this topic, alone or with others')
    .argument('[consumer]', 'show the instances and the delayed events of this consumer')
    .action(
      async (
        topic: string | undefined,
        consumer: string | undefined,
        options: LogCommandOptions,
      ) => {
        const { output, notes } = shell
        await withLog(shell, options, { create: false }, async (log) => {
          if (consumer !== undefined)
            return describe(
              shell,
              await log.describeConsumer(topic!, consumer, { limit: 1000 }),
              options,
            )
          const cursors: CursorDescription[] = []
          for await (const page of cursorPages(log, topic)) cursors.push(...page)
          if (topic !== undefined && !isOverSeveral(topic) && cursors.length === 0)
            await checkListedTopic(log, topic)
          if (isJson(options, output)) {
            for (const cursor of cursors) await output.json(cursor)
          } else if (cursors.length > 0) {
            await output.lines(tableLines(cursors, columns, output.colors))
            for (const cursor of cursors) {
              if (cursor.lastDeadLetter) await notes.line(await failureText(log, cursor))
            }
          } else {
            const of = topic === undefined ? '' : ` of ${escapeControls(topic)}`
            await notes.line(`no consumers${of} yet`)
          }
        })
      },
    )
  return withManual(command, {
    details: [
      `POSITION is the last committed event, LAG the number of events after it that are not processed yet,
and AHEAD the number of acknowledged events after it. HOLDS says whether trim and retention keep the
events that the consumer has not processed. goethe seek moves a consumer; goethe delete TOPIC
--consumer NAME deletes it.

DELAYED events wait for a retry, and count as lag. FAILED events were given up: they are dead letters,
and come again only after goethe dead-letters --replay. goethe projections lists the projections.`,
    ],
    examples: [
      ['goethe cursors', 'list all consumers'],
      ['goethe cursors mails mailer', 'list the first 1,000 delayed events'],
      ['goethe cursors orders --json | jq .lag', 'print the lag for monitoring'],
    ],
  })
}

async function describe(
  { output }: Shell,
  consumer: ConsumerDescription,
  options: LogCommandOptions,
): Promise<void> {
  if (isJson(options, output)) return output.json(consumer)
  const { instances, delayed } = consumer
  await output.line(`${plural(instances, 'instance')} running`)
  if (delayed.length > 0) await output.lines(tableLines(delayed, delayedColumns, output.colors))
}

/** Says why a consumer gave up its last event, and where the others are. */
async function failureText(log: EventLogApi, cursor: CursorDescription): Promise<string> {
  const { consumer, failed = 0 } = cursor
  const { topic, sequence } = cursor.lastDeadLetter!
  const letter = await log.seek(topic, sequence)
  const error = letter && originOf(letter)?.error
  const reason = typeof error === 'string' ? ` Last error: ${error}` : ''
  return escapeControls(`${consumer} gave up ${plural(failed, 'event')}, now in ${topic}.${reason}`)
}

/** A consumer of several topics has no sequence. */
function positionOf({ topic, id, sequence }: CursorDescription): string {
  return isOverSeveral(topic) ? `id ${id}` : `#${sequence}`
}

const columns = [
  { title: 'TOPIC', cell: ({ topic }: CursorDescription) => escapeControls(topic) },
  { title: 'CONSUMER', cell: ({ consumer }: CursorDescription) => escapeControls(consumer) },
  { title: 'POSITION', cell: positionOf, right: true },
  { title: 'LAG', cell: ({ lag }: CursorDescription) => formatCount(lag), right: true },
  {
    title: 'DELAYED',
    cell: ({ retrying = 0 }: CursorDescription) => formatCount(retrying),
    right: true,
  },
  {
    title: 'FAILED',
    cell: ({ failed = 0 }: CursorDescription) => formatCount(failed),
    right: true,
  },
  {
    title: 'AHEAD',
    cell: ({ acknowledgedAhead }: CursorDescription) => formatCount(acknowledgedAhead),
    right: true,
  },
  { title: 'HOLDS', cell: ({ hold }: CursorDescription) => (hold ? 'yes' : 'no') },
  { title: 'COMMITTED', cell: ({ updatedAt }: CursorDescription) => formatTime(updatedAt) },
]

const delayedColumns = [
  {
    title: 'DELAYED',
    cell: ({ topic, sequence }: DelayedEvent) => `${escapeControls(topic)} #${sequence}`,
  },
  { title: 'ATTEMPTS', cell: ({ attempts }: DelayedEvent) => formatCount(attempts), right: true },
  { title: 'NEXT', cell: ({ nextAttemptAt }: DelayedEvent) => formatTime(nextAttemptAt) },
  { title: 'ERROR', cell: ({ error = '' }: DelayedEvent) => escapeControls(error) },
]
