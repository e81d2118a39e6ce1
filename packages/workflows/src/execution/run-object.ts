import type { BasicLogApi, EventQuery } from '@goethe/core'
import type { Definition } from '../catalog.js'
import type { RunState } from '../journal/run-state.js'
import type { Run, Step, StepOptions, WaitOptions } from '../run-api.js'
import { copyOfValue } from '../values/value.js'
import { append, decide } from './appends.js'
import { child } from './child.js'
import type { Operation, Settings } from './operation.js'
import type { Call, Control } from './replay/replay.js'
import { step } from './step.js'
import { withUndo } from '../undo/undo-option.js'
import { sleep, waitFor } from './waits.js'

export function callOf(
  { run: workflow }: Definition,
  { id, started }: RunState,
  log: BasicLogApi,
  settings: Settings,
): Call<Operation> {
  const { input, version } = started!.data!
  // The function may change its input, and a dry run calls it again.
  return (control) =>
    workflow(runObject({ id, version }, log, settings, control), copyOfValue(input))
}

/** The object that the function of a workflow gets. */
function runObject(
  { id, version }: Pick<Run, 'id' | 'version'>,
  log: BasicLogApi,
  settings: Settings,
  { open, continueWith, isReplaying }: Control<Operation>,
): Run {
  const { catalog } = settings
  return {
    id,
    version,
    get isReplaying() {
      return isReplaying()
    },
    step: (name: string, work: (step: Step) => unknown, options?: StepOptions) =>
      open(name, () => withUndo(catalog, options, () => step(settings, work, options))),
    append: (name, topic, events, options) =>
      open(name, () => withUndo(catalog, options, () => append(topic, events))),
    decide: (name, topic, options, callback) =>
      open(name, () =>
        withUndo(catalog, options, () => decide(settings, topic, options, callback)),
      ),
    sleep: (name, delayMs) => open(name, () => sleep(delayMs)),
    waitFor: (name: string, match: EventQuery, options?: WaitOptions) =>
      open(name, () => waitFor(settings, log, match, options)),
    child: (name: string, workflow: unknown, input?: unknown, options?: unknown) =>
      open(name, () => withUndo(catalog, options, () => child(settings, workflow, input))),
    continueWith,
  }
}
