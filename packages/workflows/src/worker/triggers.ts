/** The functions of `on`. Each topic has one consumer, which all workers of the journal share. */
import { ArgumentError, type EventHandler, type LogEvent } from '@goethe/core'
import { checkOptions, describeValue, warn } from '@goethe/core/internal'
import type { Settings } from '../execution/operation.js'
import { type Journal, ifAllowed } from '../journal/journal.js'
import { journalEvent, triggerSet, triggerTag } from '../journal/stored-form.js'
import { erasureTagsMax } from '../limits.js'
import { type StartArguments, type Starter, startOptionNames } from '../starter.js'
import type { Member } from './consumer-set.js'

export interface Trigger {
  readonly topic: string
  readonly runOf: (event: LogEvent) => StartArguments | undefined
  readonly from: 'start' | 'end' | undefined
  readonly hold: boolean | undefined
}

interface Parts {
  readonly journal: Journal
  readonly settings: Settings
  readonly starter: Starter
}

/** Resolves to a function that opens the trigger's consumer. */
export async function prepareTrigger(
  parts: Parts,
  trigger: Trigger,
  concurrency: number,
): Promise<() => Member> {
  const { journal, starter } = parts
  const { topic } = trigger
  const name = `${journal.topic}-starter`
  await beginIfNew(journal, trigger, name)
  await warnOfRival(parts, topic, name)
  // Without the option, a trigger keeps a stored hold, and gets no default one.
  const hold = trigger.hold ?? (await journal.cursorOf(topic, name))?.hold ?? false
  const handler: EventHandler = async (event, delivery) => {
    try {
      await startFrom(starter, trigger, event)
    } catch (error) {
      // Each event must start its run once the function is fixed, so not even a PermanentError sets it aside.
      delivery.nack({ error, permanent: false }).catch(() => undefined)
      throw error
    }
  }
  return () => ({
    consumer: journal.log.consumer(topic, name, { hold, maxAttempts: Infinity }),
    handler,
    options: { concurrency },
  })
}

/** Workers may do this at the same time. Each finds the end while no cursor exists, so that none skips a later event. */
async function beginIfNew(journal: Journal, { topic, from }: Trigger, name: string): Promise<void> {
  if (from === 'start') return
  const { log } = journal
  const options = { reverse: true, limit: 1, consistency: 'linearizable' } as const
  const newest = await ifAllowed(log.read(topic, options).toArray())
  if ((await journal.cursorOf(topic, name)) !== undefined) return
  if (from === 'end' || newest?.length === 0)
    return log.cursor(topic, name).seek(newest ? { after: newest[0]?.id ?? 0n } : 'end')
  if (newest === undefined) return
  warn(
    'GOETHE_TRIGGER_OLD_EVENTS',
    `The function for '${topic}' in 'on' is new, so it now gets all earlier events of this topic. Pass from: 'end' to work() to skip the earlier events of a new trigger, or from: 'start' if you want them`,
    { scope: log },
  )
}

/** Releases of one service have a workflow in common. So the journal notes the workflows of each trigger's last worker. */
async function warnOfRival(
  { journal, settings }: Parts,
  topic: string,
  name: string,
): Promise<void> {
  const tags = [triggerTag(topic)]
  const workflows = settings.catalog.names
  const note = journalEvent({ type: triggerSet, tags, data: { workflows } })
  const { lastId } = await journal.log.append(journal.topic, note)
  const [earlier] = await journal
    .read({ match: { tags }, reverse: true, from: { before: lastId }, limit: 1 })
    .toArray()
  if (earlier === undefined || earlier.redacted !== undefined) return
  const others = earlier.json<{ workflows: string[] }>().workflows
  if (others.some((other) => workflows.includes(other))) return
  // A service that has renamed its only workflow finds its own note.
  const consumer = await ifAllowed(journal.log.describeConsumer(topic, name))
  if (consumer?.instances === 0) return
  warn(
    'GOETHE_TRIGGER_SHARED',
    `A worker with other workflows (${others.join(', ')}) also has a function for '${topic}' in 'on'. While both run, each event goes to only one of them. That is normal during a rolling update that renames all workflows. Otherwise, give each service its own journal with the option 'topic' of workflows()`,
    { scope: journal, onWarning: (text) => settings.onError(new Error(text)) },
  )
}

async function startFrom(starter: Starter, trigger: Trigger, event: LogEvent): Promise<void> {
  const { topic, runOf } = trigger
  const run = event.redacted === undefined ? runOf(event) : undefined
  if (run === undefined) return
  if (!Array.isArray(run)) {
    throw new ArgumentError(
      `The function for '${topic}' in 'on' must return [workflow, id, input] or undefined; got ${describeValue(run)}`,
    )
  }
  // The input usually comes from the event, so `erase` must find the run by the event's tags.
  const [workflow, id, input, options = {}] = run as StartArguments
  checkOptions(options, startOptionNames)
  const { tags = event.tags.slice(0, erasureTagsMax) } = options
  await starter.start([workflow, id, input, { ...options, tags }], event.id)
}
