/**
 * The schema of one type of event, with its versions: how a program declares it, and how a read gets an event's data.
 *
 * By default, an append stores the output of the schema, with a "mark" in the metadata that says so. A read upcasts
 * such an output and checks it, but does not transform it again. An event without a mark has an input, on which the
 * read runs the schema. An output is its "own input" if the schema gives it back when it runs on that output's JSON.
 */
import { ArgumentError, type LogEvent } from '@goethe/core'
import { describeValue } from '@goethe/core/internal/arguments'
import { isPromise } from '@goethe/core/internal/support'
import type { StandardSchemaV1 } from '@standard-schema/spec'
import { dataOfJson } from './data-fields.js'
import { type OldOutput, OutputCheck } from './output-check.js'
import { copyOf, differencesOf, fitOf } from './output-fit.js'
import { type Kinds, decodeOutput, encodeOutput } from './output-json.js'
import { type OutputMark, markOf, outputVersion } from './output-mark.js'
import { refuseUnmasked } from './relayed-event.js'
import { isSameOutput } from './same-output.js'
import { NewerVersionError, SchemaError, asRefusal } from './schema-error.js'
import { type Run, nameOf, runOf } from './verdict.js'

/**
 * Turns data of one version of a schema into data of the next one. It gets an output and returns an output. For an
 * event that was appended without schemas or with `exact: false`, it gets an input and returns an input. The compiler checks
 * only the upcasts that `versions` takes.
 */
export type Upcast = (data: any, event: LogEvent) => unknown

/** A schema that had other versions before. */
export interface VersionedSchema<Schema extends StandardSchemaV1 = StandardSchemaV1> {
  /** The present version. */
  readonly schema: Schema
  /**
   * Functions that convert data from version 1 to 2, from 2 to 3, and so on up to the present one. Appended
   * events store their version as `schemaVersion` in the metadata; without it, an event has version 1.
   */
  readonly upcasts: readonly Upcast[]
}

/** A schema whose events get their tags from their data. */
export interface TaggedSchema<Schema extends StandardSchemaV1 = StandardSchemaV1> {
  readonly schema: Schema
  /** Returns the tags for the output of the schema. An append adds them to those that the event has. */
  readonly tags: (data: never) => readonly string[]
  /** As in `VersionedSchema`. Default: none. */
  readonly upcasts?: readonly Upcast[] | undefined
}

/** A schema with a second one, which checks what readers get. */
export interface SchemaWithOutput<Schema extends StandardSchemaV1 = StandardSchemaV1> {
  readonly schema: Schema
  /**
   * Describes the output of `schema`, and must not transform it. A read runs it on each stored output and on what
   * upcasts make of one, and throws SchemaError if that does not match. An append requires it if `schema` changes
   * or refuses its own output, as when a transform renames a field, or turns euros into cents.
   */
  readonly output: StandardSchemaV1
  /** As in `VersionedSchema`. Default: none. */
  readonly upcasts?: readonly Upcast[] | undefined
}

/** Means the same as the schema alone. */
export interface PlainSchema {
  readonly schema: StandardSchemaV1
  readonly tags?: never
  readonly upcasts?: never
  readonly output?: never
}

/** What a program declares about one type of event. */
export type SchemaDefinition =
  | StandardSchemaV1
  | PlainSchema
  | VersionedSchema
  | TaggedSchema
  | SchemaWithOutput

interface Declared extends Partial<TaggedSchema & SchemaWithOutput> {
  readonly earlier?: readonly StandardSchemaV1[]
  /** A next version that only readers get so far, while appends keep the present one. */
  readonly prepared?: {
    readonly schema: StandardSchemaV1
    readonly upcast: Upcast
    readonly output?: StandardSchemaV1
    readonly tags?: TaggedSchema['tags']
  }
}

/** The schemas for appends and for reads of one type. They differ if the program has used `prepare`. */
export interface TypeSchemas {
  readonly written: EventSchema
  readonly read: EventSchema
}

