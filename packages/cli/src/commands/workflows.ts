/**
 * `goethe workflows` shows, cancels and retries runs. A run is suspended (`held`) while no worker has code that fits its stored
 * operations, and it is owing if it was stopped with undos left. The workers form the consumer 'executor' of the
 * journal, which is the topic with the runs. A stopped run is one that a worker has failed because it cannot go on
 * safely. It has the state 'failed' and the error 'Stopped'.
 */
import type { ConsumerDescription, EventLogApi } from '@goethe/core'
import type { WorkflowRuns } from '@goethe/workflows'
import { type Command, Option } from 'commander'
import { checkNamedTopic } from '../arguments/named-topic.js'
import { parseCount } from '../arguments/quantity.js'
import { confirm } from '../removal/confirm.js'
import { ifAllowed } from '../listing/if-allowed.js'
import { isJson, logCommand } from '../opening/log-command.js'
import { withLog } from '../opening/open-log.js'
import { exitCode } from '../output/exit-code.js'
import { Failure } from '../output/failure.js'
import { withManual } from '../output/manual.js'
import { escapeControls } from '../output/payload.js'
import type { Shell } from '../shell.js'
import { type ListOptions, count, list, retryAll, rowsDefault } from '../workflows/run-lists.js'
import { aftermathText, jsonOfRun, runLines } from '../workflows/run-view.js'

interface Options extends ListOptions {
  topic?: string
  counts?: true
  stacks?: true
  cancel?: true
  force?: true
  retry?: true
}

const states = ['queued', 'running', 'waiting', 'completed', 'failed', 'cancelled']

export function workflowsCommand(shell: Shell): Command {
  const description = 'List, count, show, cancel or retry the runs of workflows.'
  const command = logCommand('workflows', description)
    .argument('[run]', 'the id of a run')
    .option('--topic <topic>', 'the journal that has the runs; default: workflows')
    .addOption(new Option('--state <state>', 'list only the runs in this state').choices(states))
    .option('--workflow <name>', 'list, count or retry only the runs of this workflow')
    .option('--tag <tag>', 'list or retry only the runs that were started with this tag')
    .option('--owing', 'list, count or retry only the stopped runs that still owe an undo')
    .addOption(
      new Option(
        '--held',
        'list or count only the suspended runs, which no worker can go on with',
      ).conflicts(['owing', 'retry']),
    )
    .addOption(
      new Option('--counts', 'count the runs in each state, and the workers').conflicts([
        'state',
        'tag',
        'retry',
      ]),
    )
    .option(
      '-n, --limit <number>',
      `list, count or retry at most this many; default for a table: ${rowsDefault}`,
      parseCount,
    )
    .option('--stacks', 'print the stack of each error in the timeline')
    .option('--cancel', 'cancel the run, which then cleans up and runs its undos')
    .option(
      '--force',
      'with --cancel: end the run at once, without a worker and without clean-up or undos; with --retry: go on despite work after the error, or overrule the stop or the suspension that the run shows',
    )
    .addOption(
      new Option('--retry', 'continue the failed run, or all failed runs of --workflow').conflicts(
        'cancel',
      ),
    )
    .option('-y, --yes', 'do not ask for confirmation')
    .action(async (id: string | undefined, options: Options) => {
      checkUsage(id, options)
      await withLog(shell, options, { create: false }, (log) => perform(shell, log, id, options))
    })
  return withManual(command, {
    details: [
      `Waiting runs are listed in the order of their timers, and others newest first. A run is running while
it has work to do, and queued until a worker begins it. A step appears in the timeline when its first
attempt has ended. An unknown id gives the exit code ${exitCode.notFound}.`,
      `--cancel and --retry store a request, which a worker of the application then carries out. --cancel and a
retry of many runs ask for confirmation, unless you pass --yes. --cancel also ends a stopped run.
A retry repeats the operation that failed. It refuses a run that has finished further work after its
error, unless you pass --force with the id of that run. A retry of many runs leaves these out, and leaves
children to their parents. A run that has undone its work cannot be retried. If an undo has failed,
--retry continues it, and --retry --force skips it.`,
      `On a server, you need permission to read the journal, and for --cancel and --retry to append to it.
To see queued runs and workers, you need the permission consume.`,
    ],
    examples: [
      ['goethe workflows --state failed', 'list the failed runs with their errors'],
      ['goethe workflows --owing', 'list the stopped runs that still owe an undo'],
      ['goethe workflows --held', 'list the runs that a release does not fit'],
      ['goethe workflows order-17', 'show the steps, attempts, waits and errors of a run'],
      ['goethe workflows order-17 --retry', 'continue it after you have removed the cause'],
      ['goethe workflows --workflow fulfil --retry', 'retry all failed runs of a workflow'],
    ],
  })
}

function checkUsage(id: string | undefined, options: Options): void {
  const given = (...names: (keyof Options)[]) => names.find((name) => options[name] !== undefined)
  const refuse = (message: string) => new Failure(message, { exitCode: exitCode.wrongUsage })
  const [forRun, forList] = [
    given('cancel', 'stacks', 'force'),
    given('state', 'workflow', 'tag', 'owing', 'held', 'limit', 'counts'),
  ]
  if (id === undefined && forRun) throw refuse(`--${forRun} needs the id of a run`)
  if (id !== undefined && forList) throw refuse(`--${forList} is for lists, so leave out the id`)
  if (options.retry && (id ?? options.workflow) === undefined)
    throw refuse('--retry needs the id of a run, or --workflow')
  if (options.retry && (options.state ?? 'failed') !== 'failed')
    throw refuse('Only failed runs can be retried')
  if (options.owing && (options.state ?? 'failed') !== 'failed')
    throw refuse('--owing finds only failed runs, so leave out --state')
  if (options.held && (options.state ?? 'running') !== 'running')
    throw refuse('--held finds only running runs, so leave out --state')
  if (options.force && !given('cancel', 'retry')) throw refuse('--force needs --cancel or --retry')
}

