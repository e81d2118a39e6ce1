/**
 * Puts a worker together from consumers. One executes runs. One for each watched topic wakes the runs that wait for its
 * events (the router). One for each topic of `on` starts runs.
 *
 * A *wake-up* is an event of the journal that makes a worker execute its run. The event `sweepDue` starts a *sweep*,
 * which removes old finished runs. A worker with a rate gets it through a further consumer, the sweeper, so that it
 * does not count against the rate.
 */
import { ArgumentError, type EventHandler } from '@goethe/core'
import {
  checkBoolean,
  checkNumber,
  checkOptions,
  describeValue,
  nameBytes,
} from '@goethe/core/internal/arguments'
import { anyMatch } from '@goethe/core/internal/consumer'
import { checkFunction } from '../checks.js'
import { checkWatched } from '../execution/watched-topics.js'
import { type Journal, executorName } from '../journal/journal.js'
import { wakeUpTypes, runIdOf } from '../journal/stored-form.js'
import type { Results } from '../runs/results.js'
import type { Starter } from '../starter.js'
import { isIdleCopy } from '../upkeep/copies.js'
import { holdJournal } from '../upkeep/hold.js'
import { scheduleSweeps, sweepDue, sweeperName } from '../upkeep/sweep-timer.js'
import { sweep } from '../upkeep/sweep.js'
import type { WorkOptions, Worker } from '../workflows-api.js'
import { ConsumerSet, type Member } from './consumer-set.js'
import { Executor, type WorkerSettings } from './executor.js'
import { routerOf } from './router.js'
import { type Trigger, prepareTrigger } from './triggers.js'

export interface WorkerParts {
  readonly journal: Journal
  readonly settings: WorkerSettings
  readonly starter: Starter
  readonly results: Results
  readonly keepMs: number
  /** True if the program has passed `onError`. */
  readonly handlesErrors: boolean
}

export async function startWorker(parts: WorkerParts, options: WorkOptions = {}): Promise<Worker> {
  const { journal, settings, results } = parts
  const { concurrency, triggers } = checkWork(options)
  const skipTrimmed = checkBoolean('skipTrimmed', options.skipTrimmed)
  if (!skipTrimmed)
    await Promise.all(settings.watch.map((topic) => checkWatched(journal.log, topic)))
  const firstId = await prepareJournal(parts)
  const starters = await Promise.all(
    triggers.map((trigger) => prepareTrigger(parts, trigger, concurrency)),
  )
  const lastSweep = hasRate(options) ? await journal.lastSweep() : undefined
  const routers = await Promise.all(
    settings.watch.map((topic) => routerOf(journal, topic, firstId)),
  )
  const executor = new Executor(
    journal,
    { ...settings, skipTrimmed },
    results,
    options.handlerTimeoutMs,
  )
  const members = [
    executing(parts, executor, { ...options, concurrency }),
    ...routers,
    ...starters.map((open) => open()),
    ...(hasRate(options) ? [sweeping(parts, lastSweep?.id ?? 0n)] : []),
  ]
  const consumers = new ConsumerSet(journal.log, members, settings.onError)
  results.localWorkers++
  const ended = consumers.ended.then((failure) => {
    results.localWorkers--
    if (failure !== undefined) throw failure
  })
  // Otherwise the rejection must end the process, which would seem healthy while all runs stall.
  if (parts.handlesErrors) ended.catch(() => undefined)
  const close: Worker['close'] = async (closeOptions = {}) => {
    checkOptions(closeOptions, ['timeoutMs'])
    checkNumber('timeoutMs', closeOptions.timeoutMs, { default: 0, min: 0 })
    executor.close()
    await consumers.close(closeOptions.timeoutMs)
  }
  return {
    consumers: consumers.all,
    ended,
    idle: () => consumers.idle(),
    close,
    [Symbol.asyncDispose]: () => close(),
  }
}

