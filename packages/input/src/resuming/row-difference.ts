/** Tells whether an event that does not equal a row may be that row all the same, and words the refusal. */
import type { LogEvent } from '@goethe/core'
import { dateText } from '../times/field-time.js'
import { InputError } from '../input-error.js'
import type { InputEvent } from '../events/new-event.js'
import { hasSameContent, hasSamePayload, millisecondOf } from '../events/row-content.js'

/** Two time zones are at most this far apart. */
export const zoneShiftMsMax = 26 * 3_600_000

/** Another zone or format shifts a time by a multiple of this. */
const shiftStepMs = 15 * 60_000

export interface Difference {
  readonly row: InputEvent
  readonly place: string
  readonly event: LogEvent
  /**
   * - `edited`: the row has the event's time, or none.
   * - `shifted`: it has the event's payload, but its time was read in another way.
   * - `moved`: a release up to 0.13 has given it the next free id, because the log had later events.
   */
  readonly kind: 'edited' | 'shifted' | 'moved'
}

/** Returns undefined if the event has nothing to do with the row. `hasTimeInPayload` is true if equal payloads prove equal times. */
export function differenceOf(
  row: InputEvent,
  place: string,
  event: LogEvent,
  hasTimeInPayload: boolean,
): Difference | undefined {
  const shiftMs = row.time === undefined ? 0 : event.time.getTime() - millisecondOf(row.time)
  if (shiftMs === 0) return { row, place, event, kind: 'edited' }
  if (shiftMs > 0 && hasNextFreeId(event, row) && (event.redacted || hasSameContent(row, event)))
    return { row, place, event, kind: 'moved' }
  const isShifted = hasSamePayload(row, event) && (hasTimeInPayload || shiftMs % shiftStepMs === 0)
  return isShifted ? { row, place, event, kind: 'shifted' } : undefined
}

/** Such an id gives the event its time, and does not have the nanoseconds of the row. */
function hasNextFreeId({ id, time }: LogEvent, row: InputEvent): boolean {
  return millisecondOf(id) === time.getTime() && (id - row.time!) % 1000n !== 0n
}

const otherEventsAdvice =
  'If the events of the topic come from elsewhere, pass --resume --add, which appends each row that the log lacks'

const adviceOnDots =
  'Only its type, its tags or its metadata differ. Up to release 0.11, an import did not find a nested field whose name ' +
  'has dots. To continue such an import, leave out the option for that field. '

/** `offersChanges` is true if --allow-changed may help. */
export function differenceError(
  { row, place, event, kind }: Difference,
  offersChanges: boolean,
): InputError {
  const stored = `event #${event.sequence} of ${event.topic}`
  if (kind === 'shifted') {
    const fault = `${place} has the time ${dateText(row.time!)}, but ${stored} has its payload and the time ${event.time.toISOString()}`
    const advice = `Pass the same --time-format and --time-zone as before. If the stored times are wrong, delete the topic, and import it again. ${otherEventsAdvice}`
    return new InputError(fault, { advice, concernsAllRows: true })
  }
  const advice =
    (kind === 'edited' && hasSamePayload(row, event) ? adviceOnDots : '') +
    (offersChanges
      ? 'If it is the same input, and its source has edited imported rows but removed none, also pass --allow-changed. '
      : '') +
    'Otherwise pass the files and the options of that import, with the --resume-after that it printed, if any. ' +
    (row.time === undefined
      ? 'Or remove all rows that the log has from the input, and import only the new ones with --add'
      : otherEventsAdvice)
  return new InputError(
    `${place} differs from ${stored} in the log: this is not the input of the interrupted import`,
    { advice, concernsAllRows: true },
  )
}
