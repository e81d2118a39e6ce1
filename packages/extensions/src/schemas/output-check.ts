/**
 * Compares an old output with the present schema. A Standard Schema checks only inputs, so this code passes the output
 * as an input. A refusal may therefore come from a transform or from a stricter rule, and causes only a warning.
 */
import type { StandardSchemaV1 } from '@standard-schema/spec'
import { warn } from '@goethe/core/internal'
import { fieldsBeyond, valueAt } from './data-fields.js'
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
}

type Verdict = { readonly output: unknown } | { readonly refused: readonly Path[] }
type Path = readonly PropertyKey[]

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

  /** Returns the output, with new defaults if the schema changes nothing else. Warns once for each field that does not fit. */
  checked(old: OldOutput): unknown {
    const { value, isUpcast, wasOwnInput } = old
    if (!wasOwnInput && !this.#isNewForm(old)) return value
    const verdict = this.#verdictOn(value)
    if ('refused' in verdict) {
      const wrong = verdict.refused.filter(
        (path) => wasOwnInput || (isUpcast && isBroken(value, path)),
      )
      this.#warn(old, wrong.map(nameOf), 'does not match its schema in')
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

  #isNewForm({ value, isUpcast }: OldOutput): boolean {
    if (this.#forms.size >= formsMax) return false
    const form = `${isUpcast} ${formOf(value)}`
    return !this.#forms.has(form) && Boolean(this.#forms.add(form))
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
    const advice = isUpcast
      ? 'Correct the upcasts: they must return the whole output of the present schema'
      : 'The schema has changed since the append, so add an upcast'
    warn(
      'GOETHE_SCHEMA_MISMATCH',
      `${subject} ${problem} ${names.join(', ')}. ${advice}. To replace this warning with an exact check that ` +
        "throws SchemaError, declare the event with a schema as 'output'.",
      // `NamedFields` has left out the repetitions.
      { scope: {} },
    )
  }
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

/** A misspelt name in an upcast gives one of these values. */
function isBroken(data: unknown, path: Path): boolean {
  const keys = ['data', ...path.map(String)]
  const parent = valueAt({ data }, keys.slice(0, -1))
  if (!isObject(parent) || !Object.hasOwn(parent, keys.at(-1)!)) return false
  return ['undefined', 'NaN'].includes(kindOf(parent[keys.at(-1)!]))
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

function pathOf({ path = [] }: StandardSchemaV1.Issue): Path {
  // The path of arktype is a subclass of Array, which `map` cannot construct.
  return Array.from(path, (segment) => (typeof segment === 'object' ? segment.key : segment))
}

function nameOf(path: Path): string {
  return `data${path.map((key) => (typeof key === 'number' ? '[]' : `.${String(key)}`)).join('')}`
}
