import { InputError } from '../input-error.js'
import type { InputRecord } from '../records/input-record.js'
import { withArrayAdvice } from './array-advice.js'
import { type JsonObject, adviceOnFields, fieldOf, namesOfPath } from './json-fields.js'

/** Returns the error for a field that a record lacks, or whose value does not fit. */
export function wrongField(
  json: JsonObject,
  field: string,
  record: InputRecord,
  fault: string,
  rowFault: string,
): InputError {
  const isMissing = !Object.hasOwn(json.value, namesOfPath(json, field)[0]!)
  const advice = isMissing ? adviceOnFields(json, record) : 'Correct or remove the row'
  const mayHoldEvents = !record.isRow && fieldOf(json, field) === undefined
  return new InputError(`${record.place} has ${fault}`, {
    advice: mayHoldEvents ? () => withArrayAdvice(advice, json, field) : advice,
    concernsAllRows: isMissing && record.isRow === true,
    rowFault,
  })
}
