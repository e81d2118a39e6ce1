import {
  type EventLogApi,
  GoetheError,
  type ProjectionDescription,
  type ReadTopics,
} from '@goethe/core'
import { isTopicList } from '@goethe/core/internal/arguments'
import { formatCount, plural } from '@goethe/core/internal/text'
import type { Command } from 'commander'
import { formatTime } from '../arguments/time.js'
import { type LogCommandOptions, isJson, logCommand } from '../opening/log-command.js'
import { withLog } from '../opening/open-log.js'
import { withManual } from '../output/manual.js'
import { escapeControls } from '../output/payload.js'
import { tableLines } from '../output/table.js'
import type { Shell } from '../shell.js'

interface Options extends LogCommandOptions {
  forget?: string
}

export function projectionsCommand(shell: Shell): Command {
  const command = logCommand('projections', 'List the projections with their lag and last error.')
    .option('--forget <name>', 'remove the projections with this name from the list')
    .action(async (options: Options) => {
      await withLog(shell, options, { create: false }, (log) =>
        options.forget === undefined ? list(shell, log, options) : forget(shell, log, options),
      )
    })
  return withManual(command, {
    details: [
      `Each projection reports to the log while it runs. LAG is the number of events that it has not applied;
a + says that there may be more. STATE is ok, retrying (it waits for its next attempt after an error) or
failed (it has stopped after an error). The last error stays after the projection has recovered.
RUNS says whether any worker runs. A killed one counts for up to 35 seconds.

--forget changes no read model, and a projection that still runs comes back with its next report.`,
    ],
    examples: [
      ['goethe projections', 'list all projections'],
      ['goethe projections --json | jq .lag', 'print the lag for monitoring'],
    ],
  })
}

async function list({ output, notes }: Shell, log: EventLogApi, options: Options): Promise<void> {
  const projections = await log.projections()
  if (isJson(options, output)) {
    for (const projection of projections) await output.json(projection)
  } else if (projections.length > 0) {
    await output.lines(await tableLines(projections, columns, output.colors))
  } else {
    await notes.line('no projections yet')
  }
}

async function forget({ output }: Shell, log: EventLogApi, options: Options): Promise<void> {
  const name = options.forget!
  const named = (await log.projections()).filter((projection) => projection.name === name)
  if (named.length === 0) {
    throw new GoetheError(
      'GOETHE_INVALID_ARGUMENT',
      `There is no projection '${name}'; \`goethe projections\` lists them`,
    )
  }
  for (const { topics } of named) await log.reportProjection(topics, name, null)
  if (isJson(options, output)) await output.json({ name, count: named.length })
  else await output.line(`${plural(named.length, 'projection')} left the list`)
}

const columns = [
  { title: 'PROJECTION', cell: ({ name }: ProjectionDescription) => escapeControls(name) },
  { title: 'TOPICS', cell: ({ topics }: ProjectionDescription) => escapeControls(textOf(topics)) },
  { title: 'VERSION', cell: ({ version }: ProjectionDescription) => String(version), right: true },
  {
    title: 'LAG',
    cell: ({ lag, isLagPartial }: ProjectionDescription) =>
      formatCount(lag) + (isLagPartial ? '+' : ''),
    right: true,
  },
  { title: 'STATE', cell: ({ state }: ProjectionDescription) => state },
  { title: 'RUNS', cell: runsText },
  { title: 'REPORTED', cell: ({ updatedAt }: ProjectionDescription) => formatTime(updatedAt) },
  { title: 'LAST ERROR', cell: errorText },
]

function runsText({ isRunning }: ProjectionDescription): string {
  if (isRunning === undefined) return 'unknown'
  return isRunning ? 'yes' : 'no'
}

function textOf(topics: ReadTopics): string {
  if (isTopicList(topics)) return topics.join(', ')
  return typeof topics === 'string' ? topics : `${topics.prefix}*`
}

function errorText({ lastError, state }: ProjectionDescription): string {
  if (lastError === undefined) return ''
  const { at, event, attempts, message = '(no message)' } = lastError
  const facts = [
    state === 'ok' && formatTime(at),
    event && `${event.topic} #${event.sequence}`,
    attempts > 1 && plural(attempts, 'attempt'),
  ].filter(Boolean)
  return escapeControls(facts.length === 0 ? message : `${facts.join(', ')}: ${message}`)
}
