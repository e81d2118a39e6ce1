import { describeTopics } from '@goethe/core/internal/arguments'
import { meantLetterTopic } from '@goethe/core/internal/consumer'
import { originOf } from '@goethe/core/internal/format'
import { plural } from '@goethe/core/internal/text'
import { ArgumentError, type EventLogApi, GoetheError, type ReplayOptions } from '@goethe/core'
import { type Command, Option } from 'commander'
import { type MatchOptions, matchOf, withMatchOptions } from '../arguments/match-options.js'
import { checkListedTopic, topicsOfText } from '../arguments/named-topic.js'
import { parseCount } from '../arguments/quantity.js'
import { formatTime } from '../arguments/time.js'
import { confirm } from '../removal/confirm.js'
import {
  type DeadLetter,
  discardLetters,
  letterTopics,
  replayLetters,
  waitingLetters,
} from '../consume/dead-letters.js'
import { ifAllowed } from '../listing/if-allowed.js'
import { type LogCommandOptions, isJson, logCommand } from '../opening/log-command.js'
import { withLog } from '../opening/open-log.js'
import { eventFields } from '../output/event-view.js'
import { exitCode } from '../output/exit-code.js'
import { withManual } from '../output/manual.js'
import { escapeControls } from '../output/payload.js'
import { tableLines } from '../output/table.js'
import type { Shell } from '../shell.js'

interface Options extends LogCommandOptions, MatchOptions {
  consumer?: string
  limit?: number
  stacks?: true
  replay?: true
  retry?: number
  discard?: number
  discardAll?: true
  yes?: true
}

/** What the argument of the command stands for. */
interface Selected {
  readonly topic: string
  readonly topics: readonly string[]
  readonly isPrefix: boolean
}

export function deadLettersCommand(shell: Shell): Command {
  const command = withMatchOptions(
    logCommand('dead-letters', 'List dead letters, or retry or discard them.').argument(
      '<topic>',
      "the topic of the events or of their dead letters, or 'prefix*' or '*'",
    ),
  )
    .option('-c, --consumer <name>', 'only the dead letters of this consumer')
    .option('-n, --limit <number>', 'at most this many, the oldest first', parseCount)
    .addOption(
      new Option('--stacks', 'print the stack of each error below its line').conflicts([
        'replay',
        'retry',
        'discard',
      ]),
    )
    .option('--replay', 'give the events back to their consumers, which handle them again')
    .addOption(
      singleLetterOption('--retry <sequence>', 'give this one dead letter back').conflicts(
        'discard',
      ),
    )
    .addOption(
      singleLetterOption(
        '--discard <sequence>',
        'stop counting this one dead letter, and never give it back',
      ),
    )
    .addOption(
      new Option('--discard-all', 'discard all dead letters of the list').conflicts([
        'stacks',
        'replay',
        'retry',
        'discard',
      ]),
    )
    .option('-y, --yes', 'do not ask for confirmation')
    .action(async (topic: string, options: Options) => {
      await withLog(shell, options, { create: false }, async (log) => {
        if ((options.retry ?? options.discard) !== undefined)
          return retryOrDiscardOne(shell, log, await lettersMeant(log, topic), options)
        const act = options.discardAll ? discardAll : options.replay ? replay : list
        return act(shell, log, await select(log, topic), options)
      })
    })
  return withManual(command, {
    details: [
      `A consumer turns an event into a dead letter when its last attempt fails. It goes to
TOPIC/dead-letters, unless the consumer names another topic. TOPIC stands for it too. 'prefix*' stands
for each TOPIC/dead-letters with that prefix, in the order of their names, and '*' for all of them.
The list has those not yet retried or discarded, each with its original event, its
consumer, its attempts and its last error. --json prints whole events, as goethe read does; these
facts and the stack are in metadata.deadLetter.

With --replay, the consumers get the events again, with all their attempts. Other consumers do not
get them, and each event goes back once. The command first prints how many events go back to which
consumers. Then it asks for confirmation, unless you pass --yes. Without a terminal, --yes is required
(otherwise, the exit code is ${exitCode.wrongUsage}).`,
      `A dead letter stays if its consumer was deleted, or if the running workers of its consumer have
other queries. --replay then prints the reason, and --retry fails with it.`,
    ],
    examples: [
      ['goethe dead-letters mails/dead-letters', 'list what failed, and why'],
      ['goethe dead-letters mails/dead-letters --replay', 'try all of it again'],
      ["goethe dead-letters 'order-*' --replay -c biller", 'the same for a consumer of a prefix'],
      [
        'goethe dead-letters mails/dead-letters --replay --type Invoice --limit 1 --yes',
        'try one event first',
      ],
    ],
  })
}