/** Returns the id of the journal's first event. No wait is older. */
async function prepareJournal({ journal, keepMs }: WorkerParts): Promise<bigint> {
  const { log, topic } = journal
  await scheduleSweeps(journal, keepMs)
  await holdJournal(journal)
  return (await log.seek(topic, 'start', { consistency: 'linearizable' }))?.id ?? 0n
}

function executing(
  parts: WorkerParts,
  executor: Executor,
  options: WorkOptions & { concurrency: number },
): Member {
  const { journal, settings } = parts
  const { concurrency, limit, priority, ackTimeoutMs, handlerTimeoutMs } = options
  const consumer = journal.log.consumer(journal.topic, executorName, {
    // This lets the workers of one program differ in `match`. Both queries have all wake-ups.
    ...anyMatch,
    match: { types: hasRate(options) ? wakeUpTypes : [...wakeUpTypes, sweepDue] },
    orderBy: 'run',
    // A sweep copies the open runs before it trims, and must not wait for their wake-ups.
    hold: false,
    // More would keep runs from idle workers, and fewer would make each run wait for the ack before it.
    maxInFlight: 2 * concurrency,
    // An embedded log counts a crash as an attempt only with a bound. The executor stops a crashing run long before.
    maxAttempts: 1_000_000,
    deadLetter: `${journal.topic}-dead`,
    limit,
    priority,
    ackTimeoutMs,
  })
  const handler: EventHandler = async (event, delivery) => {
    const id = runIdOf(event)
    if (id !== undefined && !isIdleCopy(event)) return executor.handle(id, delivery)
    if (event.type !== sweepDue) return
    await sweepNow(parts)
    await removeUnusedSweeper(journal).catch(settings.onError)
  }
  return { consumer, handler, options: { concurrency, handlerTimeoutMs } }
}

function sweeping(parts: WorkerParts, after: bigint): Member {
  const { log, topic } = parts.journal
  const consumer = log.consumer(topic, sweeperName, {
    match: { types: [sweepDue] },
    from: { after },
    maxAttempts: Infinity,
    hold: false,
  })
  return { consumer, handler: () => sweepNow(parts), options: {} }
}

/** A failed sweep needs no retry, because the next one is scheduled. */
async function sweepNow({ journal, settings, keepMs }: WorkerParts): Promise<void> {
  if (keepMs !== Infinity) await sweep(journal, keepMs).catch(settings.onError)
}

/** After a release has removed the rate, the sweeper's cursor would look like a stalled consumer. */
async function removeUnusedSweeper({ log, topic }: Journal): Promise<void> {
  const cursor = log.cursor(topic, sweeperName)
  if ((await cursor.position()) === undefined) return
  const { instances } = await log.describeConsumer(topic, sweeperName, { limit: 0 })
  if (instances === 0) await cursor.delete()
}

function hasRate({ limit }: WorkOptions): boolean {
  return limit?.count !== undefined
}

function checkWork(options: WorkOptions): { concurrency: number; triggers: Trigger[] } {
  checkOptions(options, [
    'concurrency',
    'limit',
    'priority',
    'ackTimeoutMs',
    'handlerTimeoutMs',
    'on',
    'from',
    'hold',
    'skipTrimmed',
  ])
  checkNumber('handlerTimeoutMs', options.handlerTimeoutMs, { default: 1, min: 1 })
  const { on = {}, from, hold } = options
  checkBoolean('hold', hold)
  if (![undefined, 'start', 'end'].includes(from))
    throw new ArgumentError(`'from' must be 'start' or 'end'; got ${describeValue(from)}`)
  const triggers = Object.entries<Trigger['runOf']>(on).map(([topic, runOf]) => {
    nameBytes('topic', topic)
    checkFunction(`'${topic}' in 'on'`, runOf)
    return { topic, runOf, from, hold }
  })
  const concurrency = checkNumber('concurrency', options.concurrency, {
    default: 16,
    min: 1,
    max: 5000,
  })
  return { concurrency, triggers }
}
