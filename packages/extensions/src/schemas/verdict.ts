/** Runs a Standard Schema without throwing. A `Verdict` is its result: an output, or issues. */
import type { StandardSchemaV1 } from '@standard-schema/spec'
import { isPromise } from '@goethe/core/internal/support'

export type Issue = StandardSchemaV1.Issue

/** A schema whose transform throws has neither an output nor an issue. */
export type Verdict =
  | { readonly output: unknown }
  | {
      readonly issues: readonly Issue[]
      /** valibot has an output too if only rules are broken, and it has skipped no transform. */
      readonly typed?: { readonly output: unknown }
    }

export type Run = (data: unknown) => Verdict

export function runOf(schema: StandardSchemaV1): Run {
  return (data) => {
    try {
      const result = schema['~standard'].validate(data)
      if (!isPromise(result)) {
        if (!result.issues) return { output: result.value }
        const { typed, value } = result as { typed?: unknown; value?: unknown }
        // The issues and paths of arktype are subclasses of Array, which `map` cannot construct.
        return { issues: [...result.issues], ...(typed === true && { typed: { output: value } }) }
      }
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

export function pathOf({ path = [] }: Pick<Issue, 'path'>): string[] {
  return Array.from(path, (part) => String(typeof part === 'object' ? part.key : part))
}

/** The name of the field of an issue, such as `data.items.0.price`. */
export function nameOf(issue: Pick<Issue, 'path'>): string {
  return ['data', ...pathOf(issue)].join('.')
}

/** The same for all members of a list, such as `data.items[].price`. */
export function fieldOf(issue: Pick<Issue, 'path'>): string {
  return nameOf(issue).replaceAll(/\.\d+(?=\.|$)/g, '[]')
}
