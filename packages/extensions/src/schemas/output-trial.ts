/**
 * Runs a schema on the JSON of an output, to learn which fields it looks for and which it adds. An append notes the
 * result, and a read makes the same trial. So a field that the note lacks is new.
 */
import { type Watched, watchFields } from './absent-fields.js'
import { type Field, dataOfJson, fieldsBeyond } from './data-fields.js'
import { encodeOutput } from './output-json.js'
import { checksumOf } from './output-mark.js'
import { SchemaError } from './schema-error.js'

/** The keys of a record are fields too, and the metadata has a limit. */
const notedFieldsMax = 500

type Validate = (data: unknown) => unknown

export type Verdict = { readonly output: unknown } | Pick<SchemaError, 'issues'>

export interface Trial extends Watched {
  readonly verdict: Verdict | undefined
  readonly added: readonly Field[]
}

export function trialOf(validate: Validate, output: unknown, json = () => asJson(output)): Trial {
  const watch = watchFields()
  const verdict = verdictOf(validate, () => watch.watched(json()))
  return {
    ...watch.result(),
    verdict,
    added: verdict && 'output' in verdict ? fieldsBeyond(verdict.output, output) : [],
  }
}

/** Returns undefined if the input cannot be made, or if a transform throws. */
export function verdictOf(validate: Validate, input: () => unknown): Verdict | undefined {
  try {
    return { output: validate(input()) }
  } catch (error) {
    return error instanceof SchemaError ? { issues: [...error.issues] } : undefined
  }
}

/** Returns the data of the payload that has this output. */
export function asJson(output: unknown): unknown {
  const { json, kinds } = encodeOutput(output)
  return kinds === null ? json : dataOfJson(JSON.stringify(json) ?? '')
}

/** The text is `REREADS:CHECKSUMS`, with a checksum for each absent or added field, and a `!` for a refusal. */
export function noteText({ absent, added, rereads, verdict }: Trial): string | undefined {
  const entries = [
    ...absent.map(({ name }) => checksumOf('absent', name)),
    ...added.map(({ name }) => checksumOf('added', name)),
    // Events that differ in this must not share a remembered result.
    ...(verdict && 'output' in verdict ? [] : ['!']),
  ]
  return entries.length > notedFieldsMax ? undefined : `${rereads.length}:${entries.join()}`
}

export function unnoted(
  note: string | undefined,
  kind: 'absent' | 'added',
  fields: readonly Field[],
): Field[] {
  const entries = note?.split(/[:,]/).slice(1)
  return fields.filter(({ name }) => !entries?.includes(checksumOf(kind, name)))
}

/** True if a union has gone on to members that the append did not try. Their fields are not new. */
export function triesMoreMembers(note: string | undefined, { rereads }: Trial): boolean {
  return rereads.length > Number.parseInt(note ?? '0')
}
