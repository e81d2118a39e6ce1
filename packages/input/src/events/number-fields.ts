/** Turns the text in the fields of --number-field into JSON numbers. */
import { elementsOfJson, membersOfJson, textOf } from '@goethe/protocol/text'
import { InputError } from '../input-error.js'
import type { InputRecord } from '../records/input-record.js'
import { type JsonObject, describeField, namesOfPath, valueAt } from './json-fields.js'
import {
  type DecimalMark,
  currencySign,
  decimalMarks,
  numberLengthMax,
  numberOf,
} from './written-number.js'
import { wrongField } from './wrong-field.js'

export interface NumberOptions {
  numberField?: string[]
  /** Default: each number may have either mark, and one with two readings is refused. */
  decimalMark?: DecimalMark
}

/** The names that lead to a field, and the JSON of its new value. */
type Change = readonly [names: readonly string[], json: string]

/** What a bad row has, in words that fit all rows with this fault. */
const rowFault = 'no valid number'

export class NumberFields {
  readonly #paths: readonly string[]
  readonly #mark: DecimalMark | undefined
  /** The first sign of a currency in each field. */
  readonly #currencies = new Map<string, string>()
  /** The paths that no event has had so far. */
  readonly unseen: Set<string>

  constructor({ numberField = [], decimalMark }: NumberOptions) {
    this.unseen = new Set(numberField)
    this.#paths = [...this.unseen]
    this.#mark = decimalMark
  }

  /** Returns the fields of a record with their numbers. */
  inFields(json: JsonObject, record: InputRecord): JsonObject {
    const text = changed(json.text, this.#changesIn(json, record))
    const value = JSON.parse(text) as JsonObject['value']
    return { text, value, repeatedColumns: json.repeatedColumns }
  }

  /** Returns the whole record with its numbers. */
  inPayload(json: JsonObject, record: InputRecord): Uint8Array {
    const changes = this.#changesIn(json, record)
    if (changes.length === 0) return record.payload
    const { repeatedColumns } = json
    const stored = changes.map(([[name, ...rest], value]): Change => {
      return [[repeatedColumns?.storedNameOf(name!) ?? name!, ...rest], value]
    })
    return Buffer.from(changed(record.json?.text ?? textOf(record.payload)!, stored))
  }

  #changesIn(json: JsonObject, record: InputRecord): Change[] {
    const changes: Change[] = []
    for (const path of this.#paths) {
      const names = namesOfPath(json, path)
      const found = valueAt(json, names)
      if (found === undefined && record.isRow && typeof json.value[names[0]!] !== 'object')
        throw wrongField(json, path, record, `no column '${path}'`, rowFault)
      if (found === undefined) continue
      this.unseen.delete(path)
      if (found !== null && typeof found !== 'number')
        changes.push([names, this.#jsonOf(found, path, record)])
    }
    return changes
  }

  #jsonOf(found: unknown, path: string, { place }: InputRecord): string {
    const written = typeof found === 'string' ? found.trim() : undefined
    if (written === '') return 'null'
    const isShort = written !== undefined && written.length <= numberLengthMax
    const [sign = ''] = (isShort ? currencySign.exec(written) : undefined) ?? []
    const text = isShort ? written.replace(sign, '') : undefined
    const [withPoint, withComma] = decimalMarks.map((mark) =>
      text === undefined || mark !== (this.#mark ?? mark) ? undefined : numberOf(text, mark),
    )
    const json = withPoint ?? withComma
    if (json === undefined) {
      const mark = this.#mark === undefined ? '' : ` with the decimal mark '${this.#mark}'`
      throw new InputError(
        `${place} has no number${mark}: its field '${path}' is ${describeField(found)}`,
        {
          advice:
            'Write the number without a unit, or leave the value empty. To keep the field as text, leave out its --number-field',
          rowFault,
        },
      )
    }
    if (sign !== '') this.#checkCurrency(sign.trim(), path, place)
    if (json === (withComma ?? json)) return json
    // The row is not bad, so --skip-bad-rows must not leave it out.
    throw new InputError(
      `${place} has a number with two readings: its field '${path}' is ${describeField(found)}`,
      {
        advice: `Pass --decimal-mark '.' if it means ${withPoint}, or --decimal-mark ',' if it means ${withComma}`,
        concernsAllRows: true,
      },
    )
  }

  /** A number loses its currency, so all numbers of a field must have the same one. */
  #checkCurrency(sign: string, path: string, place: string): void {
    const first = this.#currencies.getOrInsert(path, sign)
    if (sign === first) return
    throw new InputError(
      `${place} has ${sign} in its field '${path}', but an earlier row has ${first}`,
      {
        advice: 'Put the currency into a field of its own, or leave out this --number-field',
        concernsAllRows: true,
      },
    )
  }
}

function changed(text: string, changes: readonly Change[]): string {
  const whole = changes.find(([names]) => names.length === 0)
  if (whole !== undefined) return whole[1]
  const changedAt = (name: string, part: string): string => {
    const own = changes.filter(([names]) => names[0] === name)
    if (own.length === 0) return part
    return changed(
      part,
      own.map(([names, json]) => [names.slice(1), json]),
    )
  }
  if (text.startsWith('['))
    return `[${elementsOfJson(text)
      .map((part, index) => changedAt(String(index), part))
      .join()}]`
  const members = Array.from(membersOfJson(text), ([name, part]) => {
    return `${JSON.stringify(name)}:${changedAt(name, part)}`
  })
  return `{${members.join()}}`
}
