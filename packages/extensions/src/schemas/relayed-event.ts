/** A relay copies an event with its metadata. Its data is an output already, so no transform may run on it again. */
import { ArgumentError, type LogEvent, type NewEvent } from '@goethe/core'
import { differencesOf, fitOf } from './output-fit.js'
import { dataOfJson } from './data-fields.js'
import { markOf } from './output-mark.js'
import { isSameOutput } from './same-output.js'
import type { CheckedData } from './stored-form.js'
import { unstoredEvent } from './unstored-event.js'
import { type Run, nameOf } from './verdict.js'

export const relayAdvice: string =
  'Its metadata is that of a stored event. To copy that event, pass its payload as it is, if need be to the log without ' +
  "schemas. If the data is an input for the schema, leave out 'schemaoutput' in the metadata"

/** Returns the event as it would be stored, if its mark is valid. */
export function markedCopyOf(event: NewEvent, topic: string): LogEvent | undefined {
  try {
    const copy = unstoredEvent(event, topic, 1)
    return markOf(copy) && copy
  } catch {
    // The data or the metadata is no JSON, which the usual checks report.
    return undefined
  }
}

/** Beside a mark that does not fit, the data may be an input or an edited output. That matters if a second run changes it. */
export function refuseSecondTransform({ type, json, run, output }: CheckedData): void {
  const again = run(dataOfJson(JSON.stringify(output, asText) ?? ''))
  const isSafe =
    'output' in again
      ? isSameOutput(output, again.output)
      : !differencesOf(dataOfJson(json), output).some(({ how }) => how === 'changed')
  if (isSafe) return
  throw new ArgumentError(
    `The schema of '${type}' may transform this data a second time. ${relayAdvice}`,
  )
}

/** A copy may come from another schema. A value that this one changes once, and then keeps, still lacks its mask. */
export function refuseUnmasked(type: string, run: Run, value: unknown): void {
  const first = fitOf(run, value)
  if ('issues' in first) return
  const second = fitOf(run, first.output)
  const restless = new Set('issues' in second ? [] : second.differences.map(nameOf))
  const field = first.differences.find((one) => one.how === 'changed' && !restless.has(nameOf(one)))
  if (field === undefined || 'issues' in second) return
  throw new ArgumentError(`The schema of '${type}' would change ${nameOf(field)} of a copy`)
}

/** With `exact: false`, an output may be anything, so `encodeOutput` could refuse it. */
function asText(_key: string, value: unknown): unknown {
  return typeof value === 'bigint' ? String(value) : value
}
