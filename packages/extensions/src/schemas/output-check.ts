/**
 * Compares an old output with the present schema. A Standard Schema checks only inputs, so this code passes the output
 * as an input. A refusal may therefore come from a transform or from a stricter rule, and causes only a warning. But
 * a field that readers would miss is an error, because a balance of NaN passes each check.
 */
import { warn } from '@goethe/core/internal'
import { type Field, fieldsBeyond, setFields, valueAt } from './data-fields.js'
import { type Path, fitsNoMember, isBroken, isMissing, pathOf } from './missing-fields.js'
import { NamedFields } from './named-fields.js'
import { changesOf, formOf, isSameLeaves, nameOf } from './output-changes.js'
import { decodeOutput, encodeOutput } from './output-json.js'
import {
  type Trial,
  type Verdict,
  asJson,
  trialOf,
  triesMoreMembers,
  unnoted,
  verdictOf,
} from './output-trial.js'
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
  /** What the append has noted of its trial, if anything. */
  readonly note?: string | undefined
}

export class OutputCheck {
  readonly #type: string
  readonly #validate: (data: unknown) => unknown
  readonly #named = new NamedFields()
  /** Each form holds only for the values by which its unions have chosen their members. */
  readonly #forms: { readonly form: string; readonly rereads: Trial['rereads'] }[] = []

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
    if (old.wasOwnInput) return this.#compared(old, this.#completeVerdictOn(old))
    const form = `${isUpcast} ${hadAllFields} ${note} ${formOf(value)}`
    const isKnown = this.#forms.some(
      (known) =>
        known.form === form && known.rereads.every((one) => valueAt(value, one.path) === one.value),
    )
    if (isKnown) return value
    const trial = trialOf(this.#validate, value)
    const verdict = this.#completeVerdictOn(old, trial)
    const news = [...unnoted(note, 'absent', trial.absent), ...unnoted(note, 'added', trial.added)]
    const result = isUpcast || news.length > 0 ? this.#compared(old, verdict, trial) : value
    // Another list of the same form may have other members in other places.
    const hasListOfUnions = trial.rereads.some(({ path }) => path.some((key) => /^\d+$/.test(key)))
    if (result === value && !hasListOfUnions) {
      this.#forms.unshift({ form, rereads: trial.rereads })
      this.#forms.splice(formsMax)
    }
    return result
  }

  #compared(old: OldOutput, verdict: Verdict, earlierTrial?: Trial): unknown {
    const { value, isUpcast, wasOwnInput, note } = old
    if (wasOwnInput && 'output' in verdict && isSameLeaves(value, verdict.output)) return value
    const trial = (): Trial => (earlierTrial ??= trialOf(this.#validate, value))
    // An upcast may say with `undefined` that an optional field has no value.
    const unknown = (): Field[] =>
      unnoted(note, 'absent', trial().absent).filter(
        ({ places }) => !places.every(({ path }) => isBroken(value, path)),
      )
    const isNoted = note !== undefined && !isUpcast

    if ('issues' in verdict) {
      const unions = verdict.issues.filter(fitsNoMember).map((issue) => `${nameOf(pathOf(issue))}.`)
      const isCertain = isNoted && !(wasOwnInput && triesMoreMembers(note, trial()))
      const isInUnion = ({ name }: Field): boolean =>
        wasOwnInput && !isUpcast && unions.some((union) => name.startsWith(union))
      refuseNew(old, isCertain ? unknown() : unknown().filter(isInUnion))
      const refused = verdict.issues.map((issue) => nameOf(pathOf(issue)))
      if (wasOwnInput) this.#warn(old, refused, 'does not match its schema in')
      else if (note !== undefined) this.#warn(old, namesOf(unknown()), 'may lack a default in')
      return value
    }

    const { output } = verdict
    const changes = changesOf(value, output)
    if (wasOwnInput || isUpcast) {
      const retyped = changes.filter((change) => change.isRetyped).map(({ path }) => nameOf(path))
      this.#warn(old, retyped, 'has another type than its schema in')
    }
    const all = fieldsBeyond(output, value)
    const added = unnoted(note, 'added', all)
    // The result may then come from another member of a union, or from a transform that renames fields.
    const isOther = added.length < all.length || fieldsBeyond(value, output).length > 0
    if (isOther && isNoted && !wasOwnInput) refuseNew(old, [...added, ...unknown()])
    if (added.length === 0) return value
    const mayFill = wasOwnInput
      ? !isOther || !triesMoreMembers(note, trial())
      : !isOther && (isNoted || isUpcast)
    if (mayFill && changes.length === 0) return this.#withDefaults(old, output)
    if (mayFill) {
      const asked = namesOf(unknown())
      refuseNew(old, isUpcast ? added.filter(({ name }) => asked.includes(name)) : added)
    }
    this.#warn(old, namesOf(added), 'lacks')
    return value
  }

  /** For an output whose values the schema leaves as they are. Fields that it strips stay. */
  #withDefaults(old: OldOutput, output: unknown): unknown {
    const verdict = this.#verdictOn(old.value)
    // The output of a trial may have proxies.
    const again = 'output' in verdict ? verdict.output : output
    const unstable = changesOf(output, again).map(({ path }) => nameOf(path))
    this.#warn(old, unstable, 'gets another default on each read in')
    return setFields(copyOf(old.value), fieldsBeyond(again, old.value))
  }

  /** Throws if a required field is missing, and gives no warning. */
  assertComplete(old: OldOutput): void {
    this.#completeVerdictOn(old)
  }

  #completeVerdictOn(old: OldOutput, trial?: Trial): Verdict {
    const { value, isUpcast, hadAllFields } = old
    const verdict = this.#verdictOn(value, trial)
    const missing = ('issues' in verdict ? verdict.issues : [])
      .map(pathOf)
      .filter((path) => (hadAllFields ? isMissing(value, path) : isUpcast && isBroken(value, path)))
    refuse(
      old,
      missing,
      `this required field has no value. ${adviceFor(isUpcast)}. If the schema takes the field only as input, ` +
        "declare the event with a schema as 'output'",
    )
    return verdict
  }

  /**
   * A field may take a Date as text or as it is. So it counts as refused only if it takes neither. The JSON comes
   * first, as in an append, because a union may choose another member for a Date.
   */
  #verdictOn(value: unknown, trial?: Trial): Verdict {
    const ofJson = trial ? trial.verdict : verdictOf(this.#validate, () => asJson(value))
    const isTaken = ofJson !== undefined && 'output' in ofJson
    if (isTaken && !changesOf(value, ofJson.output).some((one) => one.isRetyped)) return ofJson
    const asItIs = verdictOf(this.#validate, () => copyOf(value))
    if (isTaken) {
      const isWhole = asItIs && 'output' in asItIs && isSameLeaves(asItIs.output, value)
      return isWhole ? asItIs : ofJson
    }
    if (ofJson === undefined || asItIs === undefined) return asItIs ?? ofJson ?? { issues: [] }
    if ('output' in asItIs) return asItIs
    const names = new Set(ofJson.issues.map((issue) => nameOf(pathOf(issue))))
    return { issues: asItIs.issues.filter((issue) => names.has(nameOf(pathOf(issue)))) }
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

function refuseNew(old: OldOutput, fields: readonly Field[]): void {
  refuse(
    old,
    fields.map(({ places }) => places[0]!.path),
    'the event lacks this field, and the schema refuses or changes other values, so its default is unknown. ' +
      `${adviceFor(old.isUpcast)}, or declare the event with a schema as 'output'`,
  )
}

/** Throws SchemaError if there are paths. */
function refuse({ subject }: OldOutput, paths: readonly Path[], message: string): void {
  if (paths.length === 0) return
  throw new SchemaError(
    subject,
    paths.map((path, at) => ({ message: at === 0 ? message : 'it has no value either', path })),
  )
}

function namesOf(fields: readonly Field[]): string[] {
  return fields.map(({ name }) => name)
}

/** A transform may change its argument. Throws for what the log could not store, such as a circle. */
function copyOf(value: unknown): unknown {
  const { json, kinds } = encodeOutput(value)
  return decodeOutput(json, kinds)
}

function adviceFor(isUpcast: boolean): string {
  return isUpcast
    ? 'Correct the upcasts: they must return the whole output of the present schema'
    : 'The schema has changed since the append, so add an upcast'
}
