import type { CursorStart, EventLogApi, LogEvent, PositionInput, SeekOptions } from '@goethe/core'
import { checkCursorTopics, isOverSeveral, positionInUtc } from '@goethe/core/internal/arguments'
import { checkCursorChange } from '@goethe/core/internal/cursor'
import { plural } from '@goethe/core/internal/text'
import { type Command, InvalidArgumentError } from 'commander'
import { eventFields, eventLine } from '../output/event-view.js'
import { exitCode } from '../output/exit-code.js'
import { Failure } from '../output/failure.js'
import { firstEventFrom } from '../listing/first-event.js'
import { ifAllowed } from '../listing/if-allowed.js'
import { type LogCommandOptions, isJson, logCommand } from '../opening/log-command.js'
import { withManual } from '../output/manual.js'
import { withLog } from '../opening/open-log.js'
import { type PayloadForm, escapeControls, parsePayloadForm } from '../output/payload.js'
import { isSeveral, positionHelp, positionParser, withTimeAsText } from '../arguments/position.js'
import type { Shell } from '../shell.js'
import { withTimesAgo } from '../arguments/times-ago.js'
import { type MatchOptions, matchOf, withMatchOptions } from '../arguments/match-options.js'
import { checkNamedTopic, topicsOfText } from '../arguments/named-topic.js'
import { type ZoneOptions, withZoneOption } from '../arguments/zone-option.js'

interface Options extends LogCommandOptions, MatchOptions, ZoneOptions {
  consumer?: string
  hold?: boolean
  nearest?: NonNullable<SeekOptions['nearest']>
  payload: PayloadForm
}

export function seekCommand(shell: Shell): Command {
  const command = withMatchOptions(
    logCommand('seek', 'Show the event at a position, or move a consumer there.'),
  )
    .argument('<topic>', "a topic, 'prefix*', or '*' for all topics")
    .argument(
      '<position>',
      "'latest', or a time, sequence, id or another position listed below",
      (text) =>
        text === 'latest' || text === 'now' ? text : withTimeAsText(positionParser())(text),
    )
    .option('-c, --consumer <name>', 'move this consumer, and show the event that it reads next')
    .option('--hold', 'with --consumer: trim and retention keep events that it has not processed')
    .option('--no-hold', 'with --consumer: trim and retention may remove them')
    .option(
      '--nearest <which>',
      'event to show if none is at the position: next, previous or closest (default: next)',
      parseNearest,
    )
    .option(
      '-p, --payload <form>',
      'format of the payload: auto, text, json, hex or base64',
      parsePayloadForm,
      'auto',
    )
    .action(async (topic: string, given: PositionInput, options: Options) => {
      const { consumer, timeZone } = options
      const position = typeof given === 'string' ? positionInUtc(given, timeZone) : given
      check(position, options)
      await withLog(shell, options, { create: false }, async (log) => {
        const topics = await topicsOfText(log, topic)
        if (consumer !== undefined) {
          const { name } = checkCursorTopics(topics)
          await checkCursorChange(log, { topic: name, consumer }, 'move')
          return moveConsumer(shell, log, { topic: name, consumer, position }, options)
        }
        await checkNamedTopic(log, topics)
        const [nearest, match] = [options.nearest, matchOf(options)]
        const event = await log.seek(topics, position, { nearest, match })
        if (event === undefined) {
          const subject = isSeveral(topics) ? `The topics ${topic} have` : `The topic ${topic} has`
          throw new Failure(`${subject} no ${match ? 'matching ' : ''}event at this position`, {
            exitCode: exitCode.notFound,
          })
        }
        await print(shell, event, options, isSeveral(topics))
      })
    })
  withZoneOption(command, [], 'a date without an offset, and of the time in text')
  return withManual(withTimesAgo(command), {
    details: [
      `Without --consumer, the command changes nothing. With --consumer, processes that use this consumer
continue from the new position; processes that read through its cursor get the error GOETHE_FENCED.
The command first prints how many events the consumer skips or processes again. It refuses the cursors
of projections and of workflows.

A seek to a time goes by the events' own times. A consumer keeps the order of the log: it moves to the
first event, in the order of the log, that is not older.`,
      positionHelp,
    ],
    examples: [
      ['goethe seek orders 2019-05-03 --nearest closest', 'show the event closest to a time'],
      [
        'goethe seek readings latest --tag device:7',
        'show the matching event with the latest time',
      ],
      ['goethe seek orders -5m', 'show the first event of the last five minutes'],
      ['goethe seek orders start --consumer billing', 'process all events again'],
      ['goethe seek orders end --consumer billing', 'skip all existing events'],
    ],
  })
}

