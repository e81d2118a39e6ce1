/** Checks a stored output with the present schema, for an event that declares no `output`. */
import { warn } from '@goethe/core/internal'
import type { StandardSchemaV1 } from '@standard-schema/spec'
import { absentFields } from './absent-fields.js'
import { setFields } from './data-fields.js'
import { NamedFields } from './named-fields.js'
import { type IsOptional, optionalFieldsOf } from './optional-fields.js'
import { declarationOf } from './output-declaration.js'
import { type Fit, type Result, copyOf, fitOf, isRetyped, textOf } from './output-fit.js'
import { encodeOutput } from './output-json.js'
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
  readonly #vendor: string
  readonly #run: Run
  readonly #isOptional: IsOptional
  readonly #named = new NamedFields()

  constructor(type: string, schema: StandardSchemaV1) {
    this.#type = type
    this.#vendor = schema['~standard'].vendor
    this.#run = runOf(schema)
    this.#isOptional = optionalFieldsOf(schema)
  }

  /** Returns the data for readers, or throws SchemaError. No transform changes a stored value a second time. */
  checked(old: OldOutput, mayWarn: boolean): unknown {
    const fit = this.#fitOf(old)
    if ('output' in fit) return this.#completed(old, fit)
    this.#assertOnlyStricter(old, fit.issues)
    if (mayWarn) this.#warn(old, fit.issues)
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
    const { value, wasOwnInput, isUpcast } = old
    if (issues.length === 0) throw this.#error(old, [[nameOf([]), 'the schema throws for it']])
    const wrong = issues.filter(
      (issue) =>
        !(wasOwnInput || isUpcast) || isMissing(value, pathOf(issue)) || isOfType(issue, value),
    )
    if (wrong.length > 0) throw new SchemaError(old.subject, wrong, this.#adviceFor(old))
    const json = textOf(encodeOutput(value).json)
    const unknown = absentFields(json, this.#run).filter((field) => !this.#isOptional(field, json))
    if (unknown.length === 0) return
    const broken = `${nameOf(pathOf(issues[0]!))} breaks a rule`
    throw this.#errorFor(
      old,
      unknown,
      `the event lacks this field, whose default is unknown because ${broken}`,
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
    const declaration = declarationOf(this.#type, this.#vendor, old.value)
    return `${upcastAdviceFor(old)}. If the data is right, declare what readers get. ${declaration}`
  }

  #warn(old: OldOutput, issues: readonly Issue[]): void {
    const fields = new Set(issues.map((issue) => nameOf(pathOf(issue))))
    const names = this.#named.add(this.#type, [...fields])
    if (names.length === 0) return
    warn(
      'GOETHE_SCHEMA_MISMATCH',
      `${old.subject} does not match its schema in ${names.join(', ')}. ${upcastAdviceFor(old)}. ` +
        "If readers may get such data, declare the event with an 'output' that accepts it.",
      // `NamedFields` has left out the repetitions.
      { scope: {} },
    )
  }
}

function upcastAdviceFor({ isUpcast }: OldOutput): string {
  return isUpcast
    ? 'Correct the upcasts: they must return the whole output of the present schema'
    : 'If the schema has changed since the append, add an upcast'
}
