/**
 * The rule for an event without an `output`: its schema checks its stored outputs too. So an append requires that the
 * schema gives its own output back, and a read lets no transform change a stored value.
 */
import { ArgumentError } from '@goethe/core'
import { warn } from '@goethe/core/internal'
import type { StandardSchemaV1 } from '@standard-schema/spec'
import { setFields } from './data-fields.js'
import { type ShapeTest, shapeTestOf } from './declared-shape.js'
import { type Form, declarationOf } from './output-declaration.js'
import { type Difference, type Fit, copyOf, differencesOf, fitOf } from './output-fit.js'
import { SchemaError } from './schema-error.js'
import { type Issue, type Run, nameOf, runOf } from './verdict.js'

/** A stored output, or what upcasts have made of one. */
export interface OldOutput {
  readonly value: unknown
  /** Names the event, as the beginning of a sentence. */
  readonly subject: string
  readonly isUpcast: boolean
  /** The schema of the append returned this output for the stored JSON too. */
  readonly wasOwnInput: boolean
}

const problems = {
  added: 'the event lacks this field',
  lost: 'the schema drops this field',
  changed: 'the schema changes the stored value',
  retyped: 'the schema gives the stored value another type',
  emptied: 'the schema replaces the stored value with an empty one',
}

export class OutputCheck {
  readonly #type: string
  readonly #run: Run
  readonly #inputMisfits: ShapeTest
  readonly #outputMisfits: ShapeTest
  readonly #declarationFor: (value: unknown) => string

  constructor(type: string, schema: StandardSchemaV1, form: Form) {
    this.#type = type
    this.#run = runOf(schema)
    this.#inputMisfits = shapeTestOf(schema, 'input')
    this.#outputMisfits = shapeTestOf(schema, 'output')
    this.#declarationFor = (value) => declarationOf(type, schema, form, value)
  }

  /** Throws ArgumentError unless the schema gives a new output back. That may break a rule, as a default can. */
  assertKept(value: unknown): void {
    const fit = fitOf(this.#run, value)
    const isKept =
      'output' in fit
        ? fit.differences.length === 0
        : fit.issues.length > 0 &&
          this.#inputMisfits(value).length + this.#outputMisfits(value).length === 0
    if (isKept) return
    throw new ArgumentError(
      `The schema of '${this.#type}' ${'output' in fit ? 'changes' : 'refuses'} its own output, so it cannot check ` +
        `the stored event. Declare what readers get. ${this.#declarationFor(value)}`,
    )
  }

  /** Returns the data for readers, or throws SchemaError. */
  checked(old: OldOutput, mayWarn: boolean): unknown {
    const fit = this.#fitOf(old)
    if ('issues' in fit) {
      const misfits = this.#outputMisfits(old.value)
      if (fit.issues.length === 0) throw this.#error(old, [{ message: 'the schema throws for it' }])
      if (misfits.length > 0) {
        const named = new Set(fit.issues.map(nameOf))
        throw this.#error(old, [...fit.issues, ...misfits.filter((one) => !named.has(nameOf(one)))])
      }
      // Any other output may always have broken the rule.
      if (mayWarn && old.wasOwnInput) this.#warn(old, 'does not match its schema in', fit.issues)
      return old.value
    }
    if (fit.differences.length === 0) return old.value
    const data = this.#completed(old, fit.output, fit.differences)
    if (mayWarn && data !== old.value) {
      const again = this.#fitOf(old)
      const unstable = 'output' in again ? differencesOf(fit.output, again.output) : []
      this.#warn(old, 'gets another default on each read in', unstable)
    }
    return data
  }

  #fitOf(old: OldOutput): Fit {
    try {
      return fitOf(this.#run, old.value)
    } catch (error) {
      // An upcast has returned what the log could not store, such as an instance of a class.
      throw this.#error(old, [{ message: `it cannot be checked: ${(error as Error).message}` }])
    }
  }

  #completed(old: OldOutput, output: unknown, differences: readonly Difference[]): unknown {
    const has = (one: Difference['how']): boolean => differences.some(({ how }) => how === one)
    // No transform has changed this data yet, so the schema may convert it.
    if (old.wasOwnInput && !old.isUpcast && !has('changed') && !has('emptied')) return output
    // A new field may come from a value that was transformed twice, and a lost one may have been renamed.
    const isDoubtful = (has('added') && has('changed')) || (has('lost') && !old.wasOwnInput)
    if (isDoubtful || has('retyped') || has('emptied')) {
      const issues = differences.map(({ how, path }) => ({ message: problems[how], path }))
      throw this.#error(old, issues)
    }
    const places = differences.filter(({ how }) => how === 'added')
    return places.length === 0 ? old.value : setFields(copyOf(old.value), [{ name: '', places }])
  }

  #error(old: OldOutput, issues: readonly Issue[]): SchemaError {
    const advice = `${adviceFor(old)}. If the data is right, declare what readers get. ${this.#declarationFor(old.value)}`
    return new SchemaError(old.subject, issues, advice)
  }

  #warn(old: OldOutput, problem: string, [first]: readonly Pick<Issue, 'path'>[]): void {
    if (first === undefined) return
    const text = `${problem} ${nameOf(first)}`
    warn(
      'GOETHE_SCHEMA_MISMATCH',
      `${old.subject} ${text}. ${adviceFor(old)}. If readers may get such data, declare an 'output' that accepts it.`,
      { scope: this, subject: text.replaceAll(/\.\d+/g, '') },
    )
  }
}

function adviceFor({ isUpcast }: OldOutput): string {
  return isUpcast
    ? 'Correct the upcasts: they must return the whole output of the present schema'
    : 'If the schema has changed since the append, add an upcast'
}
