/**
 * Compares an old output with the present schema. A Standard Schema checks only inputs, so this code passes the output
 * as an input. A refusal may therefore come from a transform or from a stricter rule, and causes only a warning. But
 * a required field without a value is an error, because a balance of NaN passes each check.
 */
import { warn } from '@goethe/core/internal'
import { fieldsBeyond } from './data-fields.js'
import { type Path, isBroken, isMissing, pathOf } from './missing-fields.js'
import { NamedFields } from './named-fields.js'
import { decodeOutput, encodeOutput } from './output-json.js'
import { isObject, isSameOutput } from './same-output.js'
import { SchemaError } from './schema-error.js'

/** A transform may be slow, as a password's hash is. So it runs once for each form of its output, and for this many forms. */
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
}

type Verdict = { readonly output: unknown } | { readonly refused: readonly Path[] }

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
   * Returns the output, with new defaults if the schema changes nothing else. Throws SchemaError if a required field
   * is missing, and warns once for each other field that does not fit.
   */
  checked(old: OldOutput): unknown {
    const { value, isUpcast, wasOwnInput } = old
    const form = wasOwnInput ? undefined : `${isUpcast} ${old.hadAllFields} ${formOf(value)}`
    if (form !== undefined && (this.#forms.has(form) || this.#forms.size >= formsMax)) return value
    const verdict = this.#completeVerdictOn(old)
    if (form !== undefined) this.#forms.add(form)
    if ('refused' in verdict) {
      if (wasOwnInput) this.#warn(old, verdict.refused.map(nameOf), 'does not match its schema in')
      return value
    }
    const { output } = verdict
    if (isSameLeaves(value, output)) return value
    const changes = changesOf(value, output)
    if (wasOwnInput || isUpcast) {
      const retyped = changes.filter((change) => change.isRetyped).map(({ path }) => nameOf(path))
      this.#warn(old, retyped, 'has another type than its schema in')
    }
    const added = fieldsBeyond(output, value).map(({ name }) => name)
    if (added.length === 0) return value
    if (!wasOwnInput || changes.length > 0) {
      this.#warn(old, added, 'lacks')
      return value
    }
    const again = this.#verdictOn(value)
    const unstable = 'output' in again ? changesOf(output, again.output) : []
    const names = unstable.map(({ path }) => nameOf(path))
    this.#warn(old, names, 'gets another default on each read in')
    return output
  }

  /** Throws where `checked` would, and gives no warning. */
  assertComplete(old: OldOutput): void {
    this.#completeVerdictOn(old)
  }

  #completeVerdictOn({ value, subject, isUpcast, hadAllFields }: OldOutput): Verdict {
    const verdict = this.#verdictOn(value)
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
  #verdictOn(value: unknown): Verdict {
    const asItIs = this.#run(() => copyOf(value))
    if (asItIs !== undefined && 'output' in asItIs) return asItIs
    const asJson = this.#run(() => encodeOutput(value).json)
    if (asItIs === undefined || asJson === undefined || 'output' in asJson) {
      return asJson ?? asItIs ?? { refused: [] }
    }
    const names = new Set(asJson.refused.map(nameOf))
    return { refused: asItIs.refused.filter((path) => names.has(nameOf(path))) }
  }

  /** Returns undefined if the input cannot be made, or if a transform throws. */
  #run(input: () => unknown): Verdict | undefined {
    try {
      return { output: this.#validate(input()) }
    } catch (error) {
      return error instanceof SchemaError ? { refused: error.issues.map(pathOf) } : undefined
    }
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

/** A transform may change its argument. Throws for what the log could not store, such as a circle. */
function copyOf(value: unknown): unknown {
  const { json, kinds } = encodeOutput(value)
  return decodeOutput(json, kinds)
}

/** The usual case, which needs no names of fields. */
function isSameLeaves(value: unknown, output: unknown): boolean {
  if (!isPlain(value) || !isPlain(output)) return !isChanged(value, output)
  if (Array.isArray(value) !== Array.isArray(output)) return false
  return Object.keys(output).every((key) => isSameLeaves(value[key], output[key]))
}

/** The places where both have a value, and these differ. */
function changesOf(
  value: unknown,
  output: unknown,
  path: Path = [],
): { path: Path; isRetyped: boolean }[] {
  if (value === undefined || output === undefined) return []
  const isRetyped = kindOf(value) !== kindOf(output)
  if (isRetyped || !isPlain(value) || !isPlain(output)) {
    return isChanged(value, output) ? [{ path, isRetyped }] : []
  }
  return Object.keys(value).flatMap((key) =>
    changesOf(value[key], output[key], [...path, Array.isArray(value) ? Number(key) : key]),
  )
}

function isChanged(value: unknown, output: unknown): boolean {
  return value !== output && (kindOf(value) !== kindOf(output) || !isSameOutput(value, output))
}

/** The names and kinds of all fields. Members of a list count once for each form. */
function formOf(value: unknown, depth = 0): string {
  // An upcast may return a circle.
  if (!isPlain(value) || depth > 8) return kindOf(value)
  const members = Object.entries(value).map(
    ([key, member]) => `${Array.isArray(value) ? '' : key}:${formOf(member, depth + 1)}`,
  )
  return `${kindOf(value)}(${[...new Set(members)].join()})`
}

function kindOf(value: unknown): string {
  if (!isObject(value)) return Number.isNaN(value) ? 'NaN' : value === null ? 'null' : typeof value
  const name = Object.prototype.toString.call(value).slice(8, -1)
  return name === 'Date' && Number.isNaN(Number(value)) ? 'NaN' : name
}

function isPlain(value: unknown): value is Record<string, unknown> {
  return isObject(value) && (Array.isArray(value) || kindOf(value) === 'Object')
}

function nameOf(path: Path): string {
  return `data${path.map((key) => (typeof key === 'number' ? '[]' : `.${String(key)}`)).join('')}`
}
