/**
 * A Standard Schema does not list its fields, and checks only inputs. So a trial runs it on an input that is made of an
 * output, and watches what it does. An append notes the result, and a read makes the same trial with the present
 * schema. A field that the note lacks is therefore new.
 */
import { type Watched, watchFields } from './absent-fields.js'
import { dataOfJson, fieldsBeyond } from './data-fields.js'
import { type WasInput, withTexts } from './input-kinds.js'
import { changesOf, fieldOf, isEqual, nameOf } from './output-changes.js'
import { encodeOutput } from './output-json.js'
import { checksumOf } from './output-mark.js'
import {
  type Issue,
  type Run,
  type Verdict,
  isMissing,
  isOfType,
  issuesOf,
  outputIn,
  pathOf,
} from './verdict.js'

/** The keys of a record are fields too, and the metadata has a limit. */
const entriesMax = 500

/** The schema has looked for a field in vain, has put it into its result, has required it, or wants another type there. */
const findings = ['absent', 'added', 'missing', 'mistyped'] as const

export type Finding = (typeof findings)[number]

/** The entries that are no checksums. */
const signs = {
  /** The schema has refused the input. */
  refused: '!',
  /** The same, and it may require fields that its output lacks. */
  partial: '?',
  /** The output has a field that the schema does not take as input. */
  computed: '+',
}

/** Each finding has the names of its fields. */
export interface Trial extends Readonly<Record<Finding, readonly string[]>> {
  readonly verdict: Verdict
  readonly absentFields: Watched['absent']
  readonly rereads: Watched['rereads']
  /** The entries for the kinds of input that the trial has used. */
  readonly kinds: readonly string[]
}

/** The trial changes `json`, which is the JSON of the output. */
export function trialOf(run: Run, output: unknown, json: unknown, wasInput?: WasInput): Trial {
  const kinds = new Set<string>()
  const was: WasInput | undefined =
    wasInput && ((kind, name) => wasInput(kind, name) && Boolean(kinds.add(checksumOf(kind, name))))
  const watch = watchFields(was)
  const verdict = run(watch.watched(withTexts(json, was)))
  const { absent, rereads } = watch.result()
  const issues = issuesOf(verdict)
  const isAbsent = (issue: Issue): boolean => isMissing(output, pathOf(issue))
  const other = isEqual(output, outputIn(verdict)) ? undefined : outputIn(verdict)
  const retyped = changesOf(output, other).filter((change) => change.isRetyped)
  return {
    verdict,
    rereads,
    absentFields: absent,
    kinds: [...kinds],
    absent: absent.map(({ name }) => name),
    added: fieldsBeyond(other, output).map(({ name }) => name),
    missing: issues.filter(isAbsent).map(fieldOf),
    mistyped: [
      ...issues.filter((issue) => isOfType(issue, output) && !isAbsent(issue)).map(fieldOf),
      ...retyped.map(({ path }) => nameOf(path)),
    ],
  }
}

/** Returns the data of the payload that has this output. Throws for what the log could not store, such as a circle. */
export function asJson(output: unknown): unknown {
  const { json, kinds } = encodeOutput(output)
  return kinds === null ? json : dataOfJson(JSON.stringify(json) ?? '')
}

/** The text is `REREADS:ENTRIES`. An entry is the checksum of a finding or a kind with the name of its field, or a sign. */
export function noteText(trial: Trial, hasComputedFields = false): string | undefined {
  const { verdict, missing, kinds, rereads } = trial
  const entries = new Set(kinds)
  for (const finding of findings)
    for (const name of trial[finding]) entries.add(checksumOf(finding, name))
  if (hasComputedFields) entries.add(signs.computed)
  if ('issues' in verdict)
    entries.add(missing.length > 0 || verdict.issues.length === 0 ? signs.partial : signs.refused)
  return entries.size > entriesMax ? undefined : `${rereads.length}:${[...entries].join()}`
}

/** What an append has noted of its trial. */
export class TrialNote {
  readonly #rereads: number
  readonly #entries: ReadonlySet<string>

  constructor(text: string) {
    this.#rereads = Number.parseInt(text)
    this.#entries = new Set(text.split(/[:,]/).slice(1))
  }

  readonly wasInput: WasInput = (kind, name) => this.#entries.has(checksumOf(kind, name))

  /** False if a transform has renamed or dropped a required field. A later schema then misses it too. */
  get hadAllFields(): boolean {
    return !this.#entries.has(signs.partial)
  }

  get hadComputedFields(): boolean {
    return this.#entries.has(signs.computed)
  }

  isNew(finding: Finding, name: string): boolean {
    return !this.#entries.has(checksumOf(finding, name))
  }

  newFields(trial: Trial, kinds: readonly Finding[]): string[] {
    return kinds.flatMap((finding) => trial[finding].filter((name) => this.isNew(finding, name)))
  }

  /** True if a union has gone on to members that the append did not try. Their fields are not new. */
  triesMoreMembers({ rereads }: Trial): boolean {
    return rereads.length > this.#rereads
  }
}
