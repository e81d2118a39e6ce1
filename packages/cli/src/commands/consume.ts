import {
  type ConsumerOptions,
  type Delivery,
  type EventLogApi,
  type TopicSelector,
  isGoetheError,
} from '@goethe/core'
import { isOverSeveral } from '@goethe/core/contract'
import { runAckTimeoutMsMin } from '@goethe/core/internal'
import { type Command, Option } from 'commander'
import { runDeliveries } from '../delivery-loop.js'
import { DeliveryTurns } from '../delivery-turns.js'
import { parseDuration, parsePositiveDuration } from '../arguments/duration.js'
import { formatDuration } from '../output/duration-text.js'
import { runForEvent } from '../event-command.js'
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
import type { Shell } from '../shell.js'

interface Options extends LogCommandOptions, MatchOptions {
  consumer: string
  orderBy?: string
  exec?: string
  from?: Exclude<ConsumerOptions['from'], undefined>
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
      new Option('--ack-timeout <duration>', 'redeliver unacknowledged events after this time')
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
one delay for all retries. With --exec, --ack-timeout is at least 15s, and stops no command. Ctrl-C
waits for running commands; a second Ctrl-C does not.`,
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
  const parallel = exec === undefined ? (options.maxInFlight ?? printedInFlight) : options.parallel
  const consumer = log.consumer(topics, name, {
    match,
    orderBy,
    from: options.from,
    maxInFlight: options.maxInFlight ?? parallel,
    // A command that runs must keep its event through a short outage, as a handler of `run` does.
    ackTimeoutMs: Math.max(options.ackTimeout, exec === undefined ? 0 : runAckTimeoutMsMin),
    maxAttempts: options.maxAttempts,
    deadLetter: options.deadLetter,
  })
  await runDeliveries(consumer, {
    handle: exec === undefined ? printer(shell, topics, options) : runner(shell, exec, options),
    parallel,
    limit,
    isDrained: drain
      ? async () => (await log.cursor(topics, name, { match }).lag()) === 0
      : undefined,
    signal: shell.signal,
  })
}

function printer(
  { output, notes }: Shell,
  topics: TopicSelector,
  options: Options,
): (delivery: Delivery) => Promise<void> {
  const json = isJson(options, output)
  const { payload: form } = options
  const { colors } = output
  const withTopic = typeof topics !== 'string' || isOverSeveral(topics)
  return async (delivery) => {
    const { event, attempt } = delivery
    const text = json
      ? jsonLine({ ...eventFields(event, form), attempt })
      : `${eventLine(event, { form, withTopic, colors })}\n`
    if (await output.deliver(text)) await acknowledge(delivery, notes)
  }
}

function runner(
  { environment, notes }: Shell,
  command: string,
  { ackTimeout, retryDelay, maxAttempts, deadLetter, orderBy }: Options,
): (delivery: Delivery) => Promise<void> {
  const turns = new DeliveryTurns(orderBy)
  return async (delivery) => {
    const extension = setInterval(() => {
      try {
        delivery.extend()
      } catch {
        // The delivery has ended, which its ack reports.
      }
    }, ackTimeout / 3)
    const ran = await turns
      .run(delivery, () => runForEvent(command, delivery, environment))
      .finally(() => {
        clearInterval(extension)
      })
    if (ran === undefined) return
    const failure = ran.result
    if (failure === undefined) return acknowledge(delivery, notes)
    const { event, attempt } = delivery
    const isLast = maxAttempts !== undefined && attempt >= maxAttempts
    const next = isLast
      ? `no attempts are left, so it moves to ${escapeControls(deadLetter!)}`
      : `it is redelivered ${whenAgain(attempt, retryDelay)}`
    await notes.line(
      `goethe: Event #${event.sequence}, attempt ${attempt}: the command ${failure}; ${next}`,
    )
    const error = `the command ${failure}`
    await unlessExpired(() => delivery.nack({ delayMs: retryDelay, error }))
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

async function acknowledge(delivery: Delivery, notes: Shell['notes']): Promise<void> {
  await unlessExpired(
    () => delivery.ack(),
    (error) => notes.line(`goethe: ${messageOf(error)}`),
  )
}

/**
 * Ignores an expired delivery: the event went to another consumer in the meantime and is handled
 * twice, which is no failure.
 */
async function unlessExpired(
  work: () => Promise<void>,
  tell: (error: unknown) => Promise<void> = () => Promise.resolve(),
): Promise<void> {
  try {
    await work()
  } catch (error) {
    if (!isGoetheError(error, 'GOETHE_DELIVERY_EXPIRED')) throw error
    await tell(error)
  }
}
