/** Reads the lists and objects that databases write as text into the cells of a table. */
import { isReadableJson } from '../json/json-depth.js'
import type { JsonObject } from './json-fields.js'

/**
 * Returns a row in which JSON objects, JSON arrays and PostgreSQL's arrays are values instead of text.
 * `{}` may be either: in the columns of `lists` it is an empty list.
 */
export function withCellValues(row: JsonObject, lists: readonly string[]): JsonObject {
  const members = Object.entries(row.value).map(([name, cell]) => {
    const json = jsonOfCell(String(cell), lists.includes(name))
    return `${JSON.stringify(name)}:${json ?? JSON.stringify(cell)}`
  })
  const text = `{${members.join(',')}}`
  return {
    text,
    value: JSON.parse(text) as JsonObject['value'],
    repeatedColumns: row.repeatedColumns,
  }
}

/** Returns the JSON of a list, an object or null; undefined for any other cell. */
export function jsonOfCell(cell: string, isList: boolean): string | undefined {
  const list = isList ? postgresArrayOf(cell) : undefined
  if (list !== undefined) return JSON.stringify(list)
  return cell === 'null' || (/^\s*[{[]/.test(cell) && isReadableJson(cell)) ? cell : undefined
}

/** Parses an array of one dimension, such as `{order:1,"two words",NULL}`. */
function postgresArrayOf(cell: string): (string | null)[] | undefined {
  if (!cell.startsWith('{') || !cell.endsWith('}')) return undefined
  const inner = cell.slice(1, -1)
  const element = /(?:"([^"\\]*(?:\\.[^"\\]*)*)"|([^",{}\\]+))(?:,(?!$)|$)/sy
  const elements: (string | null)[] = []
  while (element.lastIndex < inner.length) {
    const [found, quoted, plain] = element.exec(inner) ?? []
    if (found === undefined) return undefined
    elements.push(plain === 'NULL' ? null : (plain ?? quoted!.replaceAll(/\\(.)/gs, '$1')))
  }
  return elements
}
