/** One old output, and what the present schema says of it. */
import { type Field, fieldsBeyond } from './data-fields.js'
import { type WasInput, withTexts } from './input-kinds.js'
import { changesOf, fieldOf, isEqual, nameOf } from './output-changes.js'
import { decodeOutput, encodeOutput } from './output-json.js'
import { type Trial, TrialNote, asJson, trialOf } from './output-trial.js'
import { type Run, type Verdict, isBroken, issuesOf } from './verdict.js'

/** A stored output, or what upcasts have made of one. */
export interface OldOutput {
  readonly value: unknown
  /** The output before any upcast. */
  readonly stored: unknown
  /** Names the event, as the beginning of a sentence. */
  readonly subject: string
  readonly isUpcast: boolean
  /** The schema of the append returned this output for the stored JSON too. */
  readonly wasOwnInput: boolean
  /** What the append has noted of its trial, if anything. */
  readonly note?: string | undefined
}

/** How the result of the schema differs from the old output. */
export interface Differences {
  readonly added: readonly Field[]
  readonly lost: readonly string[]
  /** The fields with another value of the same type. */
  readonly changed: readonly string[]
  readonly retyped: readonly string[]
}

export class Comparison {
  readonly old: OldOutput
  readonly #run: Run
  #note: TrialNote | undefined
  #trial: Trial | undefined

  constructor(old: OldOutput, run: Run) {
    this.old = old
    this.#run = run
  }

  get note(): TrialNote | undefined {
    const text = this.old.note
    return text === undefined ? undefined : (this.#note ??= new TrialNote(text))
  }

  get #wasInput(): WasInput | undefined {
    return this.old.wasOwnInput ? undefined : this.note?.wasInput
  }

  /** False for a result of an upcast that the log could not store, such as a circle. Nothing else works then. */
  get isPossible(): boolean {
    try {
      encodeOutput(this.old.value)
      return true
    } catch {
      return false
    }
  }

  get trial(): Trial {
    const { value } = this.old
    return (this.#trial ??= trialOf(this.#run, value, asJson(value), this.#wasInput))
  }

  /**
   * A field may take a Date as text or as it is. So it counts as refused only if it takes neither. The JSON comes
   * first, as in an append, because a union may choose another member for a Date.
   */
  verdict(): Verdict {
    const { value } = this.old
    const ofJson = this.#run(withTexts(asJson(value), this.#wasInput))
    const keepsTypes = (output: unknown): boolean =>
      isEqual(value, output) || !changesOf(value, output).some((one) => one.isRetyped)
    if ('output' in ofJson && keepsTypes(ofJson.output)) return ofJson
    const asItIs = this.#run(copyOf(value))
    if ('output' in asItIs)
      return 'issues' in ofJson || isEqual(asItIs.output, value) ? asItIs : ofJson
    if ('output' in ofJson || asItIs.issues.length === 0) return ofJson
    if (ofJson.issues.length === 0) return asItIs
    const names = new Set(issuesOf(ofJson).map(fieldOf))
    return { issues: issuesOf(asItIs).filter((issue) => names.has(fieldOf(issue))) }
  }

  /** True if the output says with `undefined` that the field has no value. */
  isSet({ places }: Field): boolean {
    return places.every(({ path }) => isBroken(this.old.value, path))
  }

  /** The new fields that an upcast has left out. */
  unsetFields(): string[] {
    return this.trial.absentFields
      .filter((field) => !this.isSet(field) && (this.note?.isNew('absent', field.name) ?? true))
      .map(({ name }) => name)
  }

  differences(output: unknown): Differences {
    const { value } = this.old
    const changes = changesOf(value, output)
    const names = (isRetyped: boolean): string[] =>
      changes.filter((one) => one.isRetyped === isRetyped).map(({ path }) => nameOf(path))
    return {
      added: fieldsBeyond(output, value),
      lost: fieldsBeyond(value, output).map(({ name }) => name),
      changed: names(false),
      retyped: names(true),
    }
  }
}

/** A transform may change its argument. */
export function copyOf(value: unknown): unknown {
  const { json, kinds } = encodeOutput(value)
  return decodeOutput(json, kinds)
}
