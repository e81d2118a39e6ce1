/**
 * Tests whether a schema accepts one of its outputs. A Standard Schema checks only inputs. So this gives it the output
 * as an input, and compares the result with that output. A `Fit` has the differences, or else the schema's issues.
 */
import { dataOfJson, setFields, valueAt } from './data-fields.js'
import { decodeOutput, encodeOutput } from './output-json.js'
import { isPlain, isSameOutput, kindOf } from './same-output.js'
import { type Issue, type Run, nameOf, pathOf } from './verdict.js'

/** A `changed` value keeps its type, and an `emptied` one has become `null`, `undefined` or `NaN`. */
type How = 'added' | 'lost' | 'changed' | 'retyped' | 'emptied'

export interface Difference {
  readonly how: How
  readonly path: readonly string[]
  /** What the result has there. */
  readonly value: unknown
}

export interface Result {
  readonly output: unknown
  readonly differences: readonly Difference[]
}

/** `typed` is the result that valibot gives in spite of issues, if the data only breaks rules such as a length. */
export type Fit = Result | { readonly issues: readonly Issue[]; readonly typed?: Result }

const emptyKinds = new Set(['undefined', 'null', 'NaN'])

/** Throws for a value that the log could not store. */
export function fitOf(run: Run, value: unknown): Fit {
  const resultOf = ({ output }: { output: unknown }): Result => ({
    output,
    differences: differencesOf(value, output),
  })
  const fitFor = (input: unknown): Fit => {
    const verdict = run(input)
    if ('output' in verdict) return resultOf(verdict)
    return { issues: verdict.issues, ...(verdict.typed && { typed: resultOf(verdict.typed) }) }
  }
  const keepsTypes = (fit: Fit): boolean =>
    'output' in fit && !fit.differences.some(({ how }) => how === 'retyped' || how === 'emptied')
  // A field may take a Date as text or as it is, so this tries both.
  const { json, kinds } = encodeOutput(value)
  const ofJson = fitFor(kinds === null ? json : dataOfJson(JSON.stringify(json) ?? ''))
  if (keepsTypes(ofJson)) return ofJson
  const asItIs = kinds === null ? ofJson : fitFor(decodeOutput(json, kinds))
  if (keepsTypes(asItIs)) return asItIs
  return ('issues' in asItIs && fitOfOrigins(fitFor, value, asItIs.issues)) || ofJson
}

/**
 * A default or a trimmed text may break a rule for inputs. So this replaces each refused value with inputs that it may
 * come from. Only one that gives exactly this value counts.
 */
function fitOfOrigins(
  fitFor: (input: unknown) => Fit,
  value: unknown,
  issues: readonly Issue[],
): Result | undefined {
  const tried = new Map<string, { path: string[]; value: unknown; others: unknown[] }>()
  for (let open: readonly Pick<Issue, 'path'>[] = issues; open.length > 0;) {
    for (const [name, path] of new Map(open.map((one) => [nameOf(one), pathOf(one)]))) {
      const origins = tried.get(name)?.others ?? originsOf(valueAt(value, path))
      if (origins.length === 0) return undefined
      tried.set(name, { path, value: origins[0], others: origins.slice(1) })
    }
    const places = [...tried.values()]
    const fit = fitFor(setFields(copyOf(value), [{ name: '', places }]))
    open =
      'issues' in fit
        ? fit.issues
        : places.filter(
            ({ path }) => !isSameOutput(valueAt(value, path), valueAt(fit.output, path)),
          )
    if ('output' in fit && open.length === 0) return fit
  }
  return undefined
}

/** Inputs that a value may have come from. These undo `trim()`, the parsing of a date, and a default. */
function originsOf(value: unknown): unknown[] {
  if (value === undefined) return []
  const { json, kinds } = encodeOutput(value)
  if (typeof value === 'string') return [undefined, ...[1, 2, 8].map((n) => value + ' '.repeat(n))]
  if (kinds === 'Date') return [json, String(json).slice(0, 10), undefined]
  return [undefined]
}

/** Leaves out what the input lacked: a time stamp that each run makes anew, or a default within a default. */
export function changesOfGiven(input: unknown, { differences }: Result): Difference[] {
  return differences.filter(({ how, path }) => {
    if (how !== 'changed' && how !== 'added') return true
    return valueAt(input, how === 'added' ? path.slice(0, -1) : path) !== undefined
  })
}

export function differencesOf(value: unknown, result: unknown): Difference[] {
  const differences: Difference[] = []
  const note = (how: How, path: string[], now: unknown): void =>
    void differences.push({ how, path, value: now })
  const compare = (old: unknown, now: unknown, path: string[]): void => {
    if (old === undefined) return now === undefined ? undefined : note('added', path, now)
    const [kind, newKind] = [kindOf(old), kindOf(now)]
    if (kind !== newKind)
      return note(
        emptyKinds.has(newKind) && !emptyKinds.has(kind) ? 'emptied' : 'retyped',
        path,
        now,
      )
    if (!isPlain(old) || !isPlain(now))
      return isSameOutput(old, now) ? undefined : note('changed', path, now)
    if (kind === 'Array' && old['length'] !== now['length']) note('changed', path, now)
    for (const key of Object.keys(old))
      if (old[key] !== undefined && !Object.hasOwn(now, key))
        note('lost', [...path, key], undefined)
    for (const key of Object.keys(now)) {
      const member = Object.hasOwn(old, key) ? old[key] : undefined
      if (member !== now[key]) compare(member, now[key], [...path, key])
    }
  }
  compare(value, result, [])
  return differences
}

/** A transform may change its argument. */
export function copyOf(value: unknown): unknown {
  const { json, kinds } = encodeOutput(value)
  return decodeOutput(json, kinds)
}

/** Those of these fields that the schema reads. It reads no field that it does not know. */
export function readAmong(run: Run, value: unknown, places: readonly Difference[]): Difference[] {
  if (places.length === 0) return []
  const root = { data: copyOf(value) }
  const read = new Set<Difference>()
  for (const place of places) {
    const keys = ['data', ...place.path]
    const member = valueAt(root, keys)
    const get = (): unknown => (read.add(place), member)
    Object.defineProperty(valueAt(root, keys.slice(0, -1)), keys.at(-1)!, { get, set() {} })
  }
  read.clear()
  run(root.data)
  return [...read]
}
