import { LogEvent } from '@goethe/core'
import type { EventSchema } from './event-schema.js'
import type { NewerVersionError } from './schema-error.js'
import { allowCopies } from '@goethe/core/internal/support'

/** A stored event whose data is checked by a schema when a program asks for it. */
export class CheckedEvent extends LogEvent {
  readonly #stored: LogEvent
  readonly #schema: EventSchema
  #read: { readonly data: unknown } | undefined
  #wasAsked = false

  constructor(stored: LogEvent, schema: EventSchema) {
    super(stored.id, stored.sequence, stored.topic, stored.payload, stored.attributes)
    this.#stored = stored
    this.#schema = schema
  }

  /** The output of the schema. Throws SchemaError if the stored data does not match it. */
  override get data(): unknown {
    // A test framework's copy has no private fields, and shows the stored data.
    if (!(#schema in (this as object))) return super.data
    this.#wasAsked = true
    this.#read ??= { data: this.#schema.read(this.#stored) }
    return this.#read.data
  }

  /** The error that `data` of an event throws if newer code has written it. */
  static newerVersionErrorOf(event: LogEvent): NewerVersionError | undefined {
    return #schema in event ? event.#schema.newerVersionErrorOf(event.#stored) : undefined
  }

  /** The object that the wrapped log has returned for an event. Any other value stays as it is. */
  static storedOf<Value>(event: Value): Value | LogEvent {
    return event instanceof CheckedEvent && #stored in event ? event.#stored : event
  }

  /** Whether the program has asked for `data` of an event. */
  static wasAsked(event: LogEvent): boolean {
    return #wasAsked in event && event.#wasAsked
  }
}

allowCopies(CheckedEvent)
