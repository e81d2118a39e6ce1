/**
 * Limits the number of items in a request. An item of two bytes takes hundreds once it is parsed, so a limit
 * on bytes does not protect the memory of a server. The cost of a request estimates that memory.
 */
import { type DescField, type DescMessage, ScalarType } from '@bufbuild/protobuf'
import { GoetheError } from '@goethe/core'
import { MessageError, MessageReader, wireType } from './message-reader.js'

/** The bytes that each item costs. docs/reference/limits.md shows this table. */
export const itemCosts = {
  /** An append to one topic. */
  append: 2048,
  /** In addition, for an event with a given time, because the log lists it by that time. */
  time: 768,
  /** In addition, for each tag of such an event, because each has a list too. */
  timedTag: 128,
  /** In addition, for an event with a key. */
  key: 512,
  /** An event with more than a payload, or an item, type or tag of a query. */
  described: 512,
  /** A plain event, or another small object. */
  event: 256,
  /** A tag of an event, a value in its metadata, or an acknowledgement. */
  value: 64,
} as const

/** The messages that clients put together by themselves cost less than this. */
const costMaxLeast = 32 * 1024 * 1024

/** Twice as deep as the deepest valid request. */
const depthMax = 10

/** The highest cost of a request to a server with this `limits.messageBytesMax`. */
export function costMaxOf(messageBytesMax: number): number {
  return Math.max(2 * messageBytesMax, costMaxLeast)
}

export function tooManyItems(costMax: number): GoetheError {
  const countOf = (cost: number): string => Math.floor(costMax / cost).toLocaleString('en-US')
  return new GoetheError(
    'GOETHE_EVENT_TOO_LARGE',
    `The request has too many items. It can have about ${countOf(itemCosts.event)} events or ` +
      `${countOf(itemCosts.append)} appends, and fewer with types, tags, metadata, times, keys and conditions. Split it, or ` +
      'raise limits.messageBytesMax',
  )
}

/**
 * Returns the cost of a protobuf message without decoding it. Stops counting beyond `costMax`. Throws
 * MessageError.
 */
export function costOfMessage(desc: DescMessage, bytes: Uint8Array, costMax: number): number {
  return costOfFields(fieldCostsOf(desc), new MessageReader(bytes), costMax, 1, { ifTimed: 0 })
}

interface FieldCost {
  /** The cost each time the field occurs. */
  readonly each: number
  /** A bit for each wire type that the field can have. */
  readonly wireTypes: number
  /** The fields of a nested message, by their numbers. */
  readonly fields: readonly FieldCost[] | undefined
  /** Counts the values in JSON, or in a packed list. */
  readonly count: ((bytes: Uint8Array) => number) | undefined
  /** What the field is in an append or in one of its events. */
  readonly role: 'event' | 'tag' | 'time' | undefined
}

/**
 * Events and tags cost more if they have a time, but the time field may come after them, or in the enclosing message.
 * So that extra cost is collected here until a message ends, and is charged only if it had a time.
 */
interface DeferredCost {
  ifTimed: number
}

/** Decoders keep the fields that they do not know. */
const unknownField: FieldCost = {
  each: itemCosts.event,
  wireTypes: 0xff,
  fields: undefined,
  count: undefined,
  role: undefined,
}

