/**
 * By default, an append stores the output of the schema. Readers get it back, and no transform changes it again.
 *
 * Two fields of the metadata go with it. The "mark" says that the payload is an output, and which of its values are not
 * JSON. The "note" tells what the schema does when it runs on that output again.
 */
import { ArgumentError } from '@goethe/core'
import { watch } from './absent-fields.js'
import { hasLongNumber } from './long-numbers.js'
import { encodeOutput } from './output-json.js'
import { markName, markText, outputVersion } from './output-mark.js'
import { type Trial, noteName, noteText } from './output-note.js'
import { isSameOutput } from './same-output.js'
import { type CheckedData, type StoredForm, versionField } from './stored-form.js'
import type { Verdict } from './verdict.js'

declare class TextEncoder {
  encode(text: string): Uint8Array
}

/** The metadata of an event holds 64 KiB, and the program needs some of that. */
const kindsBytesMax = 48 * 1024

/** Throws ArgumentError for an output that readers could not get back. */
export function storedOutput(data: CheckedData): StoredForm {
  const { type, version } = data
  if (hasLongNumber(data.json)) {
    throw new ArgumentError(
      `The long numbers in the payload of an event '${type}' would lose digits. Pass them as text`,
    )
  }
  if (/null|\{\}/.test(data.json)) refuseLostValues(data)
  const { json, kinds } = encoded(data)
  const trial = trialOf(data, json)
  const { isOwnInput } = trial
  data.assertCheckable(isOwnInput)
  const metadata = {
    // Earlier releases know no mark, and would transform the output again.
    schemaVersion: isOwnInput ? versionField(version) : outputVersion(version),
    [markName]: markText(type, json, { version, kinds }),
    [noteName]: noteText(data, trial),
  }
  return { json, metadata }
}

/** JSON has `null` or `{}` for these values. A schema may take that for 0, the year 1970, or an empty record. */
function refuseLostValues({ type, given }: CheckedData): void {
  JSON.stringify(given, function (this: Record<string, unknown>, field, value: unknown) {
    if (this[field] === null || !isLost(value, Array.isArray(this))) return value
    throw new ArgumentError(
      `The data of an event '${type}' must have only values that JSON keeps, such as plain objects and finite numbers; got ${String(this[field])} for '${field || 'data'}'`,
    )
  })
}

function isLost(value: unknown, isInList: boolean): boolean {
  if (typeof value === 'number') return !Number.isFinite(value)
  if (['undefined', 'function', 'symbol'].includes(typeof value)) return isInList
  if (value === null) return true
  if (typeof value !== 'object' || Array.isArray(value)) return false
  // Classes such as Map, Error and Promise keep their content where JSON does not look.
  const isPlain = Object.getPrototypeOf(Object.getPrototypeOf(value) ?? value) === null
  return !isPlain && JSON.stringify(value) === '{}'
}

function encoded({ type, output }: CheckedData): { json: string; kinds: string } {
  const problem = `The log cannot store the output of the schema of '${type}'`
  let json: string
  let kinds: string
  try {
    const parts = encodeOutput(output)
    json = JSON.stringify(parts.json) ?? ''
    kinds = parts.kinds === null ? '' : JSON.stringify(parts.kinds)
  } catch (cause) {
    throw new ArgumentError(
      `${problem}: ${(cause as Error).message}. A schema must return JSON, undefined, bigint, Date, Map, ` +
        'Set or Uint8Array. To store its input instead, pass { exact: false } to withSchemas',
      { cause },
    )
  }
  if (kinds !== '' && new TextEncoder().encode(JSON.stringify(kinds)).length > kindsBytesMax) {
    throw new ArgumentError(
      `${problem}: the paths of its non-JSON values take more than ${kindsBytesMax} bytes. Give all ` +
        'members of a long list the same form, or return JSON',
    )
  }
  return { json, kinds }
}

/** Runs the schema on the JSON of its own output. `isOwnInput` says that this gives the same output again. */
function trialOf(data: CheckedData, json: string): Trial {
  let verdict: Verdict = { issues: [] }
  const watched = watch(json, (input) => (verdict = data.run(input)))
  const isOwnInput =
    json === data.json || ('output' in verdict && isSameOutput(data.output, verdict.output))
  return { ...watched, verdict, isOwnInput }
}
