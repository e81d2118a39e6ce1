/**
 * Checks the option `undo` when the function opens an operation, and so before that can have any effect. A wrong one
 * stops the run. An error would send the replay of a finished step into its `catch`, or undo the whole run.
 */
import { ArgumentError } from '@goethe/core'
import { describeValue } from '@goethe/core/contract'
import type { Catalog, Definition } from '../catalog.js'
import type { Debt } from '../journal/run-state.js'
import { storableValue } from '../values/value.js'

export interface Undoable extends Pick<Debt, 'kind'> {
  readonly debt?: Debt
  readonly problem?: string
}

export function withUndo<Operation extends Undoable>(
  catalog: Catalog,
  operation: Operation,
  options: unknown,
): Operation {
  const undo = (options as { undo?: unknown } | null | undefined)?.undo
  if (undo === undefined) return operation
  try {
    return { debt: debtOf(catalog, operation, undo), ...operation }
  } catch (error) {
    return { problem: (error as Error).message, ...operation }
  }
}

function debtOf(catalog: Catalog, { kind }: Undoable, undo: unknown): Debt {
  const parts: unknown[] = Array.isArray(undo) ? undo : [undo]
  if (parts.length > 2)
    throw new ArgumentError(`'undo' must have only one input; got ${parts.length - 1}`)
  const { name: workflow, version } = definitionOf(catalog, parts[0])
  const input = storableValue("The input of 'undo'", parts[1])
  return { kind, workflow, version, input }
}

/** For `append` and `child`. Released programs may pass them anything here, so it refuses only a misplaced undo. */
export function withOnlyUndo<Operation extends Undoable>(
  catalog: Catalog,
  operation: Operation,
  options: unknown,
): Operation {
  if (options === undefined) return operation
  const { undo: _, ...others } = Object(options) as Record<string, unknown>
  if ([options, ...Object.values(others)].flat().some((value) => catalog.hasFunction(value)))
    return {
      problem: `${operation.kind}() must get an undo as { undo: workflow } or { undo: [workflow, input] }; got ${describeValue(options)}`,
      ...operation,
    }
  return withUndo(catalog, operation, options)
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
