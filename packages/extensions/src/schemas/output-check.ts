/** Checks a stored output with the present schema, for an event that declares no `output`. */
import { warn } from '@goethe/core/internal'
import type { StandardSchemaV1 } from '@standard-schema/spec'
import { setFields } from './data-fields.js'
import { hiddenChanges } from './hidden-changes.js'
import { NamedFields } from './named-fields.js'
import { type Form, declarationOf } from './output-declaration.js'
import {
  type Fit,
  type Result,
  copyOf,
  fitOf,
  isRetyped,
  keepsShape,
  resultOf,
  withoutOwnDefaults,
} from './output-fit.js'
import { SchemaError } from './schema-error.js'
import { type Issue, type Run, isMissing, isOfType, nameOf, pathOf, runOf } from './verdict.js'

/** A stored output, or what upcasts have made of one. */
export interface OldOutput {
  readonly value: unknown
  /** Names the event, as the beginning of a sentence. */
  readonly subject: string
  readonly isUpcast: boolean
  /** The schema of the append returned this output for the stored JSON too. */
  readonly wasOwnInput: boolean
}

export class OutputCheck {
  readonly #type: string
  readonly #schema: StandardSchemaV1
  readonly #form: Form
  readonly #run: Run
  readonly #named = new NamedFields()

  constructor(type: string, schema: StandardSchemaV1, form: Form) {
    this.#type = type
    this.#schema = schema
    this.#form = form
    this.#run = runOf(schema)
  }

  /** Whether a new output, which is not its own input, has the shape that the schema takes and returns. */
  hasShape(value: unknown): boolean {
    const fit = fitOf(this.#run, value)
    if ('output' in fit) return keepsShape(withoutOwnDefaults(this.#run, value, fit))
    return (
      fit.issues.length > 0 &&
      !fit.issues.some((issue) => isOfShape(issue, value, false)) &&
      hiddenChanges(this.#schema, value).length === 0
    )
  }

  declarationFor(value: unknown): string {
    return declarationOf(this.#type, this.#schema, this.#form, value)
  }

  /** Returns the data for readers, or throws SchemaError. No transform changes a stored value a second time. */
  checked(old: OldOutput, mayWarn: boolean): unknown {
    const fit = this.#fitOf(old)
    if ('output' in fit) {
      const result = old.wasOwnInput ? fit : withoutOwnDefaults(this.#run, old.value, fit)
      const data = this.#completed(old, result)
      if (mayWarn && result.added.length > 0) this.#warnOfGenerated(old, result)
      return data
    }
    this.#assertOnlyStricter(old, fit.issues)
    // Otherwise the output may always have broken the rule, as a default or a trimmed text can.
    if (mayWarn && old.wasOwnInput) {
      const fields = fit.issues.map((issue) => nameOf(pathOf(issue)))
      const advice =
        "If readers may get such data, declare the event with an 'output' that accepts it"
      this.#warn(old, 'does not match its schema in', fields, advice)
    }
    return old.value
  }

  #fitOf(old: OldOutput): Fit {
    try {
      return fitOf(this.#run, old.value)
    } catch (error) {
      // An upcast has returned what the log could not store, such as an instance of a class.
      throw this.#error(old, [[nameOf([]), `it cannot be checked: ${(error as Error).message}`]])
    }
  }

  #completed(old: OldOutput, result: Result): unknown {
    const { output, added, lost, changes } = result
    const wasInput = old.wasOwnInput && !old.isUpcast
    if (wasInput && changes.every(({ how }) => how === 'retyped')) return output
    if (isRetyped(result)) {
      const retyped = changes.filter(({ how }) => how !== 'changed')
      throw this.#errorFor(old, retyped, 'the schema gives the stored value another type')
    }
    if (added.length === 0) return old.value
    // A transform may have computed the new fields from values that it has changed twice, or has not found.
    const hasLongerList = added.some(({ name }) => name.endsWith('[]'))
    if (changes.length > 0 || hasLongerList || (lost.length > 0 && !old.wasOwnInput))
      throw this.#errorFor(
        old,
        added,
        'the event lacks this field, and the schema changes its data',
      )
    return setFields(copyOf(old.value), added)
  }

  #assertOnlyStricter(old: OldOutput, issues: readonly Issue[]): void {
    const { value, wasOwnInput } = old
    if (issues.length === 0) throw this.#error(old, [[nameOf([]), 'the schema throws for it']])
    const wrong = issues.filter((issue) => isOfShape(issue, value, wasOwnInput))
    if (wrong.length > 0) throw new SchemaError(old.subject, wrong, this.#adviceFor(old))
    const hidden = hiddenChanges(this.#schema, value)
    if (hidden.length === 0) return
    const broken = `${nameOf(pathOf(issues[0]!))} breaks a rule`
    throw this.#errorFor(
      old,
      hidden.map((name) => ({ name })),
      `the event lacks this field or has another type there, and the schema cannot supply it because ${broken}`,
    )
  }

  #errorFor(old: OldOutput, fields: readonly { name: string }[], message: string): SchemaError {
    const names = new Set(fields.map(({ name }) => name))
    return this.#error(
      old,
      Array.from(names, (name) => [name, message]),
    )
  }

  #error(old: OldOutput, problems: readonly [name: string, message: string][]): SchemaError {
    const issues = problems.map(([name, message]) => ({
      message,
      path: name.replaceAll('[]', '.[]').split('.').slice(1),
    }))
    return new SchemaError(old.subject, issues, this.#adviceFor(old))
  }

  #adviceFor(old: OldOutput): string {
    const declaration = this.declarationFor(old.value)
    return `${upcastAdviceFor(old)}. If the data is right, declare what readers get. ${declaration}`
  }

  #warnOfGenerated(old: OldOutput, { output }: Result): void {
    const again = fitOf(this.#run, old.value)
    if ('issues' in again) return
    const fields = resultOf(output, again.output).changes.map(({ name }) => name)
    this.#warn(
      old,
      'gets another default on each read in',
      fields,
      'Set such a field in the upcast',
    )
  }

  #warn(old: OldOutput, problem: string, fields: readonly string[], advice: string): void {
    const names = this.#named.add(this.#type, fields)
    if (names.length === 0) return
    warn(
      'GOETHE_SCHEMA_MISMATCH',
      `${old.subject} ${problem} ${names.join(', ')}. ${upcastAdviceFor(old)}. ${advice}.`,
      // `NamedFields` has left out the repetitions.
      { scope: {} },
    )
  }
}

/** False for a broken rule. An unknown field is one only if no transform can have made it. */
function isOfShape(
  issue: Issue & { code?: string },
  value: unknown,
  wasOwnInput: boolean,
): boolean {
  if (issue.code === 'unrecognized_keys') return !wasOwnInput
  return isMissing(value, pathOf(issue)) || isOfType(issue, value)
}

function upcastAdviceFor({ isUpcast }: OldOutput): string {
  return isUpcast
    ? 'Correct the upcasts: they must return the whole output of the present schema'
    : 'If the schema has changed since the append, add an upcast'
}
