/** Keeps an import with keys from doubling the rows that an earlier one has stored without keys, or with other ones. */
import type { EventLogApi, TopicDescription } from '@goethe/core'
import { entriesOf } from '../appending/batch.js'
import { isKeyConflict, isRowRefusal } from '../appending/row-refusal.js'
import { wouldStore } from '../appending/trial-append.js'
import type { InputEvent } from '../events/new-event.js'
import { hasSameValues, millisecondOf } from '../events/row-content.js'
import { InputError } from '../input-error.js'
import { StoredRows } from './stored-rows.js'

/**
 * Returns a function that takes the rows of a topic with events. Each payload must be its whole row, so that an equal event
 * should have the row's key. The first such event decides for all. Without times, only the first row is compared.
 *
 * It returns true for a row that the topic has with its key, but in another form, because the log would refuse that row.
 */
export function refusingUnkeyed(
  log: EventLogApi,
  stored: TopicDescription,
): (row: InputEvent, place: string) => Promise<boolean> {
  let rows: StoredRows | undefined = new StoredRows(log, stored, 0n)

  const findAtStart = async (row: InputEvent): Promise<number | undefined> => {
    const start = await log.seek(stored.topic, 'start')
    return start && hasSameValues(row, start) ? start.sequence : undefined
  }

  return async (event, place) => {
    if (rows === undefined) return false
    const { time } = event
    const found = await (time === undefined
      ? findAtStart(event)
      : ((await rows.take(event, millisecondOf(time))) ??
        rows.takeSameValues(event, millisecondOf(time))))
    if (time === undefined) rows = undefined
    if (found === undefined) return false
    const batch = [{ event, place, sequence: undefined }]
    try {
      if (!(await wouldStore(log, entriesOf(batch)))) {
        rows = undefined
        return false
      }
    } catch (error) {
      if (!isRowRefusal(error, batch)) throw error
      // The append itself names a row that a schema refuses.
      return isKeyConflict(error)
    }
    rows = undefined
    throw new InputError(
      `${place} is already imported, as event #${found} of ${stored.topic}, but not with this key`,
      {
        advice:
          'Pass the same --key-field options as before, in their order. If that import had none, pass --resume instead. To append such rows again, pass --add',
        concernsAllRows: true,
      },
    )
  }
}
