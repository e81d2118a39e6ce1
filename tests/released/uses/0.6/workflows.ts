import type { EventLogApi } from '@goethe/core'
import { allIdle } from '@goethe/core/testing'
import {
  type InputOf,
  type OperationKind,
  type ResultOf,
  type Run,
  type RunDescription,
  type RunPage,
  type RunStateName,
  type RunStatus,
  type Start,
  type StartOptions,
  type Starting,
  type Step,
  type StepOptions,
  type StoredError,
  type SweepResult,
  type TimelineEntry,
  UnknownRunError,
  type WaitOptions,
  type Worker,
  type WorkflowRuns,
  type WorkflowsOptions,
  workflowRuns,
  workflows,
} from '@goethe/workflows'

function print({ key, attempt, signal, progress }: Step): { ticket: string } {
  progress({ attempt, isAborted: signal.aborted })
  return { ticket: key }
}

function patiently<Value>(run: Run, name: string, work: (step: Step) => Value): Promise<Value> {
  const options: StepOptions = {
    maxAttempts: 5,
    retryDelayMs: 100,
    retryDelayMsMax: 1000,
    shielded: true,
  }
  return run.step(name, work, options)
}

async function issue(run: Run, seat: string): Promise<string> {
  return `${(await patiently(run, 'print', print)).ticket} ${seat} ${run.id} ${run.version}`
}

async function fulfil(run: Run, { seat }: { seat: string }): Promise<string> {
  const tags = [`seat:${seat}`]
  const held = await run.decide(
    'hold',
    'seats',
    {
      match: { tags },
      in: ['seats'],
      initial: () => true,
      evolve: () => false,
      attemptsMax: 3,
      timeoutMs: 1000,
    },
    (isFree) => (isFree ? { type: 'Held', tags } : []),
  )
  const first = await run.waitFor('paid', { types: ['Paid'], tags })
  const next: WaitOptions = { after: first.id, timeoutMs: 1000 }
  if ((await run.waitFor('paid', [{ tags }], next)) === null) await run.sleep('pause', 1000)
  await run.append('note', 'seats', [{ type: 'Sold', data: held.length }])
  await run.child('copy', 'issue', seat)
  return run.child('ticket', issue, seat)
}

const definitions = { fulfil: { version: 2, run: fulfil }, issue }

export async function sell(log: EventLogApi, signal: AbortSignal): Promise<string> {
  const options: WorkflowsOptions = {
    topic: 'sales',
    watch: ['payments'],
    keepMs: 1000,
    onError: console.error,
  }
  const flows = workflows(log, definitions, options)
  const input: InputOf<typeof fulfil> = { seat: '12A' }
  const about: StartOptions = { tags: ['customer:4'] }
  await using worker: Worker = await flows.work({
    concurrency: 4,
    limit: { name: 'printer', concurrency: 2 },
    ackTimeoutMs: 1000,
    handlerTimeoutMs: 60_000,
    on: { orders: ({ id }): Start<typeof definitions> => ['fulfil', `order-${id}`, input, about] },
  })
  const isNew: boolean = await flows.start('fulfil', 'one', input, about)
  const start: Starting = flows.starting('issue', 'two', '12B', about)
  await log.append('orders', { data: isNew }, { schedule: [start] })
  const ticket: ResultOf<typeof issue> = await flows.run('issue', 'three', '12C', {
    ...about,
    signal,
  })
  for await (const { result } of flows.follow('one', { signal }))
    console.log(result?.length, ticket)
  await worker.idle()
  await allIdle(log, [worker, ...worker.consumers])
  await worker.close({ timeoutMs: 1000 })
  console.log(await flows.historyOf('one'), await flows.waiting({ limit: 1 }), await flows.failed())
  const { carried, removed }: SweepResult = await flows.sweep({ keepMs: 0 })
  console.log(carried + removed + (await flows.erase('customer:4')))
  return await flows.result('one', { workflow: 'fulfil', signal })
}

const colours: Record<RunStateName, string> = {
  running: 'blue',
  waiting: 'grey',
  completed: 'green',
  failed: 'red',
  cancelled: 'black',
}

const letters: Record<OperationKind, string> = {
  step: 's',
  append: 'a',
  decide: 'd',
  sleep: 'z',
  waitFor: 'w',
  child: 'c',
}

function show(run: RunStatus): void {
  const error: StoredError | undefined = run.error
  console.log(run.id, run.workflow, run.version, colours[run.state], run.startedAt, run.endedAt)
  console.log(run.parent, run.progress, run.result, run.isCancelling, run.isErased)
  console.log(error?.name, error?.message, error?.code, error?.stack)
  for (const { name, kind, until, match, child } of run.waits)
    console.log(name, letters[kind], until, match, child)
}

export async function operate(log: EventLogApi, after?: string): Promise<string | undefined> {
  const runs: WorkflowRuns = workflowRuns(log, { topic: 'sales' })
  const page: RunPage = await runs.list({ state: 'failed', workflow: 'fulfil', limit: 10, after })
  page.runs.forEach(show)
  try {
    const { input, tags, timeline }: RunDescription = await runs.describe('one')
    const { type, time, attempt, durationMs, value, error }: TimelineEntry = timeline[0]!
    console.log(input, tags, type, time, attempt, durationMs, value, error)
    if (!(await runs.retry('one'))) await runs.cancel('one', { force: true })
    for await (const status of runs.follow('one')) show(status)
  } catch (error) {
    if (error instanceof UnknownRunError) console.log(error.id)
  }
  return page.next
}
