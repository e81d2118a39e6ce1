/**
 * A Standard Schema checks only inputs. So the log gives it an output, and looks at the shape of the result. If that is
 * the same, the output has the shape that the schema promises, whatever a transform has done to the values.
 */
import { isDate } from '@goethe/core/internal'
import { type Field, dataOfJson, fieldsBeyond } from './data-fields.js'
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
  if (isEqual(value, output)) return { output, added: [], lost: [], changes: [] }
  const [added, lost] = [fieldsBeyond(output, value), fieldsBeyond(value, output)]
  return { output, added, lost, changes: changesOf(value, output, 'data') }
}

/** The usual case, which needs no names of fields. */
function isEqual(value: unknown, output: unknown): boolean {
  if (value === output) return true
  if (!isPlain(value) || !isPlain(output))
    return kindOf(value) === kindOf(output) && isSameOutput(value, output)
  return (
    Array.isArray(value) === Array.isArray(output) &&
    Object.keys(output).every((key) => isEqual(value[key], output[key])) &&
    Object.keys(value).every((key) => Object.hasOwn(output, key) || value[key] === undefined)
  )
}

function changesOf(value: unknown, output: unknown, name: string): Change[] {
  if (value === undefined) return []
  const kinds = [kindOf(value), kindOf(output)]
  if (kinds[0] !== kinds[1]) return [{ name, how: kinds.includes('empty') ? 'emptied' : 'retyped' }]
  if (!isPlain(value) || !isPlain(output))
    return isSameOutput(value, output) ? [] : [{ name, how: 'changed' }]
  return Object.keys(value)
    .filter((key) => Object.hasOwn(output, key))
    .flatMap((key) =>
      changesOf(value[key], output[key], Array.isArray(value) ? `${name}[]` : `${name}.${key}`),
    )
}

function kindOf(value: unknown): string {
  if (Number.isNaN(isDate(value) ? value.getTime() : (value ?? Number.NaN))) return 'empty'
  return isObject(value) ? Object.prototype.toString.call(value) : typeof value
}
