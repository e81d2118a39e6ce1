/** A Standard Schema checks only inputs. So the log gives it an output, and compares the result with that output. */
import { dataOfJson } from './data-fields.js'
import { decodeOutput, encodeOutput } from './output-json.js'
import { isPlain, isSameOutput, kindOf } from './same-output.js'
import type { Issue, Run } from './verdict.js'

/** A `changed` value keeps its type, and an `emptied` one has become `null`, `undefined` or `NaN`. */
type How = 'added' | 'lost' | 'changed' | 'retyped' | 'emptied'

export interface Difference {
  readonly how: How
  readonly path: readonly string[]
  /** What the result has there. */
  readonly value: unknown
}

export type Fit =
  | { readonly output: unknown; readonly differences: readonly Difference[] }
  | { readonly issues: readonly Issue[] }

const emptyKinds = new Set(['undefined', 'null', 'NaN'])

/** A field may take a Date as text or as it is, so this tries both. Throws for a value that the log could not store. */
export function fitOf(run: Run, value: unknown): Fit {
  const fitFor = (input: unknown): Fit => {
    const verdict = run(input)
    if ('issues' in verdict) return verdict
    return { output: verdict.output, differences: differencesOf(value, verdict.output) }
  }
  const keepsTypes = (fit: Fit): boolean =>
    'output' in fit && !fit.differences.some(({ how }) => how === 'retyped' || how === 'emptied')
  const { json, kinds } = encodeOutput(value)
  if (kinds === null) return fitFor(json)
  const ofJson = fitFor(dataOfJson(JSON.stringify(json) ?? ''))
  if (keepsTypes(ofJson)) return ofJson
  const asItIs = fitFor(decodeOutput(json, kinds))
  return keepsTypes(asItIs) ? asItIs : ofJson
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
