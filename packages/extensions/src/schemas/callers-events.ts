/**
 * Checks the events that callers send to a server whose log has schemas. Unlike the program's own appends, these may
 * have any declared version, and may belong to the workflow journal of a client.
 */
import { ArgumentError, type NewEvent, type Payload, type TimeInput } from '@goethe/core'
import { checkTime } from '@goethe/core/internal/append'
import { cloudEventType } from '../cloudevents/media-type.js'
import { isJournalType, keepingJournals } from './callers-journals.js'
import { checkedInItsVersion, refuseUnnamedVersion } from './callers-versions.js'
import { refuseUnreadable, unknownTypeError } from './checked-new-event.js'
import type { TypeSchemas } from './event-schema.js'
import { withAdvice } from './schema-error.js'
import type { FormOf } from './stored-form.js'

export type Check = (
  event: Payload | NewEvent,
  topic: string,
  time?: TimeInput,
) => Payload | NewEvent

interface CallerRules {
  readonly strict: boolean
  readonly requireVersion: boolean
  readonly journals?: readonly string[] | undefined
}

/** Without `strict`, an event whose type has no schema passes, because callers have no other log for such events. */
export function checkOfCallers(
  types: ReadonlyMap<string, TypeSchemas>,
  formOf: FormOf,
  { strict, requireVersion, journals = ['workflows'] }: CallerRules,
): Check {
  return (given, topic, time) => {
    const { type, metadata } = given as NewEvent
    const schemas = types.get(type ?? '')
    if (schemas === undefined) {
      if (!strict || (isJournalType(type) && journals.includes(topic))) return given
      const refusal = unknownTypeError(types, type)
      const advice = `If '${topic}' is a journal of workflows, list it in the option 'journals' of withSchemas`
      throw isJournalType(type) ? withAdvice(refusal, advice) : refusal
    }
    if (Reflect.get(metadata ?? {}, 'datacontenttype') === cloudEventType) {
      throw new ArgumentError(
        `The schema of '${type}' describes the data, but this payload is a whole CloudEvent. ` +
          'Add onlyData=true to the URL, or send it in the binary mode',
      )
    }
    const id = time === undefined ? undefined : checkTime(time, undefined)
    return keepingJournals(given as NewEvent, (event) => {
      try {
        if (requireVersion) refuseUnnamedVersion(schemas.read, event, topic)
        const checked = checkedInItsVersion(schemas, formOf, event, topic, id)
        refuseUnreadable(schemas.read, checked, topic, id)
        return checked
      } catch (cause) {
        if (cause instanceof ArgumentError) throw cause
        // The server would report any other error as a bug of its own.
        const message = `The schema of '${type}', an upcast or its 'tags' threw for this data`
        throw new ArgumentError(message, { cause })
      }
    })
  }
}

export async function refuseImport(): Promise<never> {
  throw new ArgumentError(
    "This server has schemas, which cannot check an import. Call importFrom() on the application's own log",
  )
}
