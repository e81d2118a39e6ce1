/**
 * Checks the option `undo` when the function opens an operation, and so before that can have any effect. A wrong one
 * stops the run. An error would send the replay of a finished step into its `catch`, or undo the whole run.
 */
import { ArgumentError } from '@goethe/core'
import { checkOptions, describeValue } from '@goethe/core/internal/arguments'
import type { Catalog, Definition } from '../catalog.js'
import { WrongUndo } from '../errors.js'
import type { Debt } from '../journal/run-state.js'
import { storableValue } from '../values/value.js'

export interface Undoable extends Pick<Debt, 'kind'> {
  /** The undo that the operation has declared, in the form that the journal stores. */
  readonly debt?: Debt
}

/** A program may register a whole module, and pass its helpers as these options. */
const takingFunctions = new Set(['undo', 'retryDelayMs', 'initial', 'evolve'])

export function withUndo<Operation extends Undoable>(
  catalog: Catalog,
  options: unknown,
  create: () => Operation,
): Operation {
  if (options === undefined) return create()
  const given = Object(options) as Record<string, unknown>
  const { undo } = given
  const others = Object.keys(given).flatMap((key) => (takingFunctions.has(key) ? [] : given[key]))
  if ([options, ...others].flat().some((value) => catalog.hasFunction(value)))
    throw new WrongUndo(
      `It must get an undo as { undo: workflow } or { undo: [workflow, input] }; got ${describeValue(options)}`,
    )
  const operation = create()
  try {
    return undo === undefined ? operation : { debt: debtOf(catalog, operation, undo), ...operation }
  } catch (error) {
    // A method may be an undo that the program has forgotten to register, so ignoring it could lose a refund.
    const isMethod = typeof undo === 'function' && !Object.hasOwn(given, 'undo')
    const hint = isMethod
      ? ". The method 'undo' of a class counts as this option, so rename that method if it has another purpose"
      : ''
    throw new WrongUndo(`${(error as Error).message}${hint}`)
  }
}

/** Checks the options of `append` and `child`. Any other name may be a misspelt `undo`. */
export function checkOnlyUndo(options: unknown): void {
  try {
    checkOptions(options, ['undo'])
  } catch (error) {
    throw new WrongUndo((error as Error).message)
  }
}

/** The journal stores no functions, so it would drop an undo that is in the place of a child's input. */
export function checkChildInput(catalog: Catalog, input: unknown, options: unknown): void {
  if (undoIn(options) !== undefined || !isWorkflow(catalog, undoIn(input))) return
  throw new WrongUndo(
    'Its input has the undo. Write run.child(name, workflow, input, { undo }), with undefined for no input',
  )
}

/** Whether one of the arguments beyond the last parameter of a method is an undo, or has one. */
export function hasStrayUndo(catalog: Catalog, surplus: readonly unknown[]): boolean {
  return surplus.some((value) => undoIn(value) !== undefined || isWorkflow(catalog, value))
}

export function refuseStrayUndo(): never {
  throw new WrongUndo('Only the options of step, append, decide and child take an undo')
}

function undoIn(options: unknown): unknown {
  return (options as { undo?: unknown } | null | undefined)?.undo
}

/** Whether a value is the function of a workflow, alone or with an input. */
function isWorkflow(catalog: Catalog, value: unknown): boolean {
  return catalog.hasFunction(Array.isArray(value) ? value[0] : value)
}

function debtOf(catalog: Catalog, { kind }: Undoable, undo: unknown): Debt {
  const parts: unknown[] = Array.isArray(undo) ? undo : [undo]
  if (parts.length > 2)
    throw new ArgumentError(`'undo' must have only one input; got ${parts.length - 1}`)
  const { name: workflow, version } = definitionOf(catalog, parts[0])
  const input = storableValue("The input of 'undo'", parts[1])
  return { kind, workflow, version, input }
}

function definitionOf(catalog: Catalog, workflow: unknown): Definition {
  try {
    return catalog.find(workflow)
  } catch (error) {
    throw new ArgumentError(
      `'undo' must be a workflow that you have passed to workflows(), or [workflow, input]. ${(error as Error).message}`,
    )
  }
}
