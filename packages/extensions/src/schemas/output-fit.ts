/**
 * A Standard Schema checks only inputs. So the log gives it an output, and looks at the shape of the result. If that is
 * the same, the output has the shape that the schema promises, whatever a transform has done to the values.
 */
import { isDate } from '@goethe/core/internal'
import { type Field, dataOfJson, fieldsBeyond, setFields, valueAt } from './data-fields.js'
import { decodeOutput, encodeOutput } from './output-json.js'
import { isObject, isPlain, isSameOutput } from './same-output.js'
import { type Issue, type Run, nameOf, pathOf } from './verdict.js'

/** A value that a schema has replaced. It is `emptied` if only one of the two is `null`, `undefined` or `NaN`. */
export interface Change {
  readonly name: string
  readonly how: 'changed' | 'retyped' | 'emptied'
}

/** What a schema has made of an output. */
export interface Result {
  readonly output: unknown
  readonly added: readonly Field[]
  readonly lost: readonly Field[]
  readonly changes: readonly Change[]
}

export type Fit = Result | { readonly issues: readonly Issue[] }

/** A field may take a Date as text or as it is, so this tries both. Throws for a value that the log could not store. */
export function fitOf(run: Run, value: unknown): Fit {
  const { json, kinds } = encodeOutput(value)
  const ofJson = fitOfInput(run, value, kinds === null ? json : dataOfJson(textOf(json)))
  if (kinds === null || keepsShape(ofJson)) return ofJson
  const asItIs = fitOfInput(run, value, copyOf(value))
  if ('output' in asItIs) return 'issues' in ofJson || !isRetyped(asItIs) ? asItIs : ofJson
  if ('output' in ofJson || asItIs.issues.length === 0) return ofJson
  const names = new Set(ofJson.issues.map((issue) => nameOf(pathOf(issue))))
  const issues = asItIs.issues.filter((issue) => names.has(nameOf(pathOf(issue))))
  return issues.length > 0 ? { issues } : ofJson
}

export function keepsShape(fit: Fit): boolean {
  return 'output' in fit && fit.added.length + fit.lost.length === 0 && !isRetyped(fit)
}

export function isRetyped({ changes }: Result): boolean {
  return changes.some(({ how }) => how !== 'changed')
}

/** zod does not run a schema on its default. So `.default({})` makes an output to which a second run adds fields. */
export function withoutOwnDefaults(run: Run, value: unknown, result: Result): Result {
  const isDefault = (path: readonly string[]): boolean => {
    const field = { name: '', places: [{ path, value: undefined }] }
    const fit = fitOf(run, setFields(copyOf(value), [field]))
    return 'output' in fit && isSameOutput(valueAt(fit.output, path), valueAt(value, path))
  }
  const added = result.added.filter(({ places }) => {
    const { path } = places[0]!
    return !path.some((_, length) => isDefault(path.slice(0, length)))
  })
  return { ...result, added }
}

export function hasJson(output: unknown, json: unknown): boolean {
  try {
    return isSameOutput(encodeOutput(output).json, json)
  } catch {
    return false
  }
}

/** A transform may change its argument. */
export function copyOf(value: unknown): unknown {
  const { json, kinds } = encodeOutput(value)
  return decodeOutput(json, kinds)
}

export function textOf(json: unknown): string {
  return JSON.stringify(json) ?? ''
}

function fitOfInput(run: Run, value: unknown, input: unknown): Fit {
  const verdict = run(input)
  return 'issues' in verdict ? verdict : resultOf(value, verdict.output)
}

export function resultOf(value: unknown, output: unknown): Result {
  const changes: Change[] = []
  const path: PropertyKey[] = []
  let hasOtherFields = false
  // This runs on each read, so it makes names only for what differs.
  const compare = (one: unknown, other: unknown): void => {
    if (one === undefined) return void (hasOtherFields ||= other !== undefined)
    const [kind, otherKind] = [kindOf(one), kindOf(other)]
    if (kind !== otherKind) {
      const how = emptyKinds.has(kind) === emptyKinds.has(otherKind) ? 'retyped' : 'emptied'
      return void changes.push({ name: nameOf(path), how })
    }
    if (!isPlain(one) || !isPlain(other)) {
      if (!isSameOutput(one, other)) changes.push({ name: nameOf(path), how: 'changed' })
      return
    }
    for (const key of Object.keys(one))
      hasOtherFields ||= one[key] !== undefined && !Object.hasOwn(other, key)
    for (const key of Object.keys(other)) {
      const member = Object.hasOwn(one, key) ? one[key] : undefined
      if (member === other[key]) continue
      path.push(Array.isArray(one) ? Number(key) : key)
      compare(member, other[key])
      path.pop()
    }
  }
  compare(value, output)
  if (!hasOtherFields) return { output, added: [], lost: [], changes }
  return { output, added: fieldsBeyond(output, value), lost: fieldsBeyond(value, output), changes }
}

const emptyKinds = new Set(['undefined', 'null', 'NaN'])

/** The name of a primitive type or of a built-in class. An invalid date counts as `NaN`. */
export function kindOf(value: unknown): string {
  if (value === null) return 'null'
  if (Number.isNaN(isDate(value) ? value.getTime() : value)) return 'NaN'
  return isObject(value) ? Object.prototype.toString.call(value).slice(8, -1) : typeof value
}