async function select(log: EventLogApi, topic: string): Promise<Selected> {
  if (await isPrefixText(log, topic))
    return { topic, topics: await letterTopics(log, topic.slice(0, -1)), isPrefix: true }
  const letters = await lettersMeant(log, topic)
  return { topic: letters, topics: [letters], isPrefix: false }
}

/**
 * Resolves `TOPIC` to `TOPIC/dead-letters` where that is meant. Without the permission to look, the name stays as
 * typed.
 */
async function lettersMeant(log: EventLogApi, topic: string): Promise<string> {
  if (topic.endsWith('*')) return topic
  return (await ifAllowed(meantLetterTopic(log, topic))) ?? topic
}

async function isPrefixText(log: EventLogApi, text: string): Promise<boolean> {
  return text === '*' || typeof (await topicsOfText(log, text)) !== 'string'
}

async function list(
  shell: Shell,
  log: EventLogApi,
  { topic, topics, isPrefix }: Selected,
  options: Options,
): Promise<void> {
  const { output, notes, signal } = shell
  const selection = { ...selectionOf(options), signal }
  const { letters, returned } = await waitingLetters(log, topics, selection)
  if (letters.length === 0 && !isPrefix) await checkListedTopic(log, topic)
  if (isJson(options, output)) {
    for (const { event } of letters) await output.json(eventFields(event, 'auto'))
  } else if (letters.length > 0) {
    const shown = isPrefix ? [topicColumn, ...columns] : columns
    const [header, ...rows] = await tableLines(letters, shown, output.colors)
    const lines = options.stacks
      ? rows.flatMap((row, at) => [row, ...stackLines(letters[at]!)])
      : rows
    await output.lines([header!, ...lines])
  } else {
    await notes.line(`no dead letters in ${escapeControls(topic)}`)
  }
  // `returned` counts the retried or discarded letters whose sequences the log has not reported.
  if (letters.length > 0 && returned > 0) {
    await notes.line(`The list may include ${plural(returned, 'retried or discarded event')}`)
  }
}

function stackLines({ origin: { stack } }: DeadLetter): string[] {
  if (typeof stack !== 'string') return []
  return stack.split('\n').map((line) => `    ${escapeControls(line)}`)
}

async function replay(
  shell: Shell,
  log: EventLogApi,
  { topic, topics, isPrefix }: Selected,
  options: Options,
): Promise<void> {
  const { output, notes, signal } = shell
  const selection = { ...selectionOf(options), signal }
  const waiting = await ifAllowed(waitingLetters(log, topics, selection))
  if (waiting === undefined) {
    const name = escapeControls(topic)
    await notes.line(`The number of events is unknown: you have no permission to read ${name}.`)
    await confirm(shell, `Give the events of ${name} back to their consumers?`, options)
  } else if (waiting.letters.length > 0) {
    const { letters, returned } = waiting
    const count = `${returned > 0 ? 'up to ' : ''}${plural(letters.length, 'event')}`
    await notes.line(`This gives ${count} back: ${countsOf(letters)}.`)
    await confirm(shell, `Have the consumers handle ${count} again?`, options)
  } else if (!isPrefix) {
    await checkListedTopic(log, topic)
  }
  const result = await replayLetters(log, topics, selection)
  if (isJson(options, output)) return output.json({ topic, ...result })
  await output.line(`${plural(result.count, 'event')} went back`)
  if (result.refused !== undefined) {
    const { count, reason } = result.refused
    await notes.line(`${plural(count, 'event')} stayed. ${escapeControls(reason)}`)
  }
  if (result.unknown === 0) return
  await notes.line(
    `${plural(result.unknown, 'event')} stayed: they are not dead letters, or you may not change their consumer`,
  )
}

