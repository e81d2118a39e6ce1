/**
 * Compares an old output with the present schema. A Standard Schema checks only inputs, so this code passes the output
 * as an input. A refusal may therefore come from a transform or from a stricter rule, and causes only a warning. But
 * a field that readers would miss is an error, because a balance of NaN passes each check.
 */
import { warn } from '@goethe/core/internal'
import { fieldsBeyond } from './data-fields.js'
import { isBroken, isMissing } from './missing-fields.js'
import { NamedFields } from './named-fields.js'
import { changesOf, formOf, isSameLeaves, nameOf } from './output-changes.js'
import { encodeOutput } from './output-json.js'
import { TrialNote } from './output-mark.js'
import { OutputTrial, type Verdict, copyOf, verdictOf, withValues } from './output-trial.js'
import { SchemaError } from './schema-error.js'

/** A transform may be slow, as a password's hash is. So the check remembers this many forms that need nothing. */
const formsMax = 100

/** A stored output, or what upcasts have made of one. */
export interface OldOutput {
  readonly value: unknown
  /** Names the event, as the beginning of a sentence. */
  readonly subject: string
  readonly isUpcast: boolean
  /** The schema of the append returned this output for the stored JSON too. */
  readonly wasOwnInput: boolean
  /** The output had every field that the schema of the append required as input. */
  readonly hadAllFields: boolean
  /** The text of a `TrialNote`, if the event has one. */
  readonly note?: unknown
}

export class OutputCheck {
  readonly #type: string
  readonly #validate: (data: unknown) => unknown
  readonly #named = new NamedFields()
  readonly #forms = new Set<string>()

  /** `validate` runs the present schema, and throws SchemaError if the data does not match. */
  constructor(type: string, validate: (data: unknown) => unknown) {
    this.#type = type
    this.#validate = validate
  }

  /**
   * Returns the output with new defaults. Throws SchemaError if a required field is missing, or a new one whose value it
   * cannot tell. Warns once for each other field that does not fit.
   */
  checked(old: OldOutput): unknown {
    const { value, isUpcast, hadAllFields, note } = old
    if (old.wasOwnInput) return this.#compared(old, undefined)
    const form = `${isUpcast} ${hadAllFields} ${String(note)} ${formOf(value)}`
    if (this.#forms.has(form)) return value
    const trial = new OutputTrial(value, this.#validate)
    const result = this.#compared(old, trial)
    if (result !== value || trial.branches) return result
    if (this.#forms.size === formsMax) this.#forms.clear()
    this.#forms.add(form)
    return value
  }

  #compared(old: OldOutput, trial: OutputTrial | undefined): unknown {
    const { value, isUpcast, wasOwnInput } = old
    const verdict = this.#completeVerdictOn(old, trial?.verdict)
    if ('refused' in verdict) {
      const result = this.#withDefaults(old, trial)
      if (wasOwnInput) this.#warn(old, verdict.refused.map(nameOf), 'does not match its schema in')
      return result
    }
    const { output } = verdict
    if (isSameLeaves(value, output)) return value
    const changes = changesOf(value, output)
    if (wasOwnInput || isUpcast) {
      const retyped = changes.filter((change) => change.isRetyped).map(({ path }) => nameOf(path))
      this.#warn(old, retyped, 'has another type than its schema in')
    }
    const added = fieldsBeyond(output, value)
    if (added.length === 0) return value
    if (!wasOwnInput || changes.length > 0) return this.#withDefaults(old, trial)
    const again = this.#verdictOn(value)
    const unstable = 'output' in again ? changesOf(output, again.output) : []
    const names = unstable.map(({ path }) => nameOf(path))
    this.#warn(old, names, 'gets another default on each read in')
    return output
  }

  /** For an output that the schema refuses or would change, so that readers must get only its new defaults. */
  #withDefaults(old: OldOutput, trial = new OutputTrial(old.value, this.#validate)): unknown {
    const { value, subject, isUpcast, wasOwnInput } = old
    // Only a note tells which fields are new. It does not describe the result of an upcast.
    const note = isUpcast ? undefined : wasOwnInput ? TrialNote.empty : TrialNote.of(old.note)
    const added = trial.added()?.filter(({ name }) => !note?.wasAdded(name))
    const defaults = added === undefined ? [] : trial.defaultsAmong(added)
    const unknown =
      added?.filter((field) => !defaults.includes(field)) ??
      trial.absent.filter(({ name }) => note !== undefined && !note.wasAbsent(name))
    if (note !== undefined && unknown.length > 0) {
      const message =
        'the event lacks this field, and the schema refuses or changes other values, so its default is unknown. ' +
        `${adviceFor(false)}, or declare the event with a schema as 'output'`
      throw new SchemaError(
        subject,
        unknown.map(({ places }, at) => ({
          message: at === 0 ? message : 'it lacks this one too',
          path: places[0]!.path,
        })),
      )
    }
    const names = unknown.map(({ name }) => name)
    this.#warn(old, names, 'lacks')
    const places = defaults.flatMap((field) => field.places)
    return places.length === 0 ? value : withValues(value, places)
  }

  /** Throws if a required field is missing, and gives no warning. */
  assertComplete(old: OldOutput): void {
    this.#completeVerdictOn(old)
  }

  #completeVerdictOn(
    { value, subject, isUpcast, hadAllFields }: OldOutput,
    asItIs?: Verdict,
  ): Verdict {
    const verdict = this.#verdictOn(value, asItIs)
    const missing = ('refused' in verdict ? verdict.refused : []).filter((path) =>
      hadAllFields ? isMissing(value, path) : isUpcast && isBroken(value, path),
    )
    if (missing.length === 0) return verdict
    const message =
      `this required field has no value. ${adviceFor(isUpcast)}. If the schema takes the field only as input, ` +
      "declare the event with a schema as 'output'"
    throw new SchemaError(
      subject,
      missing.map((path, at) => ({ message: at === 0 ? message : 'it has no value either', path })),
    )
  }

  /** A field may take a Date as text or as it is. So it counts as refused only if it takes neither. */
  #verdictOn(value: unknown, asItIs = verdictOf(this.#validate, () => copyOf(value))): Verdict {
    if (asItIs !== undefined && 'output' in asItIs) return asItIs
    const asJson = verdictOf(this.#validate, () => encodeOutput(value).json)
    if (asItIs === undefined || asJson === undefined || 'output' in asJson) {
      return asJson ?? asItIs ?? { refused: [] }
    }
    const names = new Set(asJson.refused.map(nameOf))
    return { refused: asItIs.refused.filter((path) => names.has(nameOf(path))) }
  }

  #warn({ subject, isUpcast }: OldOutput, fields: readonly string[], problem: string): void {
    if (fields.length === 0) return
    const names = this.#named.add(this.#type, [...new Set(fields)])
    if (names.length === 0) return
    warn(
      'GOETHE_SCHEMA_MISMATCH',
      `${subject} ${problem} ${names.join(', ')}. ${adviceFor(isUpcast)}. To replace this warning with an exact check that ` +
        "throws SchemaError, declare the event with a schema as 'output'.",
      // `NamedFields` has left out the repetitions.
      { scope: {} },
    )
  }
}

function adviceFor(isUpcast: boolean): string {
  return isUpcast
    ? 'Correct the upcasts: they must return the whole output of the present schema'
    : 'The schema has changed since the append, so add an upcast'
}
