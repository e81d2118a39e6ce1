import type { ConsumerApi, ConsumerOptions, EventLogApi, TopicSelector } from '@goethe/core'
import { isOverSeveral } from '@goethe/core/contract'
import { runAckTimeoutMsMin } from '@goethe/core/internal'
import { type Command, Option } from 'commander'
import { type DeliveryHandler, runDeliveries } from '../delivery-loop.js'
import { parseDuration, parsePositiveDuration } from '../arguments/duration.js'
import { formatDuration } from '../output/duration-text.js'
import { isByEnding, runForEvent } from '../event-command.js'
import { eventFields, eventLine } from '../output/event-view.js'
import { messageOf } from '../output/failure.js'
import { type LogCommandOptions, isJson, logCommand } from '../log-command.js'
import { withManual } from '../output/manual.js'
import { withLog } from '../open-log.js'
import { jsonLine } from '../output/json-line.js'
import { type PayloadForm, escapeControls, parsePayloadForm } from '../output/payload.js'
import { parseSelector, positionHelp, positionParser } from '../arguments/position.js'
import { type MatchOptions, matchOf, withMatchOptions } from '../arguments/match-options.js'
import { parseCount } from '../arguments/quantity.js'
import { ProcessGroups } from '../process-groups.js'
import type { Shell } from '../shell.js'