/** A dead letter that arrives after the question stays. */
async function discardAll(
  shell: Shell,
  log: EventLogApi,
  { topic, topics, isPrefix }: Selected,
  options: Options,
): Promise<void> {
  const { output, signal } = shell
  const { letters, returned } = await waitingLetters(log, topics, {
    ...selectionOf(options),
    signal,
  })
  if (letters.length > 0) {
    const amount = `${returned > 0 ? 'up to ' : ''}${plural(letters.length, 'dead letter')}`
    await confirm(shell, `Discard ${amount}?`, options)
  } else if (!isPrefix) await checkListedTopic(log, topic)
  const count = await discardLetters(log, letters)
  if (isJson(options, output)) return output.json({ topic, count })
  await output.line(`discarded ${plural(count, 'dead letter')}`)
}

function singleLetterOption(flags: string, description: string): Option {
  return new Option(flags, description)
    .argParser(parseCount)
    .conflicts(['replay', 'consumer', 'limit', 'type', 'tag', 'match'])
}

async function retryOrDiscardOne(
  shell: Shell,
  log: EventLogApi,
  topic: string,
  options: Options,
): Promise<void> {
  const sequence = (options.retry ?? options.discard)!
  const action = options.retry === undefined ? 'discard' : 'retry'
  if (await isPrefixText(log, topic))
    throw new ArgumentError(`--${action} needs one topic, because each has its own sequences`)
  const letter = await log.seek(topic, sequence)
  if (letter?.sequence !== sequence || originOf(letter) === undefined) {
    throw new GoetheError(
      'GOETHE_EVENT_NOT_FOUND',
      `Topic '${topic}' has no dead letter #${sequence}; \`goethe dead-letters\` lists them`,
    )
  }
  if (action === 'discard') await confirm(shell, `Discard dead letter #${sequence}?`, options)
  const settled = await log.settleDeadLetter(topic, letter.id, action)
  if (isJson(options, shell.output)) return shell.output.json({ topic, sequence, settled })
  const done = action === 'retry' ? 'went back' : 'is discarded'
  await shell.output.line(`#${sequence} ${settled ? done : 'was retried or discarded before'}`)
}

function selectionOf(options: Options): ReplayOptions {
  const { consumer, limit } = options
  return { match: matchOf(options), consumer, limit }
}

/** Says how many events go to each consumer, such as "3 to mailer of topic 'mails'". */
function countsOf(letters: readonly DeadLetter[]): string {
  const counts = new Map<string, number>()
  for (const { origin } of letters) {
    const { consumer, consumerTopics, topic } = origin
    const name = `${consumer} of ${describeTopics(consumerTopics ?? topic)}`
    counts.set(name, (counts.get(name) ?? 0) + 1)
  }
  return [...counts].map(([name, count]) => `${count} to ${escapeControls(name)}`).join(', ')
}

const topicColumn = { title: 'TOPIC', cell: ({ event }: DeadLetter) => escapeControls(event.topic) }

const columns = [
  { title: 'EVENT', cell: ({ event }: DeadLetter) => `#${event.sequence}`, right: true },
  {
    title: 'FROM',
    cell: ({ origin }: DeadLetter) => `${escapeControls(origin.topic)} #${origin.sequence}`,
  },
  { title: 'CONSUMER', cell: ({ origin }: DeadLetter) => escapeControls(origin.consumer) },
  { title: 'ATTEMPTS', cell: ({ origin }: DeadLetter) => cellOf(origin.attempts), right: true },
  { title: 'TIME', cell: ({ event }: DeadLetter) => formatTime(event.time) },
  { title: 'ERROR', cell: ({ origin }: DeadLetter) => cellOf(origin.error) },
]

/** An imported dead letter may have any JSON value in these columns. */
function cellOf(value: unknown = ''): string {
  return escapeControls(typeof value === 'string' ? value : JSON.stringify(value))
}