const nearestNames = ['next', 'previous', 'closest'] as const

function parseNearest(text: string): (typeof nearestNames)[number] {
  const name = nearestNames.find((known) => known === text)
  if (name !== undefined) return name
  throw new InvalidArgumentError(`It must be one of ${nearestNames.join(', ')}.`)
}

function check(position: PositionInput, options: Options): void {
  const { consumer, hold, nearest } = options
  if (consumer !== undefined && matchOf(options) !== undefined) {
    throw new Failure('A query cannot be combined with --consumer', {
      exitCode: exitCode.wrongUsage,
    })
  }
  if (consumer !== undefined && position === 'latest') {
    throw new Failure(
      "A consumer cannot be moved to 'latest'. To skip all existing events, pass 'end'",
      {
        exitCode: exitCode.wrongUsage,
      },
    )
  }
  const wrong =
    consumer === undefined
      ? hold === undefined
        ? undefined
        : '--hold and --no-hold need --consumer'
      : nearest !== undefined
        ? '--nearest cannot be combined with --consumer, because a consumer only reads forward'
        : typeof position === 'object' && 'cursor' in position
          ? 'A consumer cannot be moved to a cursor; use an event or a time'
          : undefined
  if (wrong !== undefined) throw new Failure(wrong, { exitCode: exitCode.wrongUsage })
}

/** Prints how many events the consumer skips or gets again, and moves it. */
async function moveConsumer(
  shell: Shell,
  log: EventLogApi,
  { topic, consumer, position }: { topic: string; consumer: string; position: PositionInput },
  options: Options,
): Promise<void> {
  const { output, notes } = shell
  const cursor = log.cursor(topic, consumer)
  // Sequences do not tell a position in several topics.
  const hasSeveral = isOverSeveral(topic)
  // A caller who may consume a topic does not always have the right to read it.
  const target = hasSeveral
    ? undefined
    : await ifAllowed(targetOf(log, topic, position === 'now' ? 'end' : position))
  const from = await cursor.position()
  if (target !== undefined && from !== undefined) {
    await notes.line(moveText(consumer, from.sequence, target.sequence))
  }
  await log.cursor(topic, consumer, { hold: options.hold }).seek(position as CursorStart)
  if (target !== undefined) return print(shell, target.next, options)
  const { id = 0n, sequence = 0 } = (await cursor.position()) ?? {}
  if (isJson(options, output))
    return output.json({ consumer, ...(hasSeveral ? { id } : { sequence }) })
  const place = hasSeveral ? `id ${id}` : `#${sequence}`
  await output.line(`${escapeControls(consumer)} continues after ${place}`)
}

/**
 * Finds the event at a position, and the sequence before it, which becomes the consumer's position.
 */
async function targetOf(
  log: EventLogApi,
  topic: string,
  position: PositionInput,
): Promise<{ next: LogEvent | undefined; sequence: number }> {
  const { last } = await log.describe(topic)
  const next = await firstEventFrom(log, topic, position)
  return { next, sequence: next === undefined ? last.sequence : next.sequence - 1 }
}

function moveText(consumer: string, from: number, to: number): string {
  const name = escapeControls(consumer)
  if (from === to) return `${name} stays at #${from}.`
  const events = plural(Math.abs(to - from), 'event')
  const meaning = to > from ? `skips ${events}` : `gets ${events} again`
  return `This moves ${name} from #${from} to #${to}: it ${meaning}.`
}

async function print(
  { output }: Shell,
  event: LogEvent | undefined,
  options: Options,
  withTopic = false,
): Promise<void> {
  const { consumer, payload: form, timeZone } = options
  const { colors } = output
  if (isJson(options, output)) {
    const next = event === undefined ? null : eventFields(event, form)
    return output.json(consumer === undefined ? next : { consumer, next })
  }
  const line =
    event === undefined ? undefined : eventLine(event, { form, withTopic, colors, timeZone })
  if (consumer === undefined) return output.line(line ?? 'no event')
  await output.line(
    line === undefined
      ? `${consumer} is at the end: it reads the next new event`
      : `${consumer} reads next:\n${line}`,
  )
}
