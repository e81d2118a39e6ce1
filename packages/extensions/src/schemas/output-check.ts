/**
 * Checks the stored data of an event whose definition has no `output` schema. An append stores the output of the
 * schema, and the same schema, which is made for inputs, must check that output on a read. So an append requires that
 * the schema gives its own output back, and a read lets no transform change a stored value.
 *
 * The check runs the schema on the stored output, and compares the result with it. A `Fit` is what that yields: the
 * differences, or the schema's issues. With issues, it is also `typed` if the schema gives a result all the same, as
 * valibot does for data that only breaks a rule such as a length.
 */
import { ArgumentError } from '@goethe/core'
import { warn } from '@goethe/core/internal/warnings'
import type { StandardSchemaV1 } from '@standard-schema/spec'
import { setFields } from './data-fields.js'
import { type ShapeTest, shapeTestOf } from './declared-shape.js'
import { type Form, declarationOf } from './output-declaration.js'
import {
  type Difference,
  type Fit,
  type Result,
  changesOfGiven,
  copyOf,
  differencesOf,
  fitOf,
  readAmong,
} from './output-fit.js'
import { isStorable } from './output-json.js'
import { SchemaError } from './schema-error.js'
import { type Issue, type Run, fieldOf, nameOf, runOf } from './verdict.js'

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
  readonly #shapeIssuesOf: ShapeTest
  readonly #declarationFor: (value: unknown) => string

  constructor(type: string, schema: StandardSchemaV1, form: Form) {
    this.#type = type
    this.#run = runOf(schema)
    this.#shapeIssuesOf = shapeTestOf(schema)
    this.#declarationFor = (value) => declarationOf(type, schema, form, value)
  }

  /** Throws ArgumentError unless the schema gives a new output back. */
  assertKept(value: unknown, input: unknown): void {
    const fit = fitOf(this.#run, value)
    // Only what the input had must stay. A time stamp that each run makes anew may differ.
    if ('output' in fit && changesOfGiven(input, fit).length === 0) return
    throw new ArgumentError(
      `The schema of '${this.#type}' ${'output' in fit ? 'changes' : 'refuses'} its own output, so it cannot check ` +
        `the stored event. Declare what readers get. ${this.#declarationFor(value)}`,
    )
  }

  /** Returns the data for readers, or throws SchemaError. */
  checked(old: OldOutput, mayWarn: boolean): unknown {
    const fit = this.#fitOf(old)
    if ('output' in fit) return this.#ofResult(old, fit, mayWarn)
    if (fit.issues.length === 0) throw this.#error(old, [{ message: 'the schema throws for it' }])
    const shapeIssues = fit.typed ? [] : this.#shapeIssuesOf(old.value)
    if (shapeIssues.length > 0) {
      const named = new Set(fit.issues.map(nameOf))
      throw this.#error(old, [
        ...fit.issues,
        ...shapeIssues.filter((one) => !named.has(nameOf(one))),
      ])
    }
    const data = fit.typed ? this.#ofResult(old, fit.typed, mayWarn) : old.value
    // Any other output may always have broken the rule.
    if (mayWarn && old.wasOwnInput) this.#warn(old, 'does not match its schema in', fit.issues)
    return data
  }

  /** Returns what an `output` has made of the data, unless that lacks a field which this schema knows. */
  described(old: OldOutput, run: Run, output: unknown, mayWarn: boolean): unknown {
    // The check needs a copy, and an upcast may return what has none, such as an instance of a class.
    if (old.isUpcast && !isStorable(old.value)) return output
    const differences = differencesOf(old.value, output)
    const dropped = droppedAfterReading(run, old.value, differences)
    if (dropped.length > 0) return this.#ofOtherMember(old, differences, dropped, mayWarn)
    if (mayWarn && !old.isUpcast) this.#warnOfLosses(old, differences)
    return output
  }

  #ofResult(old: OldOutput, { output, differences }: Result, mayWarn: boolean): unknown {
    if (differences.length === 0) return old.value
    const data = this.#completed(old, output, differences)
    if (data === old.value) return data
    const dropped = droppedAfterReading(this.#run, old.value, differences)
    if (dropped.length > 0) return this.#ofOtherMember(old, differences, dropped, mayWarn)
    if (!mayWarn) return data
    if (data === output) this.#warnOfLosses(old, differences)
    const again = this.#fitOf(old)
    const unstable = 'output' in again ? differencesOf(output, again.output) : []
    this.#warn(old, 'gets another default on each read in', unstable)
    return data
  }

  /** After a stricter rule, a later member of a union may match. Its defaults and types are not those of this event. */
  #ofOtherMember(
    old: OldOutput,
    differences: readonly Difference[],
    dropped: readonly Difference[],
    mayWarn: boolean,
  ): unknown {
    if (differences.some(({ how }) => how !== 'lost')) throw this.#errorOf(old, differences)
    if (mayWarn) this.#warn(old, 'does not match its schema in', dropped)
    return old.value
  }

  #fitOf(old: OldOutput): Fit {
    try {
      return fitOf(this.#run, old.value)
    } catch (error) {
      // An upcast has returned what the log could not store, such as an instance of a class.
      throw this.#error(old, [{ message: `it cannot be checked: ${(error as Error).message}` }])
    }
  }

  /**
   * Returns the data for readers: usually the stored value with the fields that the schema adds. Throws SchemaError if
   * the differences may come from a second transform or a renamed field.
   */
  #completed(old: OldOutput, output: unknown, differences: readonly Difference[]): unknown {
    const has = (one: Difference['how']): boolean => differences.some(({ how }) => how === one)
    // No transform has changed this data yet, so the schema may convert it.
    if (old.wasOwnInput && !old.isUpcast && !has('changed') && !has('emptied')) return output
    // A new field may come from a value that was transformed twice, and a lost one may have been renamed.
    const mayBeRenamed = has('lost') && !old.wasOwnInput && (has('added') || !old.isUpcast)
    const isDoubtful = (has('added') && has('changed')) || mayBeRenamed
    if (isDoubtful || has('retyped') || has('emptied')) throw this.#errorOf(old, differences)
    const places = differences.filter(({ how }) => how === 'added')
    return places.length === 0 ? old.value : setFields(copyOf(old.value), [{ name: '', places }])
  }

  #errorOf(old: OldOutput, differences: readonly Difference[]): SchemaError {
    const issues = differences.map(({ how, path }) => ({ message: problems[how], path }))
    return this.#error(old, issues)
  }

  #error(old: OldOutput, issues: readonly Issue[]): SchemaError {
    const advice = `${adviceFor(old)}. If the data is right, declare what readers get. ${this.#declarationFor(old.value)}`
    return new SchemaError(old.subject, issues, advice)
  }

  #warnOfLosses(old: OldOutput, differences: readonly Difference[]): void {
    const advice =
      'If the field has been renamed, or to remove it without this warning, add an upcast'
    const lost = differences.filter(({ how }) => how === 'lost')
    for (const one of lost) this.#warn(old, 'is read without its stored field', [one], advice)
  }

  #warn(
    old: OldOutput,
    problem: string,
    [first]: readonly Pick<Issue, 'path'>[],
    advice = `${adviceFor(old)}. If readers may get such data, declare an 'output' that accepts it`,
  ): void {
    if (first === undefined) return
    warn('GOETHE_SCHEMA_MISMATCH', `${old.subject} ${problem} ${nameOf(first)}. ${advice}.`, {
      scope: this,
      subject: `${problem} ${fieldOf(first)}`,
    })
  }
}

/** The fields that a schema reads, but leaves out. */
function droppedAfterReading(
  run: Run,
  value: unknown,
  differences: readonly Difference[],
): Difference[] {
  return readAmong(
    run,
    value,
    differences.filter(({ how }) => how === 'lost'),
  )
}

function adviceFor({ isUpcast }: OldOutput): string {
  return isUpcast
    ? 'Correct the upcasts: they must return the whole output of the present schema'
    : 'If the schema has changed since the append, add an upcast'
}