export function schemasOf(type: string, definition: SchemaDefinition): TypeSchemas {
  const { prepared, ...declared }: Declared = isSchema(definition) ? {} : (definition ?? {})
  const written = new EventSchema(type, definition, prepared && 'earlier')
  if (prepared === undefined) return { written, read: written }
  const { schema, output, earlier = [], upcasts = [] } = declared
  if (output !== undefined) {
    throw new ArgumentError(
      `Readers of '${type}' get the prepared version, so 'output' must describe that one. Pass it as ` +
        'prepare(schema, upcast, { output })',
    )
  }
  const next = {
    ...declared,
    schema: prepared.schema,
    output: prepared.output,
    tags: prepared.tags,
    earlier: [...earlier, schema],
    upcasts: [...upcasts, prepared.upcast],
  }
  return { written, read: new EventSchema(type, next, 'prepared') }
}

/** The schema of one type of event, with its versions. */
export class EventSchema {
  /** Runs the present schema for a trial, which must not throw. */
  readonly run: Run
  readonly #type: string
  readonly #schema: StandardSchemaV1
  readonly #upcasts: readonly Upcast[]
  readonly #tags: TaggedSchema['tags'] | undefined
  readonly #output: StandardSchemaV1 | undefined
  /** The schemas of the earlier versions, if the program has used `versions`. */
  readonly #earlier: readonly StandardSchemaV1[] | undefined
  readonly #check: OutputCheck
  readonly #isEarlier: boolean

  /** Throws ArgumentError for anything that is not a schema. Readers get a later version than an 'earlier' one. */
  constructor(type: string, definition: SchemaDefinition, role?: 'earlier' | 'prepared') {
    const given: Declared = isSchema(definition)
      ? { schema: definition, upcasts: [] }
      : (definition ?? {})
    // Beside `schema` alone, an unknown property is probably a misspelled one.
    const isPlain = Object.keys(given).length === 1
    const { schema, tags, output, earlier, upcasts = (tags ?? output ?? isPlain) && [] } = given
    if (!isSchema(schema) && Array.isArray((schema as Declared | undefined)?.earlier)) {
      throw new ArgumentError(
        `The result of versions() cannot be the 'schema' of '${type}'. Spread it into the definition: ` +
          '{ ...versions(first).next(second, upcast), tags }',
      )
    }
    if (!isSchema(schema) || !Array.isArray(upcasts)) {
      throw new ArgumentError(
        `The schema of '${type}' must be a Standard Schema, such as one of zod, valibot or arktype, or ` +
          `{ schema } with tags or upcasts; got ${describeValue(definition)}`,
      )
    }
    if (tags !== undefined && typeof tags !== 'function') {
      throw new ArgumentError(
        `'tags' of '${type}' must be a function from data to tags; got ${describeValue(tags)}`,
      )
    }
    if (output !== undefined && !isSchema(output)) {
      throw new ArgumentError(
        `'output' of '${type}' must be a Standard Schema; got ${describeValue(output)}`,
      )
    }
    if (earlier !== undefined && (earlier.length !== upcasts.length || !earlier.every(isSchema))) {
      throw new ArgumentError(
        `Each version of '${type}' must have a Standard Schema. Add versions with 'next', and leave 'upcasts' as it is`,
      )
    }
    this.#output = output
    this.#earlier = earlier
    this.run = runOf(schema)
    const form = role === 'prepared' ? role : upcasts.length > 0 ? 'versions' : 'schema'
    this.#check = new OutputCheck(type, schema, form)
    this.#isEarlier = role === 'earlier'
    this.#tags = tags
    this.#type = type
    this.#schema = schema
    this.#upcasts = upcasts as readonly Upcast[]
  }

  /** The present version: 1 for a schema without upcasts. */
  get version(): number {
    return this.#upcasts.length + 1
  }

  get hasTags(): boolean {
    return this.#tags !== undefined
  }

