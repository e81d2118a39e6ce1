/**
 * Fits an old output to the present schema, or throws SchemaError. No transform changes a value a second time. A field
 * that readers would miss is an error, because a balance of NaN passes each check. A stricter rule causes only a warning.
 */
import { warn } from '@goethe/core/internal'
import { type Field, setFields, valueAt } from './data-fields.js'
import { NamedFields } from './named-fields.js'
import { Comparison, type OldOutput, copyOf } from './old-output.js'
import { changesOf, fieldOf, formOf, isEqual, nameOf } from './output-changes.js'
import type { Finding, Trial } from './output-trial.js'
import { SchemaError } from './schema-error.js'
import {
  type Issue,
  type Path,
  type Run,
  isBroken,
  isMissing,
  isOfType,
  issuesOf,
  pathOf,
} from './verdict.js'

/** A transform may be slow, as a password's hash is. So the check remembers this many forms that need nothing. */
const formsMax = 100

const withOutput = "declare the event with a schema as 'output'"

const problems = {
  missing: (advice: string) =>
    `this required field has no value. ${advice}. If the schema takes the field only as input, ${withOutput}`,
  mistyped: (advice: string) =>
    `the stored value has another type, or fits no member of its union. ${advice}, or ${withOutput}`,
  unknown: (advice: string) =>
    'the event lacks this field, and the schema refuses or changes other values, so its default is unknown. ' +
    `${advice}, or ${withOutput}`,
}

export class OutputCheck {
  readonly #type: string
  readonly #run: Run
  readonly #named = new NamedFields()
  /** Each form holds only for the values by which its unions have chosen their members. */
  readonly #forms: { readonly form: string; readonly rereads: Trial['rereads'] }[] = []

  constructor(type: string, run: Run) {
    this.#type = type
    this.#run = run
  }

  checked(old: OldOutput): unknown {
    const { value, isUpcast, wasOwnInput, note } = old
    if (wasOwnInput) return this.#compared(new Comparison(old, this.#run))
    const form = `${isUpcast} ${note} ${formOf(value)}`
    const isKnown = this.#forms.some(
      (known) =>
        known.form === form && known.rereads.every((one) => valueAt(value, one.path) === one.value),
    )
    if (isKnown) return value
    const comparison = new Comparison(old, this.#run)
    const result = this.#compared(comparison)
    if (result === value && comparison.isPossible) this.#remember(form, comparison.trial)
    return result
  }

  /** Throws if the result of an upcast lacks a required field, and gives no warning. */
  assertComplete(old: OldOutput): void {
    const comparison = new Comparison(old, this.#run)
    if (comparison.isPossible) refuseIncomplete(comparison, issuesOf(comparison.verdict()))
  }

  #remember(form: string, { rereads }: Trial): void {
    // Another list of the same form may have other members of a union in other places.
    if (rereads.some(({ path }) => path.some((key) => /^\d+$/.test(key)))) return
    this.#forms.unshift({ form, rereads })
    this.#forms.splice(formsMax)
  }

