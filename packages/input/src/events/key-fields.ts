/** Makes the key of an event from the fields of --key-field. Stored keys depend on this form, so it must never change. */
import { hash } from 'node:crypto'
import { labelBytesMax } from '@goethe/core/internal/basics'
import { InputError } from '../input-error.js'
import type { InputRecord } from '../records/input-record.js'
import { type JsonObject, describeField, fieldOf } from './json-fields.js'
import { wrongField } from './wrong-field.js'

const rowFault = 'no key'

/** A spreadsheet writes a long id in this form, which many ids share. */
const roundedNumber = /^\d[.,]\d+E\+\d+$/

/**
 * The key of one field is its text, so a program can append with the same key. Several fields make a JSON array, because
 * `a` with `b,c` must differ from `a,b` with `c`. A text that the log would refuse as a key becomes its hash.
 * `isLater` adds an element for a local time that occurs for the second time, because the clocks have gone back.
 */
export function keyOf(
  json: JsonObject,
  fields: readonly string[],
  record: InputRecord,
  isLater: boolean,
): string {
  const parts = fields.map((field) => partOf(json, field, record))
  if (isLater) parts.push('later')
  const text = parts.length === 1 ? parts[0]! : JSON.stringify(parts)
  const fits = Buffer.byteLength(text) <= labelBytesMax && !/[\p{Cc}\p{Cs}]/u.test(text)
  return fits ? text : `sha256:${hash('sha256', JSON.stringify(parts))}`
}

function partOf(json: JsonObject, field: string, record: InputRecord): string {
  const found = fieldOf(json, field)
  if (typeof found === 'boolean') return String(found)
  if (typeof found !== 'string' || found.trim() === '') {
    const fault = `no key: its field '${field}' is ${describeField(found)}, but should be text or a number`
    throw wrongField(json, field, record, fault, rowFault)
  }
  if (!record.isRow || !roundedNumber.test(found)) return found
  throw new InputError(
    `${record.place} has no key: its field '${field}' is ${found}, which has probably lost digits`,
    { advice: 'Export this column as text, with all its digits', rowFault },
  )
}
