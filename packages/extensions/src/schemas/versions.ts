import type { LogEvent } from '@goethe/core'
import type { StandardSchemaV1 } from '@standard-schema/spec'
import type { Upcast, VersionedSchema } from './event-schema.js'
import type { OutputOf, SchemaOf } from './schema-log.js'

/** All versions of a schema. Pass it to `withSchemas`, or spread it into a definition with `tags`. */
export interface Versions<Schema extends AnySchema> {
  /** The present version. */
  readonly schema: Schema
  readonly upcasts: VersionedSchema['upcasts']
  /** The versions before the present one, from version 1 on. */
  readonly earlier: readonly StandardSchemaV1[]
  /** Adds a version. `upcast` turns an output of the version before into an output of the new one. */
  readonly next: <Next extends AnySchema>(
    schema: Next,
    upcast: (data: OutputOf<Schema>, event: LogEvent) => NoInfer<OutputOf<Next>>,
  ) => Versions<Next>
  /**
   * Adds a version for reading only: readers get its data, while appends and `tags` keep the version before.
   * Replace `prepare` with `next` one release later, when every running process can read the new version.
   * `output` is as in `SchemaWithOutput`, for the new version. A server needs `tags` to tag the events of callers
   * that already write the new version.
   */
  readonly prepare: <Next extends AnySchema>(
    schema: Next,
    upcast: (data: OutputOf<Schema>, event: LogEvent) => NoInfer<OutputOf<Next>>,
    options?: {
      readonly output?: SchemaOf<NoInfer<OutputOf<Next>>> | undefined
      readonly tags?: ((data: NoInfer<OutputOf<Next>>) => readonly string[]) | undefined
    },
  ) => PreparedVersions<Schema, Next>
}

/** All versions of a schema, the last of which the program reads but does not write yet. */
export interface PreparedVersions<Written extends AnySchema, Read extends AnySchema> {
  /** The version that appends write. */
  readonly schema: Written
  readonly upcasts: VersionedSchema['upcasts']
  /** The versions before the written one, from version 1 on. */
  readonly earlier: readonly StandardSchemaV1[]
  /** The version that readers get. */
  readonly prepared: {
    readonly schema: Read
    readonly upcast: Upcast
    readonly output?: AnySchema | undefined
    readonly tags?: ((data: never) => readonly string[]) | undefined
  }
}

// TypeScript 5 gives up on comparing a whole schema of arktype.
type AnySchema = { readonly '~standard': unknown }

/** Starts a list of versions with version 1. The compiler checks what each upcast gets and returns. */
export function versions<Schema extends AnySchema>(first: Schema): Versions<Schema> {
  return versionsOf(first, [], [])
}

function versionsOf<Schema extends AnySchema>(
  schema: Schema,
  earlier: readonly StandardSchemaV1[],
  upcasts: readonly Upcast[],
): Versions<Schema> {
  return {
    schema,
    earlier,
    upcasts,
    next: (next, upcast) =>
      versionsOf(next, [...earlier, schema as StandardSchemaV1], [...upcasts, upcast]),
    prepare: (next, upcast, options) => ({
      schema,
      earlier,
      upcasts,
      prepared: { schema: next, upcast, output: options?.output, tags: options?.tags },
    }),
  }
}
