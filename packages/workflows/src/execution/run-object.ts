/**
 * Builds the object `run` that a workflow's function gets. Each method opens an operation in the replay. `surplus`
 * holds the arguments beyond a method's last parameter: an undo among them would be ignored, so it stops the run.
 */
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
import {
  checkChildInput,
  checkOnlyUndo,
  hasStrayUndo,
  refuseStrayUndo,
  withUndo,
} from '../undo/undo-option.js'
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
  { open, continueWith, isReplaying, patched }: Control<Operation>,
): Run {
  const { catalog } = settings
  const checked = (surplus: unknown[], create: () => Operation): (() => Operation) =>
    hasStrayUndo(catalog, surplus) ? refuseStrayUndo : create
  const undoable = (options: unknown, surplus: unknown[], create: () => Operation) =>
    checked(surplus, () => withUndo(catalog, options, create))
  return {
    id,
    version,
    get isReplaying() {
      return isReplaying()
    },
    patched,
    step: (name: string, work: (step: Step) => unknown, options?: StepOptions, ...surplus: []) =>
      open(
        name,
        undoable(options, surplus, () => step(settings, work, options)),
      ),
    append: (name, topic, events, options, ...surplus) =>
      open(
        name,
        undoable(options, surplus, () => {
          checkOnlyUndo(options)
          return append(topic, events)
        }),
      ),
    decide: (name, topic, options, callback, ...surplus) =>
      open(
        name,
        undoable(options, surplus, () => decide(settings, topic, options, callback)),
      ),
    sleep: (name, delayMs, ...surplus) =>
      open(
        name,
        checked(surplus, () => sleep(delayMs)),
      ),
    waitFor: (name: string, match: EventQuery, options?: WaitOptions, ...surplus: []) =>
      open(
        name,
        checked(surplus, () => waitFor(settings, log, match, options)),
      ),
    child: (name: string, workflow: unknown, input?: unknown, options?: unknown, ...surplus: []) =>
      open(
        name,
        undoable(options, surplus, () => {
          checkOnlyUndo(options)
          checkChildInput(catalog, input, options)
          return child(settings, workflow, input)
        }),
      ),
    continueWith: (input, ...surplus) =>
      hasStrayUndo(catalog, surplus) ? open('continueWith', refuseStrayUndo) : continueWith(input),
  }
}
