import type { ConsumerApi, ConsumerOptions, EventLogApi, TopicSelector } from '@goethe/core'
import { checkCursorTopics, isOverSeveral } from '@goethe/core/internal/arguments'
import { runAckTimeoutMsMin } from '@goethe/core/internal/basics'
import { checkCursorChange } from '@goethe/core/internal/cursor'
import { type Command, Option } from 'commander'
import { type DeliveryHandler, runDeliveries } from '../consume/delivery-loop.js'
import { parseDuration, parsePositiveDuration } from '../arguments/duration.js'
import {
  type LimitOptions,
  limitEachOf,
  limitOf,
  withLimitOptions,
} from '../arguments/limit-options.js'
import {
  type CommandOptions,
  commandHandler,
  postponeExitCode,
} from '../consume/command-handler.js'
import { eventFields, eventLine } from '../output/event-view.js'
import { exitCode } from '../output/exit-code.js'
import { Failure, messageOf } from '../output/failure.js'
import { type LogCommandOptions, isJson, logCommand } from '../opening/log-command.js'
import { withManual } from '../output/manual.js'
import { withLog } from '../opening/open-log.js'
import { jsonLine } from '../output/json-line.js'
import { type PayloadForm, escapeControls, parsePayloadForm } from '../output/payload.js'
import { parseSelector, positionHelp, parseCursorStart } from '../arguments/position.js'
import { type MatchOptions, matchOf, withMatchOptions } from '../arguments/match-options.js'
import { parseCount } from '../arguments/quantity.js'
import { ProcessGroups } from '../consume/process-groups.js'
import type { Shell } from '../shell.js'
import { refuseExpandedVariable } from '../arguments/expanded-variables.js'
import { type ZoneOptions, withZoneOption } from '../arguments/zone-option.js'

interface Options
  extends LogCommandOptions, MatchOptions, LimitOptions, CommandOptions, ZoneOptions {
  consumer: string
  exec?: string
  tty?: true
  from?: Exclude<ConsumerOptions['from'], undefined>
  inheritProgress?: true
  hold?: boolean
  parallel: number
  stopTimeout?: number
  ackTimeout: number
  maxInFlight?: number
  limit?: number
  drain?: true
  payload: PayloadForm
}

/** How many printed events may wait until their acknowledgement is stored. */
const printedInFlight = 256

