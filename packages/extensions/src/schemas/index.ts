export { NewerVersionError, SchemaError } from './schema-error.js'
export { withSchemas } from './with-schemas.js'
export { type PreparedVersions, type Versions, versions } from './versions.js'
export type {
  PlainSchema,
  SchemaWithOutput,
  TaggedSchema,
  Upcast,
  VersionedSchema,
} from './event-schema.js'
export type {
  CheckedAppends,
  CheckedDelivery,
  CheckedMethods,
  CheckedNewEvent,
  CheckedShape,
  CheckedTransaction,
  EventSchemas,
  SchemaLog,
  SchemaOptions,
  StrictShape,
} from './schema-log.js'
export type { StandardSchemaV1, StandardTypedV1 } from '@standard-schema/spec'
