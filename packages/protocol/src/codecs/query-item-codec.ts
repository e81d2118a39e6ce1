/** Hand-written codec for an item of a query. */
import type { EventQueryItem } from '@goethe/core'
import type { QueryItem } from '../gen/goethe/v1/read_pb.js'
import type { MessageReader } from '../fields/message-reader.js'
import { type MessageWriter, textFieldSize } from '../fields/message-writer.js'

const fields = { types: 0x0a, tags: 0x12 } as const

export function itemSize({ types = [], tags = [] }: EventQueryItem): number {
  let size = 0
  for (const type of types) size += textFieldSize(type)
  for (const tag of tags) size += textFieldSize(tag)
  return size
}

/** Writes the size of the item, and then its fields. */
export function writeItem(writer: MessageWriter, item: EventQueryItem): void {
  writer.varint(itemSize(item))
  for (const type of item.types ?? []) writer.textField(fields.types, type)
  for (const tag of item.tags ?? []) writer.textField(fields.tags, tag)
}

export function readItem(reader: MessageReader): QueryItem {
  const outer = reader.enter()
  const types: string[] = []
  const tags: string[] = []
  for (let tag = reader.tag(); tag !== 0; tag = reader.tag()) {
    if (tag === fields.types) types.push(reader.string())
    else if (tag === fields.tags) tags.push(reader.string())
    else reader.skip(tag)
  }
  reader.leave(outer)
  return { $typeName: 'goethe.v1.QueryItem', types, tags }
}
