/**
 * Guards the append of an event that was copied with its metadata, as by a relay between two logs. Its data is the
 * output of a schema already, so no transform may run on it again.
 *
 * Two fields of the metadata help. The "mark" says that the payload is an output, and is valid if its checksum fits.
 * The "note" lists the fields that the schema of the first append would change in a second run.
 */
import { ArgumentError, type LogEvent, type NewEvent } from '@goethe/core'
import { absentFields } from './absent-fields.js'
import { dataOfJson, setFields, valueAt } from './data-fields.js'
import {
  type Difference,
  type Fit,
  changesOfGiven,
  copyOf,
  differencesOf,
  fitOf,
} from './output-fit.js'
import { encodeOutput } from './output-json.js'
import { markOf, outputVersion } from './output-mark.js'
import { notedChangesOf } from './output-note.js'
import { SchemaError } from './schema-error.js'
import type { FormOf } from './stored-form.js'
import { unstoredEvent } from './unstored-event.js'
import { type Run, fieldOf, nameOf } from './verdict.js'

export const relayAdvice: string =
  'Its metadata is that of a stored event. To copy that event, pass its payload as it is, if need be to the log without ' +
  "schemas. If the data is an input for the schema, leave out 'schemaoutput' in the metadata"

/** Returns the event as it would be stored, if its mark is valid. */
export function markedCopyOf(event: NewEvent, topic: string, id?: bigint): LogEvent | undefined {
  try {
    const copy = unstoredEvent(event, topic, 1, id)
    return markOf(copy) && copy
  } catch {
    // The data or the metadata is no JSON, which the usual checks report.
    return undefined
  }
}

/** Whether the schema of its append did not give the output of a copy back. */
export function wasTransformed(copy: LogEvent): boolean {
  return copy.metadata?.['schemaVersion'] === outputVersion(markOf(copy)!.version)
}

/** Wraps `formOf` for data that may be an input or an output. It refuses such data if a second run would change it. */
export function withoutSecondTransform(formOf: FormOf, advice: string): FormOf {
  return (data) => {
    const form = formOf(data)
    const input = dataOfJson(data.json)
    const again = fitIfStorable(data.run, data.output)
    const isSafe =
      'output' in again
        ? withoutComputed(data.run, data.output, changesOfGiven(input, again)).length === 0
        : !isChanged(input, data.output)
    if (isSafe) return form
    throw new ArgumentError(
      `The schema of '${data.type}' may transform this data a second time. ${advice}`,
    )
  }
}

/** Whether a field has another value of the same type. */
export function isChanged(before: unknown, after: unknown): boolean {
  return differencesOf(before, after).some(({ how }) => how === 'changed')
}

/**
 * Throws if this schema would drop or change a field of a copy, as one does that masks secrets. A copy may come from
 * another schema. So this one may change only what the schema of the first append would change too. With `mayRefuse`,
 * readers do not run this schema, so it need not accept a transformed output.
 */
export function refuseUnmasked(copy: LogEvent, run: Run, value: unknown, mayRefuse: boolean): void {
  const first = fitOf(run, value)
  if ('issues' in first) {
    if (mayRefuse && wasTransformed(copy)) return
    throw new SchemaError(`The copy of an event '${copy.type}'`, first.issues)
  }
  const noted = notedChangesOf(copy)
  const changes = first.differences.filter((one) => one.how !== 'added' && !noted.has(one))
  let masked = withoutComputed(run, value, changes)
  if (masked.length > 0 && wasTransformed(copy) && !noted.isComplete) {
    // Without a note, a mask shows in that a second run keeps its result.
    const second = fitOf(run, first.output)
    if ('issues' in second) return
    const changedAgain = new Set(second.differences.map(nameOf))
    masked = masked.filter((one) =>
      one.how === 'lost' ? !mayRefuse : !changedAgain.has(nameOf(one)),
    )
  }
  const [field] = masked
  if (field === undefined) return
  const verb = field.how === 'lost' ? 'drop' : 'change'
  throw new ArgumentError(`The schema of '${copy.type}' would ${verb} ${nameOf(field)} of a copy`)
}

/** Leaves out the fields that the schema makes without looking for them, such as a time stamp. */
function withoutComputed(run: Run, value: unknown, changes: readonly Difference[]): Difference[] {
  const isComputed = (change: Difference): boolean => {
    const { how, path } = change
    if (how !== 'changed' || path.length === 0 || fieldOf(change).endsWith('[]')) return false
    const rest = setFields(copyOf(value), [{ name: '', places: [{ path, value: undefined }] }])
    const asked = absentFields(JSON.stringify(encodeOutput(rest).json), run)
    if (asked.some(({ name }) => name === fieldOf(change))) return false
    const fit = fitOf(run, rest)
    return 'output' in fit && valueAt(fit.output, path) !== undefined
  }
  // One member of a list stands for all.
  return [...Map.groupBy(changes, fieldOf).values()].filter(([one]) => !isComputed(one!)).flat()
}

function fitIfStorable(run: Run, output: unknown): Fit {
  try {
    return fitOf(run, output)
  } catch {
    // With `exact: false`, an output may be anything.
    return { issues: [] }
  }
}
