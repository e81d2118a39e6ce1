/** Reads the fields of events that are JSON objects. */
import { metadataDepthMax } from '@goethe/core/internal/basics'
import { elementsOfJson, membersOfJson, textOf } from '@goethe/protocol/text'
import type { InputRecord } from '../records/input-record.js'
import { InputError } from '../input-error.js'
import { checkJsonDepth } from '../json/json-depth.js'
import { refuseRemark } from '../lines/remarks.js'
import type { RepeatedColumns } from '../records/repeated-columns.js'

/** A JSON object, and its text, in which numbers keep all their digits. */
export interface JsonObject {
  readonly value: Readonly<Record<string, unknown>>
  readonly text: string
  readonly repeatedColumns?: RepeatedColumns | undefined
}

/** Parses a record that must be a JSON object. */
export function jsonObjectOf({ payload, place, row, json }: InputRecord): JsonObject {
  if (json !== undefined) return json
  checkJsonDepth(payload, place)
  const text = (textOf(payload) ?? '').trim()
  const rowFault = 'no valid JSON object'
  let value: unknown
  try {
    value = JSON.parse(text)
  } catch (cause) {
    // A line that looks like a comment or a Markdown fence gets an error of its own.
    refuseRemark(text, place, 'JSON')
    throw new InputError(`${place} is not JSON`, {
      advice: /^[{[]/.test(text)
        ? `It starts like JSON: ${(cause as Error).message.replaceAll(/\s+/g, ' ')}`
        : 'If it is a table with a header, pass --format csv. For one without a header, pass --delimiter CHARACTER and --columns NAMES. ' +
          'For lines of plain text, such as an access log, goethe import --help has a recipe. ' +
          'To leave out such lines, pass --skip-lines COUNT, --skip-footer COUNT or --comment PREFIX',
      cause,
      rowFault,
    })
  }
  if (typeof value !== 'object' || value === null) {
    throw new InputError(`${place} is not a JSON object, so it has no fields`, { rowFault })
  }
  const repeatedColumns = row?.table.repeatedColumns
  if (repeatedColumns === undefined) return { value: value as Record<string, unknown>, text }
  const renamed = repeatedColumns.renamed(value)
  return { value: renamed, text: JSON.stringify(renamed), repeatedColumns }
}

/**
 * Splits the path of a field, such as `data.created`. A name may have dots at each level. The whole path comes first, and
 * then the shortest names.
 */
export function namesOfPath({ value, repeatedColumns }: JsonObject, path: string): string[] {
  const names = Object.hasOwn(value, path) ? [path] : namesIn(value, path)
  if (names === undefined) repeatedColumns?.refuseAmbiguous(path)
  return names ?? path.split('.')
}

function namesIn(value: unknown, path: string): string[] | undefined {
  if (typeof value !== 'object' || value === null) return undefined
  for (let dot = -1; (dot = path.indexOf('.', dot + 1)) !== -1;) {
    const name = path.slice(0, dot)
    if (!Object.hasOwn(value, name)) continue
    const rest = namesIn((value as JsonObject['value'])[name], path.slice(dot + 1))
    if (rest !== undefined) return [name, ...rest]
  }
  return Object.hasOwn(value, path) ? [path] : undefined
}

/** Returns the value of a field, or undefined if it is missing. */
export function valueAt({ value }: JsonObject, names: readonly string[]): unknown {
  let found: unknown = value
  for (const name of names) {
    if (typeof found !== 'object' || found === null || !Object.hasOwn(found, name)) return undefined
    found = (found as Record<string, unknown>)[name]
  }
  return found
}

/**
 * Like `valueAt`, but returns numbers as text, because JavaScript cannot distinguish
 * 1234567890123456789 from 1234567890123456790.
 */
export function fieldAt(json: JsonObject, names: readonly string[]): unknown {
  const found = valueAt(json, names)
  return typeof found === 'number' ? textAt(json, names) : found
}

/** Returns the field with this name or path. Numbers are text. */
export function fieldOf(json: JsonObject, path: string): unknown {
  const own = json.value[path]
  if (typeof own === 'string') return own
  return fieldAt(json, namesOfPath(json, path))
}

/** Returns the text of an existing field, as it was written. */
export function textAt({ text }: JsonObject, names: readonly string[]): string {
  let found = text
  for (const name of names) {
    found = found.startsWith('[')
      ? elementsOfJson(found)[Number(name)]!
      : membersOfJson(found).get(name)!
  }
  return found
}

/** Lists the fields that a record has, for a user who has named another one. */
export function adviceOnFields({ value }: JsonObject, { isRow }: InputRecord): string {
  const names = Object.keys(value)
    .join(', ')
    .replaceAll(/\p{Cc}/gu, ' ')
    .slice(0, 300)
  if (!isRow) return `Its fields are ${names}`
  const advice = `The columns are ${names}. If that is not the header, pass --skip-lines COUNT or --columns NAMES`
  if (Object.keys(value).length > 1) return advice
  return `${advice}. If the rows have several values, name the character between them, as in --delimiter ' '`
}

/** Describes the value of a field for a message. */
export function describeField(value: unknown): string {
  if (value === undefined) return 'missing'
  if (!isDeeperThan(metadataDepthMax, value)) return JSON.stringify(value).slice(0, 60)
  return `${Array.isArray(value) ? 'a list' : 'an object'} with more than ${metadataDepthMax} levels`
}

/** `JSON.parse` reads any depth, but `JSON.stringify` overflows the stack. */
export function isDeeperThan(levels: number, value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false
  return levels === 0 || Object.values(value).some((part) => isDeeperThan(levels - 1, part))
}
