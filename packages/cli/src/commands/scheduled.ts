import type { EventLogApi, WaitingEvent } from '@goethe/core'
import { type Command, Option } from 'commander'
import { parseCount } from '../arguments/quantity.js'
import { formatTime } from '../arguments/time.js'
import { type LogCommandOptions, isJson, logCommand } from '../opening/log-command.js'
import { withLog } from '../opening/open-log.js'
import { exitCode } from '../output/exit-code.js'
import { Failure } from '../output/failure.js'
import { withManual } from '../output/manual.js'
import { escapeControls, showPayload } from '../output/payload.js'
import { tableLines } from '../output/table.js'
import type { Shell } from '../shell.js'

interface Options extends LogCommandOptions {
  key?: string
  limit?: number
  remove?: true
  run?: true
}

/** The rows of a table without --limit. A table is in memory as a whole, and a log may have millions. */
const rowsDefault = 100
const pageMax = 1000
const previewLength = 60

export function scheduledCommand(shell: Shell): Command {
  const command = logCommand('scheduled', 'List the scheduled events, or run or remove one.')
    .argument('[topic]', 'list only the events of this topic')
    .option('-k, --key <key>', 'only the event with this key; needs a topic')
    .option(
      '-n, --limit <number>',
      `at most this many; default for a table: ${rowsDefault}`,
      parseCount,
    )
    .option('--remove', 'remove the event with --key, so that the log never appends it')
    .addOption(
      new Option('--run', 'append the event with --key now, instead of at its time').conflicts(
        'remove',
      ),
    )
    .action(async (topic: string | undefined, options: Options) => {
      const { key, remove, run } = options
      if (((remove || run) && key === undefined) || (key !== undefined && topic === undefined)) {
        const message =
          key === undefined ? `--${run ? 'run' : 'remove'} needs --key` : '--key needs a topic'
        throw new Failure(message, { exitCode: exitCode.wrongUsage })
      }
      await withLog(shell, options, { create: false }, async (log) => {
        if (run) return runNow(shell, log, topic!, options)
        if (!remove) return list(shell, log, topic ?? '*', options)
        await log.unschedule(topic!, key!)
        if (isJson(options, shell.output)) return shell.output.json({ topic, key, waiting: false })
        await shell.output.line(`no event is scheduled as ${escapeControls(key!)} now`)
      })
    })
  return withManual(command, {
    details: [
      `Programs schedule events, and the log appends each when it is due. The list starts with the next
one. UNLESS says whether the event has a condition, which --json prints. Only a server or an
application appends due events: those of a directory wait while nothing else has it open.`,
      `--run still checks the condition. Of a recurring event, it runs the next occurrence, which then
does not come again at its time.`,
    ],
    examples: [
      ['goethe scheduled', 'list the next events of all topics'],
      ['goethe scheduled orders --key expire-17 --remove', 'remove one event'],
      ['goethe scheduled reports --key nightly --run', 'append one event now'],
    ],
  })
}

async function runNow(
  { output }: Shell,
  log: EventLogApi,
  topic: string,
  options: Options,
): Promise<void> {
  const { key } = options
  const name = escapeControls(key!)
  const [event] = await log.scheduled(topic, { key, consistency: 'linearizable' })
  if (event === undefined)
    throw new Failure(`No scheduled event has the key ${name}; 'goethe scheduled' lists the keys`)
  const outcome = await log.runScheduled(topic, event.position)
  if (isJson(options, output)) return output.json({ topic, key, outcome })
  const lines = {
    appended: `appended ${name}`,
    skipped: `skipped ${name}, because its condition found an event`,
    gone: `${name} was appended, replaced or removed meanwhile`,
  }
  await output.line(lines[outcome])
}

async function list(
  shell: Shell,
  log: EventLogApi,
  topics: string,
  options: Options,
): Promise<void> {
  const { output, notes } = shell
  if (isJson(options, output)) {
    for await (const event of waiting(log, topics, options)) await output.json(event.toJSON())
    return
  }
  const { key, limit = rowsDefault } = options
  const events = await Array.fromAsync(waiting(log, topics, { key, limit: limit + 1 }))
  if (events.length === 0) return notes.line('no scheduled events')
  await output.lines(await tableLines(events.slice(0, limit), columns, output.colors))
  if (events.length > limit)
    await notes.line('More events are scheduled; --limit or --json lists them')
}

async function* waiting(
  log: EventLogApi,
  topics: string,
  { key, limit = Infinity }: { key?: string | undefined; limit?: number },
): AsyncGenerator<WaitingEvent> {
  let after: string | undefined
  for (let left = limit; left > 0;) {
    const page = await log.scheduled(topics, { key, after, limit: Math.min(left, pageMax) })
    if (page.length === 0) return
    yield* page
    left -= page.length
    after = page.at(-1)!.position
  }
}

function previewOf({ payload }: WaitingEvent): string {
  const characters = Array.from(showPayload(payload))
  return (
    characters.slice(0, previewLength).join('') + (characters.length > previewLength ? '…' : '')
  )
}

function repeatsOf({ recurrence }: WaitingEvent): string {
  if (recurrence === undefined) return 'no'
  const { cron, timeZone, everyMs } = recurrence
  return everyMs === undefined ? escapeControls(`${cron} ${timeZone}`) : `every ${everyMs / 1000}s`
}

const columns = [
  { title: 'DUE', cell: ({ at }: WaitingEvent) => formatTime(at) },
  { title: 'TOPIC', cell: ({ topic }: WaitingEvent) => escapeControls(topic) },
  { title: 'KEY', cell: ({ key }: WaitingEvent) => escapeControls(key) },
  { title: 'TYPE', cell: ({ type = '' }: WaitingEvent) => escapeControls(type) },
  { title: 'UNLESS', cell: ({ unless }: WaitingEvent) => (unless === undefined ? 'no' : 'yes') },
  { title: 'REPEATS', cell: repeatsOf },
  { title: 'PAYLOAD', cell: previewOf },
]
