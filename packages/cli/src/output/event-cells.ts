/** The fields of an event as the cells of a table. */
import type { LogEvent } from '@goethe/core'
import type { TimeZone } from '@goethe/core/internal/arguments'
import {
  base64Of,
  compactJson,
  elementsOfJson,
  isJson,
  membersOfJson,
  textOf,
} from '@goethe/protocol/text'
import { type PayloadForm, onOneLine, payloadCell } from './payload.js'
import { formatZonedTime } from './zoned-time.js'

interface CellStyle {
  readonly form: PayloadForm
  readonly timeZone: TimeZone | undefined
}

type Cell = (event: LogEvent, style: CellStyle) => string

const plainCells = new Map<string, Cell>([
  ['time', ({ time }, { timeZone }) => formatZonedTime(time, timeZone)],
  ['topic', ({ topic }) => topic],
  ['sequence', ({ sequence }) => String(sequence)],
  ['id', ({ id }) => String(id)],
  ['type', ({ type }) => type ?? ''],
  ['tags', ({ tags }) => (tags.length === 0 ? '' : JSON.stringify(tags))],
  ['metadata', ({ attributes }) => onOneLine(attributes?.metadataJson ?? '')],
  ['payload', ({ payload }, { form }) => payloadCell(payload, form)],
  ['payloadBase64', ({ payload }) => base64Of(payload)],
])

export const defaultFields: readonly string[] = [
  'time',
  'topic',
  'sequence',
  'type',
  'tags',
  'payload',
]

/** The fields that are no paths, for messages. */
export const fieldList: string = [...plainCells.keys()].join(', ')

export function isField(name: string): boolean {
  return plainCells.has(name) || /^(data|metadata)\../s.test(name)
}

/** Returns a cell for each field. */
export function cellsOf(event: LogEvent, fields: readonly string[], style: CellStyle): string[] {
  let data: Members | undefined
  let metadata: Members | undefined
  return fields.map((field) => {
    const plain = plainCells.get(field)
    if (plain !== undefined) return plain(event, style)
    const members = field.startsWith('data.')
      ? (data ??= membersOfText(textOf(event.payload)))
      : (metadata ??= membersOfText(event.attributes?.metadataJson))
    return cellOfJson(jsonAt(members, field.slice(field.indexOf('.') + 1)))
  })
}

/** The values of an object or an array. They stay JSON text, so that numbers keep all their digits. */
type Members = ReadonlyMap<string, string>

function membersOfText(text: string | undefined): Members {
  return text !== undefined && isJson(text) ? membersOf(text.trim()) : new Map()
}

function membersOf(json: string): Members {
  if (json.startsWith('{')) return membersOfJson(json)
  const elements = json.startsWith('[') ? elementsOfJson(json) : []
  return new Map(elements.map((element, index) => [String(index), element]))
}

/** A name may have dots at each level. The whole path comes first, and then the shortest name. */
function jsonAt(members: Members, path: string): string | undefined {
  let found = members.get(path)
  for (let dot = -1; found === undefined && (dot = path.indexOf('.', dot + 1)) !== -1;) {
    const inner = members.get(path.slice(0, dot))
    found = inner && jsonAt(membersOf(inner), path.slice(dot + 1))
  }
  return found
}

function cellOfJson(json: string | undefined): string {
  if (json === undefined || json === 'null') return ''
  return json.startsWith('"') ? (JSON.parse(json) as string) : compactJson(json)
}
