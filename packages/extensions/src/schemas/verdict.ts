/** What a schema says of some data. */
import type { StandardSchemaV1 } from '@standard-schema/spec'
import { isPromise } from '@goethe/core/internal'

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

/** The name of the field of an issue, such as `data.items.0.price`. */
export function nameOf({ path = [] }: Pick<Issue, 'path'>): string {
  const keys = Array.from(path, (part) => String(typeof part === 'object' ? part.key : part))
  return ['data', ...keys].join('.')
}
