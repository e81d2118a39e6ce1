import type { BasicLogApi, EventQuery } from '@goethe/core'
import type { Run, WaitOptions } from '../run-api.js'
import { append, decide } from './appends.js'
import { child } from './child.js'
import type { Operation, Settings } from './operation.js'
import type { Control } from './replay/replay.js'
import { step } from './step.js'
import { sleep, waitFor } from './waits.js'

/** The object that the function of a workflow gets. */
export function runObject(
  { id, version }: Pick<Run, 'id' | 'version'>,
  log: BasicLogApi,
  settings: Settings,
  { open, continueWith }: Control<Operation>,
): Run {
  return {
    id,
    version,
    step: (name, work, options) => open(name, () => step(settings, work, options)),
    append: (name, topic, events) => open(name, () => append(topic, events)),
    decide: (name, topic, options, callback) =>
      open(name, () => decide(settings, topic, options, callback)),
    sleep: (name, delayMs) => open(name, () => sleep(delayMs)),
    waitFor: (name: string, match: EventQuery, options?: WaitOptions) =>
      open(name, () => waitFor(settings, log, match, options)),
    child: (name: string, workflow: unknown, input?: unknown) =>
      open(name, () => child(settings, workflow, input)),
    continueWith,
  }
}
