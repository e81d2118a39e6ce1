import type {
  ConsumerDescription,
  CursorDescription,
  DelayedEvent,
  EventLogApi,
  LimitDescription,
  RunningEvent,
} from '@goethe/core'
import { isOverSeveral } from '@goethe/core/internal/arguments'
import { shownLag } from '@goethe/core/internal/cursor'
import { originOf } from '@goethe/core/internal/format'
import { formatCount, formatDuration, plural } from '@goethe/core/internal/text'
import type { Command } from 'commander'
import { cursorPages } from '../listing/cursor-pages.js'
import { type LogCommandOptions, isJson, logCommand } from '../opening/log-command.js'
import { parseSelector } from '../arguments/position.js'
import { withManual } from '../output/manual.js'
import { checkListedTopic } from '../arguments/named-topic.js'
import { withLog } from '../opening/open-log.js'
import { escapeControls } from '../output/payload.js'
import type { Shell } from '../shell.js'
import { tableLines } from '../output/table.js'
import { formatTime } from '../arguments/time.js'

export function cursorsCommand(shell: Shell): Command {
  const command = logCommand(
    'cursors',
    'List the consumers with their positions and waiting events.',
  )
    .argument('[topic]', 'list only the consumers that read this topic, alone or with others')
    .argument(
      '[consumer]',
      'show the workers, and the running and retrying events of this consumer',
    )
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
              await log.describeConsumer(parseSelector(topic!), consumer, { limit: 1000 }),
              options,
            )
          const cursors: CursorDescription[] = []
          for await (const page of cursorPages(log, topic)) cursors.push(...page)
          if (topic !== undefined && !isOverSeveral(topic) && cursors.length === 0)
            await checkListedTopic(log, topic)
          if (isJson(options, output)) {
            for (const cursor of cursors) await output.json(cursor)
          } else if (cursors.length > 0) {
            const used = optionalColumns.filter(({ cell }) =>
              cursors.some((one) => cell(one) !== ''),
            )
            await output.lines(await tableLines(cursors, [...columns, ...used], output.colors))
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
      `WAITING is the number of events that wait for a worker, and OLDEST the age of the first of them. A
handler works on each RUNNING event. RETRYING events wait for their next attempt. DEAD LETTERS come
again only after goethe dead-letters --replay. A count with a + has stopped at a bound.`,
      `POSITION is the last committed event, and LAG the number of events after it that are not processed
yet. If WAITING has a +, and in --json, the lag includes those that the consumer's query leaves out.
AHEAD is the number of acknowledged events after the position.
HOLDS says whether trim and retention keep the events that the consumer has not processed.
14d is the default hold, which ends when an event is 14 days old, or exceeds a retention by size.
The columns PAUSED and LIMIT appear if a consumer is paused or has a limit. LOST appears if trim or
retention has removed events that a consumer had not processed; goethe hold prevents that.`,
      `goethe seek moves a consumer, and goethe delete TOPIC --consumer NAME deletes it. goethe projections
lists the projections.`,
    ],
    examples: [
      ['goethe cursors', 'list all consumers'],
      ['goethe cursors mails mailer', 'list up to 1,000 running and 1,000 retrying events'],
      ['goethe cursors orders --json | jq .waiting', 'print the length of each queue'],
    ],
  })
}

async function describe(
  { output }: Shell,
  consumer: ConsumerDescription,
  options: LogCommandOptions,
): Promise<void> {
  if (isJson(options, output)) return output.json(consumer)
  const { instances, paused, limit, running, delayed } = consumer
  await output.line(`${plural(instances, 'worker')}${paused ? ', paused' : ''}`)
  if (limit) await output.line(`limit ${limitText(limit)}`)
  if (running.length > 0)
    await output.lines(await tableLines(running, runningColumns, output.colors))
  if (delayed.length > 0)
    await output.lines(await tableLines(delayed, retryingColumns, output.colors))
}

/** Such as 'captions: 3 of 4 running, 100 per 1m, priority 1'. */
function limitText({
  name,
  running,
  concurrency,
  count,
  perMs,
  priority,
}: LimitDescription): string {
  const slots = concurrency === undefined ? '' : ` of ${formatCount(concurrency)}`
  const rate = count && perMs ? `, ${formatCount(count)} per ${formatDuration(perMs)}` : ''
  return `${escapeControls(name)}: ${formatCount(running)}${slots} running${rate}, priority ${priority}`
}

