/**
 * Hand-written codec for the positions of most pages and seeks: the start or the end (`edge`), an id, a sequence or a
 * time.
 */
import type { Position } from '../gen/goethe/v1/read_pb.js'
import type { MessageReader } from '../fields/message-reader.js'
import { type MessageWriter, textFieldSize, varintSize } from '../fields/message-writer.js'

const fields = { edge: 0x08, id: 0x11, sequence: 0x18, after: 0x21, time: 0x32 } as const

export type UsualPosition = Position & { at: { case: keyof typeof fields } }

/** False if the position needs the generated codec. */
export function isUsual(position: Position): position is UsualPosition {
  const { at } = position
  if (at.case === 'time') return true
  if (at.case === 'id' || at.case === 'after') return BigInt.asUintN(64, at.value) === at.value
  if (at.case !== 'edge' && at.case !== 'sequence') return false
  return at.value >= 0 && at.value <= Number.MAX_SAFE_INTEGER
}

export function positionSize({ at }: UsualPosition): number {
  if (at.case === 'time') return textFieldSize(at.value)
  return 1 + (at.case === 'id' || at.case === 'after' ? 8 : varintSize(Number(at.value)))
}

/** Writes the position with its length. */
export function writePosition(writer: MessageWriter, position: UsualPosition): void {
  const { at } = position
  const tag = fields[at.case]
  writer.varint(positionSize(position))
  if (at.case === 'time') writer.textField(tag, at.value)
  else if (at.case === 'id' || at.case === 'after') writer.fixed64Field(tag, at.value)
  else writer.varint(tag).varint(Number(at.value))
}

/** Returns undefined if the position needs the generated codec. */
export function readPosition(reader: MessageReader): Position | undefined {
  const outer = reader.enter()
  const at = readField(reader)
  if (at === undefined || reader.tag() !== 0) return undefined
  reader.leave(outer)
  return { $typeName: 'goethe.v1.Position', at }
}

function readField(reader: MessageReader): Position['at'] | undefined {
  switch (reader.tag()) {
    case fields.edge:
      return { case: 'edge', value: Number(BigInt.asIntN(32, reader.uint64())) }
    case fields.id:
      return { case: 'id', value: reader.fixed64() }
    case fields.sequence:
      return { case: 'sequence', value: reader.uint64() }
    case fields.after:
      return { case: 'after', value: reader.fixed64() }
    case fields.time:
      return { case: 'time', value: reader.string() }
    default:
      return undefined
  }
}