export function consumeCommand(shell: Shell): Command {
  const command = withMatchOptions(
    logCommand(
      'consume',
      'Process the events of one, several or all topics as a consumer.',
    ).argument('<topics>', "a topic, 'prefix*', or '*' for all topics", parseSelector),
  )
    .requiredOption(
      '-c, --consumer <name>',
      'consumer name; workers with the same name share the events',
    )
    .option('-x, --exec <command>', 'run this command for each event instead of printing it')
    .option('--tty', 'let commands prompt on the terminal, for example for a password')
    .option(
      '--order-by <what>',
      "process events one after the other that have the same topic ('topic'), or the same tag of a name: 'customer' for customer:4",
    )
    .option(
      '-P, --parallel <number>',
      'number of commands that run at the same time',
      parseCount,
      1,
    )
    .addOption(
      new Option(
        '--retry-delay <duration>',
        'wait before each retry (default: none before the first, then a growing delay)',
      ).argParser(parseDuration),
    )
    .option('--delay-first-retry', 'wait before the first retry too')
    .option(
      '--postpone <duration>',
      `after exit code ${postponeExitCode}, wait so long and count no attempt`,
      parseDuration,
    )
    .option(
      '--timeout <duration>',
      'stop a command after so long, and fail its attempt (default: never)',
      parsePositiveDuration,
    )
    .option(
      '--stop-timeout <duration>',
      'after Ctrl-C or SIGTERM, wait only so long for running commands',
      parseDuration,
    )
    .addOption(
      new Option(
        '--kill-after <duration>',
        'time between SIGTERM and SIGKILL for a stopped command',
      )
        .argParser(parseDuration)
        .default(5000, '5s'),
    )
    .addOption(
      new Option(
        '--ack-timeout <duration>',
        'others get the events if this process is silent for so long',
      )
        .argParser(parsePositiveDuration)
        .default(30_000, '30s'),
    )
    .addOption(
      new Option(
        '--max-attempts <number>',
        "attempts before a dead letter, or 'Infinity' (default: 100; with --order-by, Infinity)",
      ).argParser((text) => (text === 'Infinity' ? Infinity : parseCount(text))),
    )
    .option('--dead-letter <topic>', 'topic for dead letters (default: TOPIC/dead-letters)')
    .option(
      '--max-in-flight <number>',
      'unacknowledged events at a time (default: 256; with --exec, --parallel)',
      parseCount,
    )
    .option(
      '-f, --from <position>',
      'start position of a new consumer (default: start)',
      parseCursorStart,
    )
    .option(
      '--hold',
      'keep its unprocessed events from trim and retention for ever, not for 14 days',
    )
    .option('--no-hold', 'let trim and retention remove events that it has not processed')
    .option(
      '--inherit-progress',
      'continue from its earlier topics even if it has a position in these',
    )
    .option('-n, --limit <number>', 'stop after this many events', parseCount)
    .option('--drain', 'stop when no events are left instead of waiting for new ones')
    .option(
      '-p, --payload <form>',
      'format of payloads: auto, text, json, hex or base64',
      parsePayloadForm,
      'auto',
    )
    .action(async (topics: TopicSelector, options: Options) => {
      const { exec, timeout, stopTimeout, postpone } = options
      if (exec === undefined && (timeout ?? stopTimeout ?? postpone) !== undefined)
        throw new Failure('--timeout, --stop-timeout and --postpone need --exec', {
          exitCode: exitCode.wrongUsage,
        })
      if (exec !== undefined) refuseExpandedVariable(exec)
      await withLog(shell, options, { create: false }, async (log) => {
        const cursor = { topic: checkCursorTopics(topics).name, consumer: options.consumer }
        // This refuses a cursor that belongs to a projection or to workflows, which rely on its position.
        await checkCursorChange(log, cursor, 'move')
        await consume(shell, log, topics, options)
      })
      shell.signal.throwIfAborted()
    })
  withZoneOption(command, ['from'], 'a date without an offset, and of the times in text')
  return withManual(withLimitOptions(command), {
    details: [
      `Workers with the same consumer name share the events: each event goes to one of them, at least
once. Without --exec, the command prints an event and acknowledges it after the operating system has
accepted the line. With --exec, the command that you name gets the payload on standard input, and
these environment variables:
  GOETHE_TOPIC  GOETHE_SEQUENCE  GOETHE_EVENT_ID  GOETHE_EVENT_TIME  GOETHE_ATTEMPT
  GOETHE_EVENT_TYPE  GOETHE_EVENT_TAGS (one per line)  GOETHE_EVENT_METADATA (JSON)
Exit code 0 acknowledges the event. After any other exit code, the event is redelivered: at once the
first time, then after a delay that doubles from about one second to one hour, or to one minute with
--max-attempts or --order-by. --retry-delay sets one delay for all retries. After its last attempt,
an event becomes a dead letter; see goethe dead-letters. A slow command or a slow reader of the output
keeps its events. A server waits at least 15s, whatever --ack-timeout says. A redacted event
that has no tags left is skipped.`,
      `With other topics than before, a consumer waits until the workers with the earlier topics have
stopped. It then skips the events that they have finished and handles their backlog. Only added
topics start at --from.`,
      `Ctrl-C and SIGTERM wait for running commands. After --stop-timeout, goethe stops the commands and
gives their events back without counting an attempt; a last attempt becomes a dead letter. If a
second signal or a crash ends goethe, the commands get SIGTERM.`,
      `goethe also stops a command after --timeout, and when the worker has lost the event, for example
because somebody has moved the consumer. The command and its children get SIGTERM, and SIGKILL after
--kill-after. Windows ends them at once. Elsewhere, --tty stops only the command's shell. With --tty
and on Windows, goethe sends no signal after a crash, and Ctrl-C reaches the commands directly.`,
      `Once connected, goethe waits through an outage of the server. With --drain, and while it stops, it
gives up with an error.`,
      'Durations: 500ms, 30s, 5m, 1h30m, 7d.',
      positionHelp,
    ],
    examples: [
      ['goethe consume orders --consumer billing', 'print new events and mark them as processed'],
      [`goethe consume mails -c mailer --exec 'sendmail -t' --parallel 4`, 'run a worker'],
      [
        'goethe consume mails -c mailer -x ./send --max-attempts 20',
        'retry for ten minutes, and then move the event to mails/dead-letters',
      ],
      [
        "goethe consume 'order-*' -c billing --type OrderPaid --order-by customer -P 8 -x ./bill",
        'handle the orders of one customer one after the other, and those of eight at a time',
      ],
      [
        'goethe consume jobs -c captioner -x ./caption --limit-name captions --limit-rate 100/1m',
        'start at most 100 commands per minute, in all workers together',
      ],
      [
        'goethe consume hooks -c sender -x ./send -P 20 --limit-each tenant --limit-each-concurrency 2',
        'run at most two commands for each tenant, in all workers together',
      ],
      [
        'goethe consume orders -c nightly --drain --json > orders.ndjson',
        'export the events since the last run',
      ],
    ],
  })
}

