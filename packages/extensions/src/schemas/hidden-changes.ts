/**
 * A Standard Schema gives no output for data that breaks a rule, so it hides its defaults and conversions. Only its
 * library can show them.
 */
import type { StandardSchemaV1 } from '@standard-schema/spec'
import { absentFields } from './absent-fields.js'
import { fitOf, textOf, withoutOwnDefaults } from './output-fit.js'
import { encodeOutput } from './output-json.js'
import { type Run, isMissing, isOfType, nameOf, pathOf, runOf } from './verdict.js'

interface KnownSchema extends StandardSchemaV1 {
  /** Of zod 4 and zod/mini. */
  readonly _zod?: { run(payload: object, context: object): { value: unknown } }
  /** Of zod 3, which runs a refinement also after a broken rule. */
  superRefine?(see: (output: unknown) => void): StandardSchemaV1
  /** Of arktype. It describes the output, and allows everything if a transform makes that. */
  readonly out?: StandardSchemaV1 & { allows(value: unknown): boolean }
}

/** The names of the fields that the schema would add or give another type, if the value broke none of its rules. */
export function hiddenChanges(schema: KnownSchema, value: unknown): string[] {
  const { out } = schema
  if (schema['~standard'].vendor === 'arktype' && out?.allows(undefined) === false) {
    const verdict = runOf(out)(value)
    return ('issues' in verdict ? verdict.issues : [])
      .filter((issue) => isMissing(value, pathOf(issue)) || isOfType(issue, value))
      .map((issue) => nameOf(pathOf(issue)))
  }
  const run = runDespiteRules(schema)
  const fit = fitOf(run, value)
  // Without an output, each field that the schema looks for may have a default.
  if ('issues' in fit)
    return absentFields(textOf(encodeOutput(value).json), runOf(schema)).map(({ name }) => name)
  const retyped = fit.changes.filter(({ how }) => how !== 'changed')
  return [...withoutOwnDefaults(run, value, fit).added, ...retyped].map(({ name }) => name)
}

function runDespiteRules(schema: KnownSchema): Run {
  const { vendor, validate } = schema['~standard']
  return (value) => {
    let verdict: ReturnType<Run> = { issues: [] }
    try {
      if (vendor === 'valibot') return { output: Object(validate(value)).value }
      if (vendor !== 'zod') return verdict
      const { _zod: core } = schema
      if (core) return { output: core.run({ value, issues: [] }, { async: false }).value }
      runOf(schema.superRefine!((output) => void (verdict = { output })))(value)
    } catch {
      // A transform has thrown.
    }
    return verdict
  }
}