interface Options extends LogCommandOptions, MatchOptions {
  consumer: string
  orderBy?: string
  exec?: string
  tty?: true
  from?: Exclude<ConsumerOptions['from'], undefined>
  inheritProgress?: true
  parallel: number
  retryDelay?: number
  ackTimeout: number
  maxInFlight?: number
  maxAttempts?: number
  deadLetter?: string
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
      'consumer name; processes with the same name share the events',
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
        'wait before each retry (default: none before the first, then from 1s up to 1m)',
      ).argParser(parseDuration),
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
        'move an event to --dead-letter after this many attempts',
      ).argParser(parseCount),
    )
    .option('--dead-letter <topic>', 'topic for events that failed --max-attempts times')
    .option(
      '--max-in-flight <number>',
      'unacknowledged events at a time (default: 256; with --exec, --parallel)',
      parseCount,
    )
    .option(
      '-f, --from <position>',
      'start position of a new consumer (default: start)',
      positionParser(),
    )
    .option('--inherit-progress', 'continue from the other topics that this consumer had before')
    .option('-n, --limit <number>', 'stop after this many events', parseCount)
    .option('--drain', 'stop when no events are left instead of waiting for new ones')
    .option(
      '-p, --payload <form>',
      'format of payloads: auto, text, json, hex or base64',
      parsePayloadForm,
      'auto',
    )
    .action(async (topics: TopicSelector, options: Options) => {
      await withLog(shell, options, { create: false }, (log) =>
        consume(shell, log, topics, options),
      )
      shell.signal.throwIfAborted()
    })
  return withManual(command, {
    details: [
      `Processes with the same consumer name share the events: each event goes to one of them, at least
once. Without --exec, the command prints an event and acknowledges it after the operating system has
accepted the line. With --exec, the command that you name gets the payload on standard input, and
these environment variables:
  GOETHE_TOPIC  GOETHE_SEQUENCE  GOETHE_EVENT_ID  GOETHE_EVENT_TIME  GOETHE_ATTEMPT
  GOETHE_EVENT_TYPE  GOETHE_EVENT_TAGS (one per line)  GOETHE_EVENT_METADATA (JSON)
Exit code 0 acknowledges the event. After any other exit code, the event is redelivered: at once the
first time, then after a delay that doubles from about one second to one minute. --retry-delay sets
one delay for all retries. A slow command or a slow reader of the output keeps its events.
A server waits at least 15s, whatever --ack-timeout says.`,
      `With other topics than before, a consumer starts anew at --from and prints a warning. With
--inherit-progress, it waits until the workers with the earlier topics have stopped. It then skips the
events that they have finished and handles their backlog. Only added topics start at --from.`,
      `Ctrl-C and SIGTERM wait for running commands. If a second signal or a crash ends goethe, they get
SIGTERM. With --tty and on Windows, Ctrl-C reaches the commands too, and goethe sends them no signal.`,
      `Once connected, goethe waits through an outage of the server. With --drain, and while it stops, it
gives up with an error.`,
      'Durations: 500ms, 30s, 5m, 1h30m, 7d.',
      positionHelp,
    ],
    examples: [
      ['goethe consume orders --consumer billing', 'print new events and mark them as processed'],
      [`goethe consume mails -c mailer --exec 'sendmail -t' --parallel 4`, 'run a worker'],
      [
        'goethe consume mails -c mailer -x ./send --max-attempts 5 --dead-letter mails-failed',
        'move events that fail five times to another topic',
      ],
      [
        "goethe consume 'order-*' -c billing --type OrderPaid --order-by customer -P 8 -x ./bill",
        'handle the orders of one customer one after the other, and those of eight at a time',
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
  const match = matchOf(options)
  // Only the line that is being printed counts as an attempt if the reader exits.
  const parallel = exec === undefined ? 1 : options.parallel
  const open = (signal: AbortSignal): ConsumerApi =>
    log.consumer(topics, name, {
      match,
      orderBy,
      from: options.from,
      inheritProgress: options.inheritProgress,
      onWarning: (message) => void shell.notes.line(`goethe: ${escapeControls(message)}`),
      maxInFlight: options.maxInFlight ?? (exec === undefined ? printedInFlight : parallel),
      // A command that runs must keep its event through a short outage, as a handler of `run` does.
      ackTimeoutMs: Math.max(options.ackTimeout, exec === undefined ? 0 : runAckTimeoutMsMin),
      maxAttempts: options.maxAttempts,
      deadLetter: options.deadLetter,
      signal,
    })
  const isDetached = exec !== undefined && !options.tty && process.platform !== 'win32'
  const groups = isDetached ? new ProcessGroups() : undefined
  await runDeliveries(open, {
    handle:
      exec === undefined ? printer(shell, topics, options) : runner(shell, exec, groups, options),
    parallel,
    limit,
    isDrained: drain
      ? async () => (await log.cursor(topics, name, { match }).lag()) === 0
      : undefined,
    onUnsettled: (error) => shell.notes.line(`goethe: ${messageOf(error)}`),
    signal: shell.signal,
  }).finally(() => groups?.close())
}

function printer({ output }: Shell, topics: TopicSelector, options: Options): DeliveryHandler {
  const json = isJson(options, output)
  const { payload: form } = options
  const { colors } = output
  const withTopic = typeof topics !== 'string' || isOverSeveral(topics)
  return async (delivery, onHandled) => {
    const { event, attempt } = delivery
    const text = json
      ? jsonLine({ ...eventFields(event, form), attempt })
      : `${eventLine(event, { form, withTopic, colors })}\n`
    if (!(await output.deliver(text))) return 'interrupted'
    onHandled()
    return delivery.ack()
  }
}

function runner(
  shell: Shell,
  command: string,
  groups: ProcessGroups | undefined,
  { retryDelay, maxAttempts, deadLetter }: Options,
): DeliveryHandler {
  return async (delivery) => {
    const failure = await runForEvent(command, delivery, shell.environment, groups)
    if (failure === undefined) return delivery.ack()
    if (await isByEnding(failure, shell)) return 'interrupted'
    const { event, attempt } = delivery
    const isLast = maxAttempts !== undefined && attempt >= maxAttempts
    const next = isLast
      ? `no attempts are left, so it moves to ${escapeControls(deadLetter!)}`
      : `it is redelivered ${whenAgain(attempt, retryDelay)}`
    const error = failure.message
    await shell.notes.line(
      `goethe: Event #${event.sequence}, attempt ${attempt}: ${error}; ${next}`,
    )
    return delivery.nack({ delayMs: retryDelay, error })
  }
}

/**
 * Describes when the event is delivered again. Without --retry-delay, the first retry comes at
 * once, and each later one waits longer.
 */
function whenAgain(attempt: number, retryDelay: number | undefined): string {
  if (retryDelay !== undefined) return `after ${formatDuration(retryDelay)}`
  return attempt === 1 ? 'at once' : 'after a delay'
}
