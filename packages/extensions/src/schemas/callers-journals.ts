/**
 * A journal of workflows may share a type, such as `Started`, with a schema. A server cannot exempt the journal of a
 * client, because each caller could then claim to write one. So it only makes sure that no schema changes such an event.
 */
import { ArgumentError, type NewEvent } from '@goethe/core'
import { dataOfJson, jsonOf } from './data-fields.js'
import { isSameOutput } from './same-output.js'
import { withAdvice } from './schema-error.js'

const journalType =
  /^(?:Quiet)?(?:Started|Woken|CancelRequested|Retried|Resumed|Waiting|Retrying|Progress|Done|Completed|Failed|Cancelled|Swept|TriggerSet)$/
const journalTag = /^(?:run|journal|trigger):/
const typesWithoutData = ['Created', 'SweepDue']

/** The tag by which an event looks like one of a journal. */
function journalTagOf({ type = '', tags = [] }: NewEvent): string | undefined {
  return journalType.test(type) ? tags.find((one) => journalTag.test(one)) : undefined
}

function looksLikeJournal(event: NewEvent): boolean {
  if (journalTagOf(event) !== undefined) return true
  return typesWithoutData.includes(event.type ?? '') && jsonOf(event) === ''
}

export function isJournalType(type = ''): boolean {
  return journalType.test(type) || typesWithoutData.includes(type)
}

/** Returns the result of `check`. Its errors get the remedy if the event looks like one of a journal. */
export function keepingJournals(event: NewEvent, check: (event: NewEvent) => NewEvent): NewEvent {
  if (!looksLikeJournal(event)) return check(event)
  const [type, tag] = [event.type, journalTagOf(event)]
  try {
    const checked = check(event)
    if (tag === undefined || isSameOutput(dataOf(event), dataOf(checked))) return checked
    if (check({ ...event, tags: [] }).tags?.includes(tag)) return checked
    throw new ArgumentError(
      `The schema of '${type}' would change an event whose type and tag are those of a journal. ` +
        `If the event is your own, let 'tags' of the schema return '${tag}'`,
    )
  } catch (error) {
    throw withAdvice(
      error,
      `If workflows have sent this event, rename your type '${type}', or connect them to a second server around the log without schemas`,
    )
  }
}

function dataOf(event: NewEvent): unknown {
  return dataOfJson(jsonOf(event))
}
