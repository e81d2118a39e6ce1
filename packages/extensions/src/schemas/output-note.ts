/**
 * Writes and reads the "note" in an event's metadata. When an append stores the output of a schema, it runs the schema
 * once more on that output, and the note tells what this second run did. A copy of the event may meet another schema,
 * which must change no other fields. Release 0.14 needs the note to convert an old output, and to notice new fields.
 */
import type { LogEvent } from '@goethe/core'
import { type Watched, absentFields } from './absent-fields.js'
import { dataOfJson, fieldsBeyond } from './data-fields.js'
import { type Difference, fitOf } from './output-fit.js'
import { checksumOf } from './output-mark.js'
import type { CheckedData } from './stored-form.js'
import { type Verdict, fieldOf } from './verdict.js'

export const noteName = 'schemafields'

/** The keys of a record are fields too, and the metadata has a limit. */
const entriesMax = 500

/** The entries that are no checksums. */
const signs = {
  /** The schema has refused its output. */
  refused: '?',
  /** The output has a field that the schema does not take as input. */
  computed: '+',
  /** The schema has taken its output, and the note lists the fields that it may change. Release 0.14 lists none. */
  listsChanges: '=',
}

/** The run of a schema on the JSON of its own output. */
export interface Trial extends Watched {
  readonly verdict: Verdict
  /** True if the schema has given the same output again. */
  readonly isOwnInput: boolean
}

/** The text is `REREADS:ENTRIES`. An entry is a sign, or the checksum of a finding with the name of its field. */
export function noteText({ json, output, run }: CheckedData, trial: Trial): string | undefined {
  const entries = new Set<string>()
  const add = (finding: string, names: readonly string[]): void =>
    names.forEach((name) => entries.add(checksumOf(finding, name)))
  const namesOf = (fields: readonly { name: string }[]): string[] => fields.map(({ name }) => name)
  add('absent', namesOf(trial.absent))
  if ('issues' in trial.verdict) {
    entries.add(signs.refused)
    for (const finding of ['missing', 'mistyped']) add(finding, trial.verdict.issues.map(fieldOf))
  }
  const made = namesOf(fieldsBeyond(output, dataOfJson(json)))
  const asked = made.length === 0 ? [] : namesOf(absentFields(json, run))
  if (made.some((name) => !asked.includes(name))) entries.add(signs.computed)
  const fit = trial.isOwnInput ? undefined : fitOf(run, output)
  if (fit !== undefined && 'output' in fit) {
    entries.add(signs.listsChanges)
    for (const one of fit.differences) {
      add(one.how, [fieldOf(one)])
      if (one.how === 'retyped' || one.how === 'emptied') add('mistyped', [fieldOf(one)])
    }
  }
  return entries.size > entriesMax ? undefined : `${trial.rereads}:${[...entries].join()}`
}

export interface NotedChanges {
  /** False if the note does not tell of all fields. */
  readonly isComplete: boolean
  /** Whether the schema of the append does the same on a second run. */
  has(difference: Difference): boolean
}

export function notedChangesOf(event: LogEvent): NotedChanges {
  const text = event.metadata?.[noteName]
  const entries = new Set(typeof text === 'string' ? text.split(/[:,]/).slice(1) : [])
  return {
    isComplete: entries.has(signs.listsChanges),
    has: (one) => entries.has(checksumOf(one.how, fieldOf(one))),
  }
}
