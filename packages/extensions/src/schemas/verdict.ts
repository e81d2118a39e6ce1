/** What a schema says of some data, and why it refuses a field. */
import type { StandardSchemaV1 } from '@standard-schema/spec'
import { isDate, isPromise } from '@goethe/core/internal'
import { valueAt } from './data-fields.js'

export type Path = readonly PropertyKey[]

export type Issue = StandardSchemaV1.Issue

/** A schema whose transform throws has neither an output nor an issue. */
export type Verdict = { readonly output: unknown } | { readonly issues: readonly Issue[] }

export type Run = (data: unknown) => Verdict

export function runOf(schema: StandardSchemaV1): Run {
  return (data) => {
    try {
      const result = schema['~standard'].validate(data)
      // The issues and paths of arktype are subclasses of Array, which `map` cannot construct.
      if (!isPromise(result))
        return result.issues ? { issues: [...result.issues] } : { output: result.value }
      // zod answers with a promise if a transform throws. Unhandled, it would end the program.
      result.catch(() => undefined)
    } catch {
      // The other libraries let the error through.
    }
    return { issues: [] }
  }
}

/** Undefined for a refusal. */
export function outputIn(verdict: Verdict): unknown {
  return 'output' in verdict ? verdict.output : undefined
}

export function pathOf({ path = [] }: Issue): Path {
  return Array.from(path, (segment) => (typeof segment === 'object' ? segment.key : segment))
}

export function nameOf(path: Path): string {
  return `data${path.map((key) => (typeof key === 'number' ? '[]' : `.${String(key)}`)).join('')}`
}

/** True if the data lacks the field, or has `NaN` or an invalid date there. */
export function isMissing(data: unknown, path: Path): boolean {
  const value = valueAt(data, path.map(String))
  return value === undefined || Number.isNaN(isDate(value) ? value.getTime() : value)
}

/** The standard does not tell a wrong type from a broken rule, so these are the words of zod and arktype. */
const codesOfTypes = new Set(['invalid_type', 'invalid_union', 'domain', 'proto', 'union'])

interface KnownIssue extends Issue {
  readonly code?: string
  /** Of valibot. */
  readonly kind?: string
  /** zod takes an integer for a type with a format. */
  readonly format?: string
  /** The members of an enum of zod. */
  readonly values?: readonly unknown[]
}

export function isOfType(issue: KnownIssue, data: unknown): boolean {
  const { code = '', kind, format, values } = issue
  if (code === 'invalid_value' && Array.isArray(values)) {
    const value = valueAt(data, pathOf(issue).map(String))
    return !values.some((member) => typeof member === typeof value)
  }
  return kind === 'schema' || (codesOfTypes.has(code) && format === undefined)
}