async function perform(
  shell: Shell,
  log: EventLogApi,
  id: string | undefined,
  options: Options,
): Promise<void> {
  const { UnknownRunError, workflowRuns } = await import('@goethe/workflows')
  const { topic = 'workflows' } = options
  const runs = workflowRuns(log, { topic })
  if (options.topic !== undefined) await checkNamedTopic(log, topic)
  const describing = log.describeConsumer(topic, 'executor', { limit: 0 })
  // Without the permission to describe that consumer, the list of queued runs would seem to be empty.
  const work = await (options.state === 'queued' ? describing : ifAllowed(describing))
  try {
    if (id !== undefined)
      await (options.cancel ? cancel : options.retry ? retry : show)(shell, runs, id, options)
    else if (options.counts) await count(shell, runs, options, work?.instances)
    else await (options.retry ? retryAll : list)(shell, runs, options)
    if (work && !isJson(options, shell.output)) await explainNoProgress(shell, runs, work)
  } catch (cause) {
    if (!(cause instanceof UnknownRunError)) throw cause
    throw new Failure(escapeControls(cause.message), {
      advice: '`goethe workflows` lists the runs, and --topic chooses another journal',
      exitCode: exitCode.notFound,
      cause,
    })
  }
}

/** Says why open runs do not go on. Programs get the number of workers from --counts. */
async function explainNoProgress(
  { notes }: Shell,
  runs: WorkflowRuns,
  { instances, paused }: ConsumerDescription,
): Promise<void> {
  if (instances > 0 && !paused) return
  for (const state of ['running', 'waiting'] as const) {
    if ((await runs.counts({ state, limit: 1 }))[state] === 0) continue
    const reason = paused
      ? "the journal's consumer 'executor' is paused"
      : 'the journal has no worker'
    return notes.line(`No run can go on, because ${reason}`)
  }
}

async function show(
  { output }: Shell,
  runs: WorkflowRuns,
  id: string,
  options: Options,
): Promise<void> {
  const run = await runs.describe(id)
  if (isJson(options, output)) return output.json(jsonOfRun(run))
  await output.lines(await runLines(run, output.colors, options))
}

async function cancel(
  shell: Shell,
  runs: WorkflowRuns,
  id: string,
  options: Options,
): Promise<void> {
  const { force = false } = options
  const name = escapeControls(id)
  const { endedAt, error, isOwing, isUndoing } = await runs.describe(id)
  if (isOwing && isUndoing && !force)
    throw new Failure(`Run ${name} has stopped among its undos`, {
      advice: '--retry continues them, and --cancel --force gives them up',
    })
  if (endedAt === undefined || error?.name === 'Stopped') {
    const question = force ? `End run ${name} without clean-up?` : `Cancel run ${name}?`
    await confirm(shell, question, options)
    if (await runs.cancel(id, { force })) {
      const { state, heldBecause } = await runs.describe(id)
      if (heldBecause !== undefined)
        await shell.notes.line(
          `The cancellation waits, because ${name} is suspended until a worker has its code. --cancel --force ends it at once`,
        )
      const text = state === 'cancelled' ? 'is cancelled' : 'will be cancelled by a worker'
      return report(shell, options, { id, cancelled: true }, `${name} ${text}`)
    }
  }
  const { state } = await runs.describe(id)
  if (state === 'running' || state === 'waiting')
    throw new Failure(`Run ${name} undoes the work of another run`, {
      advice: '--cancel --force ends it, and stops that other run',
    })
  if (state !== 'cancelled') throw new Failure(`Run ${name} has already ${state}`)
  await report(shell, options, { id, cancelled: false }, `${name} was cancelled before`)
}

async function retry(
  shell: Shell,
  runs: WorkflowRuns,
  id: string,
  options: Options,
): Promise<void> {
  const name = escapeControls(id)
  const cleanUps = escapeControls(aftermathText(await runs.describe(id)))
  if (await runs.retry(id, { force: options.force })) {
    if (cleanUps !== '')
      await shell.notes.line(`The retry does not undo what ran after the failure: ${cleanUps}`)
    return report(shell, options, { id, retried: true }, `${name} will be continued by a worker`)
  }
  const { state, isUndone, heldBecause } = await runs.describe(id)
  if (heldBecause !== undefined)
    throw new Failure(`Run ${name} is suspended, and needs no retry once a worker has its code`, {
      advice: escapeControls(heldBecause),
    })
  if (isUndone)
    throw new Failure(`Run ${name} has undone its work, so it cannot be retried`, {
      advice: 'Start a new run instead',
    })
  throw new Failure(`Run ${name} is ${state}, but only a failed run can be retried`)
}

function report({ output }: Shell, options: Options, fields: object, text: string): Promise<void> {
  return isJson(options, output) ? output.json(fields) : output.line(text)
}