  #compared(comparison: Comparison): unknown {
    const { value, isUpcast, wasOwnInput } = comparison.old
    if (isUpcast) return comparison.isPossible ? this.#ofUpcast(comparison) : value
    return wasOwnInput ? this.#ofInput(comparison) : this.#ofTransform(comparison)
  }

  /** The output was an input too. So the present schema decides, except that it changes no value within its type. */
  #ofInput(comparison: Comparison): unknown {
    const { old, note } = comparison
    const verdict = comparison.verdict()
    const isOtherMember = (): boolean => note?.triesMoreMembers(comparison.trial) === true
    if ('issues' in verdict) {
      const issues = issuesOf(verdict)
      refuseIncomplete(comparison, issues)
      refuse(old, 'mistyped', issues.filter((issue) => isOfType(issue, old.value)).map(fieldOf))
      if (note && !isOtherMember())
        refuse(old, 'unknown', note.newFields(comparison.trial, ['absent']))
      this.#warn(old, 'does not match its schema in', issues.map(fieldOf))
      return old.value
    }
    if (isEqual(old.value, verdict.output)) return old.value
    // A field that a transform computes may come out otherwise today, although the schema is the same.
    if (note === undefined || note.hadComputedFields)
      return this.#completed(comparison, verdict.output)
    const { added, lost, changed, retyped } = comparison.differences(verdict.output)
    if (lost.length > 0 && isOtherMember()) {
      this.#warn(old, 'does not match its schema in', lost)
      return old.value
    }
    if (changed.length === 0) {
      if (added.length > 0) this.#warnOfUnstable(comparison, verdict.output)
      return verdict.output
    }
    refuse(old, 'unknown', namesOf(added))
    refuse(old, 'mistyped', retyped)
    return old.value
  }

  /** A transform has made the output, so the schema may refuse or change it. Only what is new since the append counts. */
  #ofTransform(comparison: Comparison): unknown {
    const { old, note } = comparison
    const fresh = (...findings: Finding[]): string[] =>
      note?.newFields(comparison.trial, findings) ?? []
    const [newFields, newTypes] = [fresh('absent', 'added', 'missing'), fresh('mistyped')]
    if (note && newFields.length + newTypes.length === 0) return old.value
    const verdict = comparison.verdict()
    const isNewType = (name: string): boolean => newTypes.includes(name)
    if ('issues' in verdict) {
      refuse(old, 'missing', fresh('missing'))
      refuse(old, 'unknown', newFields)
      refuse(old, 'mistyped', issuesOf(verdict).map(fieldOf).filter(isNewType))
      return old.value
    }
    const { added, lost, changed, retyped } = comparison.differences(verdict.output)
    refuse(old, 'mistyped', retyped.filter(isNewType))
    const defaults = added.filter(
      (field) => note?.isNew('added', field.name) ?? !comparison.isSet(field),
    )
    if (lost.length + changed.length + retyped.length === 0)
      return this.#filled(comparison, verdict.output, defaults)
    if (note === undefined) this.#warn(old, 'lacks', namesOf(defaults))
    // With lost fields, the result may come from another member of a union, or from a transform that renames them.
    else refuse(old, 'unknown', lost.length > 0 ? newFields : namesOf(defaults))
    return old.value
  }

  /** An upcast must return the whole output. The note is of another version, so it cannot tell which fields are new. */
  #ofUpcast(comparison: Comparison): unknown {
    const { old, note } = comparison
    const verdict = comparison.verdict()
    if ('issues' in verdict) {
      const issues = issuesOf(verdict)
      refuseIncomplete(comparison, issues)
      if (old.wasOwnInput) this.#warn(old, 'does not match its schema in', issues.map(fieldOf))
      else if (note) this.#warn(old, 'may lack a default in', comparison.unsetFields())
      return old.value
    }
    return isEqual(old.value, verdict.output)
      ? old.value
      : this.#completed(comparison, verdict.output)
  }

  /** Keeps all that the output has, and adds the defaults that it lacks. */
  #completed(comparison: Comparison, output: unknown): unknown {
    const { old } = comparison
    const { added, lost, changed, retyped } = comparison.differences(output)
    this.#warn(old, 'has another type than its schema in', retyped)
    if (added.length === 0) return old.value
    if (lost.length === 0 || old.wasOwnInput) {
      if (changed.length + retyped.length === 0) return this.#filled(comparison, output, added)
      const unset = comparison.unsetFields()
      refuse(
        old,
        'unknown',
        namesOf(added).filter((name) => unset.includes(name)),
      )
    }
    this.#warn(old, 'lacks', namesOf(added))
    return old.value
  }

  #filled(comparison: Comparison, output: unknown, defaults: readonly Field[]): unknown {
    const { value } = comparison.old
    if (defaults.length === 0) return value
    this.#warnOfUnstable(comparison, output)
    return setFields(copyOf(value), defaults)
  }

  #warnOfUnstable(comparison: Comparison, output: unknown): void {
    const again = comparison.verdict()
    const unstable = 'output' in again ? changesOf(output, again.output) : []
    const names = unstable.map(({ path }) => nameOf(path))
    this.#warn(comparison.old, 'gets another default on each read in', names)
  }

  #warn(old: OldOutput, problem: string, fields: readonly string[]): void {
    if (fields.length === 0) return
    const names = this.#named.add(this.#type, [...new Set(fields)])
    if (names.length === 0) return
    warn(
      'GOETHE_SCHEMA_MISMATCH',
      `${old.subject} ${problem} ${names.join(', ')}. ${adviceFor(old)}. To replace this warning with an exact check that ` +
        `throws SchemaError, ${withOutput}.`,
      // `NamedFields` has left out the repetitions.
      { scope: {} },
    )
  }
}

/** If the output has always lacked a field that its schema requires, only a broken value is sure to be wrong. */
function refuseIncomplete({ old, note }: Comparison, issues: readonly Issue[]): void {
  const hadAllFields = old.wasOwnInput || note?.hadAllFields === true
  // The schema of the append may have made a field `undefined`, and an upcast has only passed that on.
  const wasBroken = (path: Path): boolean => old.stored !== old.value && isBroken(old.stored, path)
  const wrong = issues
    .map(pathOf)
    .filter((path) =>
      hadAllFields ? isMissing(old.value, path) : isBroken(old.value, path) && !wasBroken(path),
    )
  refuse(old, 'missing', wrong.map(nameOf))
}

/** Throws SchemaError if there are fields. */
function refuse(old: OldOutput, problem: keyof typeof problems, fields: readonly string[]): void {
  if (fields.length === 0) return
  const issues = [...new Set(fields)].map((name, at) => ({
    message: at === 0 ? problems[problem](adviceFor(old)) : 'the same applies',
    path: name.replaceAll('[]', '.[]').split('.').slice(1),
  }))
  throw new SchemaError(old.subject, issues)
}

function namesOf(fields: readonly Field[]): string[] {
  return fields.map(({ name }) => name)
}

function adviceFor({ isUpcast }: OldOutput): string {
  return isUpcast
    ? 'Correct the upcasts: they must return the whole output of the present schema'
    : 'The schema has changed since the append, so add an upcast'
}
