/** What schemas do with the events that the callers of a server send. */
import { ArgumentError, type NewEvent, type Payload } from '@goethe/core'
import { describeValue } from '@goethe/core/contract'
import type { EventSchema } from './event-schema.js'
import { markName, outputVersion } from './output-mark.js'

type Check = (event: Payload | NewEvent) => Payload | NewEvent

/** An event whose type has no schema passes, because callers have no other log for such events. */
export function checkOfCallers(schemas: ReadonlyMap<string, EventSchema>, check: Check): Check {
  return (event) => {
    const { type, metadata } = event as NewEvent
    const schema = schemas.get(type ?? '')
    if (schema === undefined) return event
    refuseOtherForms(type!, schema.version, { ...metadata })
    try {
      return check(event)
    } catch (cause) {
      if (cause instanceof ArgumentError) throw cause
      // The server would report any other error as a bug of its own.
      throw new ArgumentError(`The schema of '${type}' or its 'tags' threw for this data`, {
        cause,
      })
    }
  }
}

export async function refuseImport(): Promise<never> {
  throw new ArgumentError(
    "This server has schemas, which cannot check an import. Call importFrom() on the application's own log",
  )
}

/** A caller may have schemas of its own. The check would transform their output again, or give it a wrong version. */
function refuseOtherForms(type: string, present: number, metadata: Record<string, unknown>): void {
  // Version 1 has no field, so only a mark reveals it.
  const version = metadata['schemaVersion'] ?? (metadata[markName] === undefined ? present : 1)
  if (version === present) return
  throw new ArgumentError(
    version === outputVersion(present)
      ? `An event '${type}' has the output of its schema, which the server would transform again. Send the input: ` +
          "append without 'exact', and copy no 'schemaVersion' into the metadata"
      : `An event '${type}' must have version ${present} of its schema, which the server checks; ` +
          `its metadata names version ${describeValue(version)}`,
  )
}
