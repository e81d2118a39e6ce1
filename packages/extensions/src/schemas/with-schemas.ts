import {
  ArgumentError,
  type AppendOptions,
  type BasicLogApi,
  type DisposableReader,
  LogEvent,
  type NewEvent,
  type Payload,
  type TimeInput,
} from '@goethe/core'
import {
  type SchemaHooks,
  checkedEventKey,
  checkedNewEventKey,
  needsTypesKey,
  uncheckedKey,
} from '@goethe/core/internal/api'
import { isNamedByProgram } from '@goethe/core/internal/append'
import { checkAwaited, describeValue } from '@goethe/core/internal/arguments'
import { mapEvents } from '../new-events.js'
import { mapEntry, mapScheduled } from '../scheduled-events.js'
import { servableWrapper } from '../served-layer.js'
import { type Appends, replacedAppends } from '../with-appends.js'
import { withMembers } from '../with-members.js'
import { type Check, checkOfCallers, refuseImport } from './callers-events.js'
import { checkedConsumer } from './checked-consumer.js'
import { CheckedEvent } from './checked-event.js'
import { checkedNewEvent } from './checked-new-event.js'
import { type SchemaDefinition, type TypeSchemas, schemasOf } from './event-schema.js'
import { mappedReader } from './mapped-reader.js'
import { withProducerDigest } from './producer-digest.js'
import type { EventSchemas, SchemaLog, SchemaOptions, WithTypedTags } from './schema-log.js'
import { storedInput } from './stored-input.js'
import { storedOutput } from './stored-output.js'
import { withGivenContent, withGivenFingerprint } from './given-content.js'

/**
 * Returns the log with checks: it appends only events that match the schema of their type, and
 * gives them their defaults and their declared tags. Readers get the output of that schema as `data`. It also
 * checks the events of `within(transaction)`. All other methods are those of the log, which can still be used without checks.
 */
export function withSchemas<
  Log extends BasicLogApi,
  const Schemas extends EventSchemas,
  Strict extends boolean = false,
  Bare = unknown,
>(
  log: Log,
  definitions: Schemas & WithTypedTags<Bare>,
  { strict, exact = true, requireVersion = false, journals }: SchemaOptions<Strict> = {},
): SchemaLog<Log, Schemas, Strict> {
  checkAwaited(log)
  const schemas = new Map<string, TypeSchemas>()
  for (const [type, definition] of Object.entries<SchemaDefinition>(definitions))
    schemas.set(type, schemasOf(type, definition))
  for (const [name, value] of Object.entries({ exact, requireVersion })) {
    if (typeof value !== 'boolean')
      throw new ArgumentError(`'${name}' must be true or false; got ${describeValue(value)}`)
  }
  if (journals !== undefined && !Array.isArray(journals))
    throw new ArgumentError(`'journals' must be a list of topics; got ${describeValue(journals)}`)
  const formOf = exact ? storedOutput : storedInput
  // An event with `uncheckedKey` needs no schema. A workflow's journal shares its writes with the application's events.
  const checkedOne = (
    event: Payload | NewEvent,
    topic = '',
    time?: TimeInput,
  ): Payload | NewEvent =>
    uncheckedKey in Object(event) ? event : checkedNewEvent(schemas, formOf, event, topic, time)
  const checked = (event: LogEvent): LogEvent => {
    if (strict && event.redacted !== undefined) return event
    const schema = schemas.get(event.type ?? '')?.read
    return schema ? new CheckedEvent(event, schema) : event
  }

  const methods: Partial<BasicLogApi> & SchemaHooks = {
    [checkedEventKey]: checked,
    [checkedNewEventKey]: checkedOne,
    ...replacedAppends(log, (original) => checkedAppends(original, checkedOne)),
    async scheduled(topics, options) {
      return (await log.scheduled(topics, options)).map((waiting) => {
        const event = checked(
          new LogEvent(0n, 0, waiting.topic, waiting.payload, waiting.attributes),
        )
        return withMembers(waiting, {
          get data() {
            return event.data
          },
        })
      })
    },
    read: (topics, options) =>
      mappedReader(log.read(topics, options), checked) as DisposableReader<never>,
    async seek(topic, position, options) {
      const event = await log.seek(topic, position, options)
      return event && checked(event)
    },
    cursor(...args) {
      const cursor = log.cursor(...args)
      return withMembers(cursor, {
        read: (options) => mappedReader(cursor.read(options), checked),
        // The cursor recognizes an event of a fenced read by its object.
        commit: (event, ...rest) => cursor.commit(CheckedEvent.storedOf(event), ...rest),
      })
    },
    consumer: (topics, name, options) =>
      checkedConsumer(log.consumer(topics, name, options), checked, options?.onWarning),
  }
  // A server uses the log below this wrapper, and replaces only these members for its callers.
  const forCallers = (served: Appends): object => ({
    ...(strict && { [needsTypesKey]: true }),
    importFrom: refuseImport,
    ...checkedAppends(
      served,
      checkOfCallers(schemas, formOf, { strict: Boolean(strict), requireVersion, journals }),
    ),
  })
  return servableWrapper(log, methods, forCallers) as unknown as SchemaLog<Log, Schemas, Strict>
}

function checkedAppends(log: Appends, check: Check): Appends {
  const checkIn =
    (topic: string, conditions: Pick<AppendOptions, 'time' | 'producer'> | undefined) =>
    (event: Payload | NewEvent, ownTopic?: string) => {
      const time = (event as NewEvent | undefined)?.time ?? conditions?.time
      const checked = check(event, ownTopic ?? topic, time)
      // The log compares a retry with the stored event, but a schema may generate new defaults each time. So the event
      // gets a digest of what the program gave: for the program's own producer, or else for the event's key.
      return isNamedByProgram(conditions?.producer ?? undefined)
        ? withProducerDigest(event, checked)
        : withGivenFingerprint(topic, event, checked)
    }
  return {
    async append(topic, events, options) {
      const checkedOne = checkIn(topic, options)
      const [payloads, checkedOptions] = [
        mapEvents(events, checkedOne),
        mapScheduled(options, checkedOne),
      ]
      if (checkedOptions?.idempotencyKey === undefined)
        return log.append(topic, payloads, checkedOptions)
      const given = {
        topic,
        payloads: events,
        schedule: options!.schedule,
        unschedule: checkedOptions.unschedule,
      }
      return log.append(topic, payloads, withGivenContent(checkedOptions, [given]))
    },
    schedule: async (topic, event, options) => log.schedule(topic, check(event, topic), options),
    async appendAll(entries, options) {
      const checkedEntries = entries.map((entry) => mapEntry(entry, checkIn(entry?.topic, entry)))
      if (options?.idempotencyKey === undefined) return log.appendAll(checkedEntries, options)
      return log.appendAll(checkedEntries, withGivenContent(options, entries))
    },
  }
}