function costOfFields(
  costs: readonly FieldCost[],
  reader: MessageReader,
  costMax: number,
  depth: number,
  deferred: DeferredCost,
): number {
  if (depth > depthMax) throw new MessageError('A message is nested too deeply')
  let cost = 0
  let ifTimed = 0
  let hasTime = false
  while (cost <= costMax) {
    const tag = reader.tag()
    if (tag === 0) break
    const { each, wireTypes, fields, count, role } = costs[tag >>> 3] ?? unknownField
    const hasLength = (tag & 7) === wireType.bytes
    // Generated decoders ignore the wire type, so they would find other fields than were counted.
    if ((wireTypes & (1 << (tag & 7))) === 0)
      throw new MessageError('A field has the wrong wire type')
    cost += each
    if (role === 'event') ifTimed += itemCosts.time
    else if (role === 'tag') ifTimed += itemCosts.timedTag
    else if (role === 'time') hasTime = true
    if (fields !== undefined) {
      const outer = reader.enter()
      cost += costOfFields(fields, reader, costMax - cost, depth + 1, deferred)
      if (role === 'event') ifTimed += deferred.ifTimed
      reader.leave(outer)
    } else if (count !== undefined && hasLength) cost += itemCosts.value * count(reader.view())
    else reader.skip(tag)
  }
  deferred.ifTimed = hasTime ? 0 : ifTimed
  return hasTime ? cost + ifTimed : cost
}

const costsByMessage = new WeakMap<DescMessage, FieldCost[]>()

function fieldCostsOf(desc: DescMessage): readonly FieldCost[] {
  let costs = costsByMessage.get(desc)
  if (costs === undefined) {
    // Registered first, because a message can contain itself.
    costsByMessage.set(desc, (costs = []))
    for (const field of desc.fields) {
      const fields = field.message && fieldCostsOf(field.message)
      costs[field.number] = {
        each: costOfField(field),
        wireTypes: wireTypesOf(field),
        fields,
        count: counterOf(field),
        role: roles[`${desc.name}.${field.name}`],
      }
    }
  }
  return costs
}

const roles: Readonly<Record<string, FieldCost['role']>> = {
  'AppendRequest.payloads': 'event',
  'AppendRequest.events': 'event',
  'AppendRequest.events_with_schedule': 'event',
  'AppendRequest.time': 'time',
  'AppendRequest.time_ms': 'time',
  'NewEvent.tags': 'tag',
  'NewEvent.time_ms': 'time',
}

function costOfField({ name, fieldKind, message, scalar, parent }: DescField): number {
  if (parent.name === 'NewEvent' && name === 'time_ms') return itemCosts.time
  if (parent.name === 'NewEvent' && name === 'key') return itemCosts.key
  if (message?.name === 'AppendRequest') return itemCosts.append
  if (fieldKind !== 'list') return message === undefined ? 0 : itemCosts.event
  if (message !== undefined || parent.name === 'QueryItem') return itemCosts.described
  return scalar === ScalarType.BYTES ? itemCosts.event : itemCosts.value
}

function wireTypesOf({ fieldKind, message, scalar }: DescField): number {
  const { STRING, BYTES, FIXED64, SFIXED64, DOUBLE, FIXED32, SFIXED32, FLOAT } = ScalarType
  const is = (...types: ScalarType[]): boolean => scalar !== undefined && types.includes(scalar)
  if (message !== undefined || fieldKind === 'map' || is(STRING, BYTES)) return 1 << wireType.bytes
  const packed = fieldKind === 'list' ? 1 << wireType.bytes : 0
  if (is(FIXED64, SFIXED64, DOUBLE)) return packed | (1 << wireType.fixed64)
  return packed | (1 << (is(FIXED32, SFIXED32, FLOAT) ? wireType.fixed32 : wireType.varint))
}

function counterOf(field: DescField): FieldCost['count'] {
  if (field.fieldKind === 'list' && field.packed) return countVarints
  return field.name === 'metadata' ? countJsonMarks : undefined
}

function countVarints(bytes: Uint8Array): number {
  let count = 0
  for (let at = 0; at < bytes.length; at++) if (bytes[at]! < 0x80) count++
  return count
}

/** Each nested value follows a comma or an opening bracket. Those in strings count too. */
function countJsonMarks(bytes: Uint8Array): number {
  let count = 0
  for (let at = 0; at < bytes.length; at++) {
    const byte = bytes[at]
    if (byte === 0x2c || byte === 0x5b || byte === 0x7b) count++
  }
  return count
}