/** Says where the dead letters of a consumer are, and why the last one failed. */
async function failureText(log: EventLogApi, cursor: CursorDescription): Promise<string> {
  const { consumer, failed = 0 } = cursor
  const { topic, sequence } = cursor.lastDeadLetter!
  const letter = await log.seek(topic, sequence)
  const error = letter && originOf(letter)?.error
  const reason = typeof error === 'string' ? ` Last error: ${error}` : ''
  const place = isOverSeveral(cursor.topic) ? `, the last in ${topic}` : ` in ${topic}`
  return escapeControls(`${consumer} has ${plural(failed, 'dead letter')}${place}.${reason}`)
}

/** A consumer of several topics has no sequence. */
function positionOf({ topic, id, sequence }: CursorDescription): string {
  return isOverSeveral(topic) ? `id ${id}` : `#${sequence}`
}

function boundedCount(count: number, isPartial = false): string {
  return `${formatCount(count)}${isPartial ? '+' : ''}`
}

const columns = [
  { title: 'TOPIC', cell: ({ topic }: CursorDescription) => escapeControls(topic) },
  { title: 'CONSUMER', cell: ({ consumer }: CursorDescription) => escapeControls(consumer) },
  { title: 'POSITION', cell: positionOf, right: true },
  {
    title: 'LAG',
    cell: (cursor: CursorDescription) => boundedCount(shownLag(cursor), cursor.isLagPartial),
    right: true,
  },
  {
    title: 'WAITING',
    cell: ({ waiting, isWaitingPartial }: CursorDescription) =>
      boundedCount(waiting, isWaitingPartial),
    right: true,
  },
  {
    title: 'OLDEST',
    cell: ({ oldestWaitingAt: at }: CursorDescription) =>
      at ? formatDuration(Math.max(Date.now() - at.getTime(), 0)) : '-',
    right: true,
  },
  {
    title: 'RUNNING',
    cell: ({ running = 0 }: CursorDescription) => formatCount(running),
    right: true,
  },
  {
    title: 'RETRYING',
    cell: ({ retrying = 0 }: CursorDescription) => formatCount(retrying),
    right: true,
  },
  {
    title: 'DEAD LETTERS',
    cell: ({ failed = 0 }: CursorDescription) => formatCount(failed),
    right: true,
  },
  {
    title: 'AHEAD',
    cell: ({ acknowledgedAhead }: CursorDescription) => formatCount(acknowledgedAhead),
    right: true,
  },
  {
    title: 'HOLDS',
    cell: ({ hold, boundedHold }: CursorDescription) => (hold ? 'yes' : boundedHold ? '14d' : 'no'),
  },
  { title: 'COMMITTED', cell: ({ updatedAt }: CursorDescription) => formatTime(updatedAt) },
]

const optionalColumns = [
  {
    title: 'LOST',
    cell: ({ lost }: CursorDescription) => (lost ? formatCount(lost) : ''),
    right: true,
  },
  { title: 'PAUSED', cell: ({ paused }: CursorDescription) => (paused ? 'yes' : '') },
  { title: 'LIMIT', cell: ({ limit }: CursorDescription) => (limit ? limitText(limit) : '') },
]

function eventName({ topic, sequence }: RunningEvent | DelayedEvent): string {
  return `${escapeControls(topic)} #${sequence}`
}

const runningColumns = [
  { title: 'RUNNING', cell: eventName },
  { title: 'ATTEMPT', cell: ({ attempt }: RunningEvent) => formatCount(attempt), right: true },
  { title: 'STARTED', cell: ({ startedAt }: RunningEvent) => formatTime(startedAt) },
]

const retryingColumns = [
  { title: 'RETRYING', cell: eventName },
  { title: 'ATTEMPTS', cell: ({ attempts }: DelayedEvent) => formatCount(attempts), right: true },
  { title: 'NEXT', cell: ({ nextAttemptAt }: DelayedEvent) => formatTime(nextAttemptAt) },
  { title: 'ERROR', cell: ({ error = '' }: DelayedEvent) => escapeControls(error) },
]
