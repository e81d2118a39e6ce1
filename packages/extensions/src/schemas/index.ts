export { SchemaError } from './schema-error.js'
export { withSchemas } from './with-schemas.js'
export type { TaggedSchema, Upcast, VersionedSchema } from './event-schema.js'
export type {
  CheckedDelivery,
  CheckedNewEvent,
  CheckedShape,
  EventSchemas,
  SchemaLog,
  SchemaOptions,
  StrictShape,
} from './schema-log.js'