  /** The schema of an earlier version, if the program has used `versions`. Its tags are those of the upcast data. */
  earlierVersion(version: number, upcast: (data: unknown) => unknown): EventSchema | undefined {
    const schema = this.#earlier?.[version - 1]
    if (schema === undefined) return undefined
    const tags = (data: unknown): readonly string[] => this.tagsOf(upcast(data))
    const upcasts = this.#upcasts.slice(0, version - 1)
    return new EventSchema(this.#type, { schema, tags, upcasts }, 'earlier')
  }

  /** Functions that run the schemas of the versions after the first, as far as the program has declared them. */
  get laterSchemas(): ((data: unknown) => unknown)[] {
    const all = [...(this.#earlier ?? []), this.#schema]
    return all.slice(1).map((schema) => (data) => this.validate(data, 'The data', schema))
  }

  /** Turns data of a version into data of the present one. */
  upcast(old: unknown, version: number, event: LogEvent): unknown {
    return this.#upcasts.slice(version - 1).reduce((data, upcast) => upcast(data, event), old)
  }

  /** Returns the output of the schema for a value. Throws SchemaError if the value does not match. */
  validate(value: unknown, subject: string, schema = this.#schema): unknown {
    const result = schema['~standard'].validate(value)
    if (isPromise(result)) {
      // zod also answers with a promise if a transform throws. Unhandled, it would end the program.
      result.catch(() => undefined)
      throw new ArgumentError(
        `The schema of '${this.#type}' is asynchronous, or one of its functions threw for this data; use a ` +
          'synchronous schema that returns its issues',
      )
    }
    if (result.issues) throw new SchemaError(subject, result.issues)
    return result.value
  }

  /** Throws ArgumentError if a read could not check this output of an append, or would change it. */
  assertCheckable(value: unknown, inputJson: string, isOwnInput: boolean): void {
    if (this.#output !== undefined) this.#assertDescribed(value, this.#output)
    else if (!isOwnInput && !this.#isEarlier) this.#check.assertKept(value, dataOfJson(inputJson))
  }

  /**
   * Throws ArgumentError if the schema would drop or change a field of a copied event, as a schema does that masks
   * secrets. The copy must have a valid mark, and a read must have accepted it.
   */
  assertCopyable(copy: LogEvent): void {
    const mark = markOf(copy)!
    const earlier = this.#earlier?.[mark.version - 1]
    const stored = outputOf(copy, mark, 'The copy')
    const value = earlier ? stored : this.upcast(stored, mark.version, copy)
    if (!earlier && this.#output !== undefined) this.#assertDescribed(value, this.#output)
    const mayRefuse = earlier !== undefined || this.#output !== undefined
    refuseUnmasked(copy, earlier ? runOf(earlier) : this.run, value, mayRefuse)
  }

  /** Returns the declared tags of an event with a valid mark. */
  tagsOfCopy(copy: LogEvent): readonly string[] {
    if (this.#tags === undefined) return []
    try {
      return this.tagsOf(this.tryRead(copy, 'The copy'))
    } catch (error) {
      // The version before a prepared one has no `output`, so it may be unable to check the data.
      if (!(error instanceof SchemaError)) throw error
      const mark = markOf(copy)!
      return this.tagsOf(this.upcast(outputOf(copy, mark, 'The copy'), mark.version, copy))
    }
  }

  /** Throws ArgumentError unless `output` only adds defaults to a value. */
  #assertDescribed(value: unknown, schema: StandardSchemaV1): void {
    const subject = `In a check with 'output', the data of an event '${this.#type}'`
    let output: unknown
    try {
      output = this.validate(copyOf(value), subject, schema)
    } catch (error) {
      throw asRefusal(error)
    }
    const change = differencesOf(value, output).find(({ how }) => how !== 'added')
    if (change === undefined) return
    throw new ArgumentError(
      change.how === 'lost'
        ? `'output' of '${this.#type}' must describe all fields of the data, but it drops ${nameOf(change)}`
        : `'output' of '${this.#type}' must not transform the data, but it changes ${nameOf(change)}`,
    )
  }

  /** Returns the declared tags for the output of the schema. */
  tagsOf(data: unknown): readonly string[] {
    if (this.#tags === undefined) return []
    const tags: unknown = this.#tags(data as never)
    if (Array.isArray(tags)) return tags as readonly string[]
    throw new ArgumentError(
      `'tags' of '${this.#type}' must return an array of strings; got ${describeValue(tags)}`,
    )
  }

  /** Returns the data of a stored event in its present version. Throws SchemaError if it is wrong. */
  read(event: LogEvent): unknown {
    try {
      return this.#read(event, this.#subjectOf(event), true)
    } catch (error) {
      // A default or an upcast may supply data for a redacted event. Otherwise it has none.
      if (event.redacted !== undefined) return undefined
      throw error
    }
  }

  /** True if a read runs an upcast or `output`, which may refuse data that the schema of its version has accepted. */
  get hasReadSteps(): boolean {
    return this.version > 1 || this.#output !== undefined
  }

  /** Like `read`, for an event that is not stored yet. It gives no warning, because each is given only once, and should name a stored event. */
  tryRead(event: LogEvent, subject: string): unknown {
    return this.#read(event, subject, false)
  }

  /** Returns the error that `read` throws if newer code has written the event. It does not run the schema. */
  newerVersionErrorOf(event: LogEvent): NewerVersionError | undefined {
    if (event.redacted !== undefined) return undefined
    return this.#errorIfNewer(event, versionOf(event, markOf(event)))
  }

  #errorIfNewer(event: LogEvent, version: unknown): NewerVersionError | undefined {
    if (!Number.isSafeInteger(version) || Number(version) <= this.version) return undefined
    return new NewerVersionError(this.#subjectOf(event), this.#type, Number(version), this.version)
  }

  #subjectOf(event: LogEvent): string {
    // An event that waits for its time has no id yet.
    const which = event.sequence === 0 ? 'scheduled event' : `event ${event.id}`
    return `The ${which} '${this.#type}' of topic '${event.topic}'`
  }

  #read(event: LogEvent, subject: string, mayWarn: boolean): unknown {
    const mark = markOf(event)
    const version = versionOf(event, mark)
    // An output that the schema would change has a `schemaVersion` such as '2 (output)'. A valid mark gives the number.
    if (version === outputVersion(this.version)) return this.#unchanged(event, subject)
    if (!Number.isSafeInteger(version) || Number(version) < 1 || Number(version) > this.version) {
      const message = `version ${describeValue(version)} is unknown; the present one is ${this.version}`
      throw this.#errorIfNewer(event, version) ?? new SchemaError(subject, [{ message, path: [] }])
    }
    const isUpcast = Number(version) < this.version
    const present = (stored: unknown): unknown => this.upcast(stored, Number(version), event)
    if (mark !== undefined) {
      const wasOwnInput = event.metadata?.['schemaVersion'] !== outputVersion(mark.version)
      const value = present(outputOf(event, mark, subject))
      return this.#checked({ value, subject, isUpcast, wasOwnInput }, mayWarn)
    }
    const earlier = this.#earlier?.[Number(version) - 1]
    if (earlier === undefined) return this.validate(present(event.data), subject)
    const output = this.validate(event.data, subject, earlier)
    const wasOwnInput = hasJson(output, event.data) || isKeptBy(earlier, output)
    const value = present(output)
    return this.#checked({ value, subject, isUpcast, wasOwnInput }, mayWarn)
  }

  #checked(old: OldOutput, mayWarn: boolean): unknown {
    if (this.#output === undefined) return this.#check.checked(old, mayWarn)
    const output = this.validate(old.value, old.subject, this.#output)
    return this.#check.described(old, runOf(this.#output), output, mayWarn)
  }

  /**
   * Reads an event whose version says that it has an output, but whose mark is not valid. The metadata may be a copy on
   * new data, or the payload an output that a program has edited. Nothing tells which, so the schema must not change
   * it.
   */
  #unchanged(event: LogEvent, subject: string): unknown {
    const output = this.validate(event.data, subject)
    if (hasJson(output, event.data)) return output
    const message =
      'its metadata comes from an event with a stored output, and the schema would change its data. ' +
      "If the data is an input, append it without the copied 'schemaVersion' and 'schemaoutput'"
    throw new SchemaError(subject, [{ message, path: [] }])
  }
}

function versionOf(event: LogEvent, mark: OutputMark | undefined): unknown {
  return mark?.version ?? event.metadata?.['schemaVersion'] ?? 1
}

function hasJson(output: unknown, json: unknown): boolean {
  try {
    return isSameOutput(encodeOutput(output).json, json)
  } catch {
    // The log could not store this output.
    return false
  }
}

function isKeptBy(schema: StandardSchemaV1, output: unknown): boolean {
  try {
    const fit = fitOf(runOf(schema), output)
    return 'output' in fit && fit.differences.length === 0
  } catch {
    // The log could not store this output.
    return false
  }
}

function outputOf(event: LogEvent, { kinds }: OutputMark, subject: string): unknown {
  try {
    const json = event.payload.length === 0 ? undefined : event.json()
    return kinds === '' ? json : decodeOutput(json, JSON.parse(kinds) as Kinds)
  } catch {
    throw new SchemaError(subject, [
      { message: 'its payload does not match the schema mark in its metadata', path: [] },
    ])
  }
}

function isSchema(value: unknown): value is StandardSchemaV1 {
  const mayBe = (typeof value === 'object' && value !== null) || typeof value === 'function'
  return mayBe && '~standard' in value
}