async function consume(
  shell: Shell,
  log: EventLogApi,
  topics: TopicSelector,
  options: Options,
): Promise<void> {
  const { consumer: name, exec, drain, limit, orderBy } = options
  const sharedLimit = limitOf(options)
  const limitEach = limitEachOf(options)
  const match = matchOf(options)
  // Only the line that is being printed counts as an attempt if the reader exits.
  const parallel = exec === undefined ? 1 : options.parallel
  const open = (signal: AbortSignal): ConsumerApi =>
    log.consumer(topics, name, {
      match,
      orderBy,
      from: options.from,
      inheritProgress: options.inheritProgress,
      hold: options.hold,
      onWarning: (message) => void shell.notes.line(`goethe: ${escapeControls(message)}`),
      maxInFlight: options.maxInFlight ?? (exec === undefined ? printedInFlight : parallel),
      // A command that runs must keep its event through a short outage, as a handler of `run` does.
      ackTimeoutMs: Math.max(options.ackTimeout, exec === undefined ? 0 : runAckTimeoutMsMin),
      maxAttempts: options.maxAttempts,
      deadLetter: options.deadLetter,
      delayFirstRetry: options.delayFirstRetry,
      limit: sharedLimit,
      limitEach,
      priority: options.priority,
      signal,
    })
  // In a process group of its own, a command can be stopped together with its children.
  const isDetached = exec !== undefined && !options.tty && process.platform !== 'win32'
  const groups = isDetached ? new ProcessGroups() : undefined
  await runDeliveries(open, {
    handle:
      exec === undefined
        ? printer(shell, topics, options)
        : commandHandler(shell, exec, groups, { topics, ...options }),
    parallel,
    limit,
    stopTimeoutMs: options.stopTimeout,
    isDrained: drain
      ? async () => (await log.cursor(topics, name, { match }).lag()) === 0
      : undefined,
    onUnsettled: (error) => shell.notes.line(`goethe: ${messageOf(error)}`),
    signal: shell.signal,
  }).finally(() => groups?.close())
}

function printer({ output }: Shell, topics: TopicSelector, options: Options): DeliveryHandler {
  const json = isJson(options, output)
  const { payload: form, timeZone } = options
  const { colors } = output
  const withTopic = typeof topics !== 'string' || isOverSeveral(topics)
  return async (delivery, onHandled) => {
    const { event, attempt } = delivery
    const text = json
      ? jsonLine({ ...eventFields(event, form), attempt })
      : `${eventLine(event, { form, withTopic, colors, timeZone })}\n`
    if (!(await output.deliver(text))) return 'interrupted'
    onHandled()
    return delivery.ack()
  }
}
