/**
 * Runs a schema on an output, to learn which fields it looks for and which it adds. A schema returns nothing while it
 * refuses a field, as `z.string().transform(Number)` refuses its own number. So such a field gets a substitute. No
 * substitute reaches a reader, and the log need not store an input, which may be a secret.
 */
import { isDate } from '@goethe/core/internal'
import { watchFields } from './absent-fields.js'
import { type Field, fieldsBeyond, valueAt } from './data-fields.js'
import { type Path, pathOf } from './missing-fields.js'
import { changesOf, isPlain, nameOf } from './output-changes.js'
import { decodeOutput, encodeOutput } from './output-json.js'
import { isObject, isSameOutput } from './same-output.js'
import { SchemaError } from './schema-error.js'

/** Each run tries the next substitute in all refused fields. */
const runsMax = 8

type Validate = (data: unknown) => unknown
type Place = { readonly path: Path; readonly value: unknown }

export type Verdict = { readonly output: unknown } | { readonly refused: readonly Path[] }

interface Accepted {
  readonly output: unknown
  readonly substitutes: readonly Place[]
}

export class OutputTrial {
  /** What the schema says of the output as it is. */
  readonly verdict: Verdict | undefined
  /** The fields that the schema looks for, and that the output lacks. */
  readonly absent: readonly Field[]
  /** True if the schema reads a field twice, as a union does. So other values may make it look for other fields. */
  readonly branches: boolean
  readonly #value: unknown
  readonly #validate: Validate
  #accepted: Accepted | undefined
  #parents: Set<string> | undefined

  constructor(value: unknown, validate: Validate) {
    this.#value = value
    this.#validate = validate
    const watch = watchFields()
    this.verdict = verdictOf(validate, () => watch.watched(copyOf(value)))
    this.absent = watch.absent()
    this.branches = watch.hasReread()
  }

  /** The fields that the schema adds. Undefined if it takes no substitute. */
  added(): Field[] | undefined {
    this.#accepted ??= this.#accept(this.#value, this.verdict, 0)
    return this.#accepted && fieldsBeyond(this.#accepted.output, this.#value)
  }

  /** Those added fields that are defaults: the schema looks for them, and gives the same value for other data. */
  defaultsAmong(added: readonly Field[]): Field[] {
    const { output, substitutes } = this.#accepted!
    const optional = new Set(this.absent.map(({ name }) => name))
    for (const { path } of substitutes) optional.delete(nameOf(path))
    const candidates = added.filter(({ name }) => optional.has(name))
    if (candidates.length === 0) return []
    const changed = changesOf(this.#value, output).map(({ path }) => ({
      path,
      value: valueAt(output, path.map(String)),
    }))
    const again = this.#accept(withValues(this.#value, changed), undefined, 1)
    if (again === undefined) return []
    return candidates.filter(({ places }) =>
      places.every(({ path, value }) => isSameOutput(value, valueAt(again.output, path))),
    )
  }

  #accept(value: unknown, first: Verdict | undefined, variant: 0 | 1): Accepted | undefined {
    const tried = new Map<string, Place & { readonly left: unknown[] }>()
    const run = (): Verdict | undefined =>
      verdictOf(this.#validate, () => withValues(value, [...tried.values()]))
    let verdict = first ?? run()
    for (let runs = 0; verdict !== undefined; runs++, verdict = run()) {
      if ('output' in verdict) return { output: verdict.output, substitutes: [...tried.values()] }
      if (runs === runsMax) return undefined
      for (const [key, path] of new Map(verdict.refused.map((one) => [keyOf(one), one]))) {
        // The schema expects an object here, so a substitute could only choose another member of a union.
        if (this.#lacksFieldIn(key)) return undefined
        const [next, ...left] =
          tried.get(key)?.left ?? substitutesOf(valueAt(value, path.map(String)), variant)
        if (next === undefined) return undefined
        tried.set(key, { path, value: next, left })
      }
    }
    return undefined
  }

  #lacksFieldIn(key: string): boolean {
    this.#parents ??= new Set(
      this.absent.flatMap(({ places }) => places.map(({ path }) => keyOf(path.slice(0, -1)))),
    )
    return this.#parents.has(key)
  }
}

/** Returns undefined if the input cannot be made, or if a transform throws. */
export function verdictOf(validate: Validate, input: () => unknown): Verdict | undefined {
  try {
    return { output: validate(input()) }
  } catch (error) {
    return error instanceof SchemaError ? { refused: error.issues.map(pathOf) } : undefined
  }
}

/** A transform may change its argument. Throws for what the log could not store, such as a circle. */
export function copyOf(value: unknown): unknown {
  const { json, kinds } = encodeOutput(value)
  return decodeOutput(json, kinds)
}

/** Returns a copy of an output with other values in these places. */
export function withValues(output: unknown, places: readonly Place[]): unknown {
  const root = { data: copyOf(output) }
  for (const { path, value } of places) {
    const keys = ['data', ...path.map(String)]
    const parent = valueAt(root, keys.slice(0, -1))
    // An assignment to `__proto__` would not make a field.
    const field = { value, enumerable: true, configurable: true, writable: true }
    if (isPlain(parent)) Object.defineProperty(parent, keys.at(-1)!, field)
  }
  return root.data
}

/** The inputs from which transforms usually make such a value, and then any text and any number. */
function substitutesOf(value: unknown, variant: 0 | 1): unknown[] {
  const any = [variant === 0 ? 'aaaaaaaaaaaa' : 'bbbbbbbbbbbbb', variant + 1]
  if (value === undefined) return any
  try {
    const { json } = encodeOutput(value)
    if (isDate(value)) return [json, String(json).slice(0, 10), value.getTime()]
    return isObject(json) ? [JSON.stringify(json), json, ...any] : [String(json), ...any]
  } catch {
    return any
  }
}

function keyOf(path: Path): string {
  return JSON.stringify(path.map(String))
}
