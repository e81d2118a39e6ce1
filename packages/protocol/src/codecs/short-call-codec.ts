/** Hand-written codec for a short call: a unary call, such as Seek, that is sent on the stream ReadPages. */
import type { ShortCall } from '../gen/goethe/v1/read_pb.js'
import type { MessageReader } from '../fields/message-reader.js'
import { type MessageWriter, bytesFieldSize, textFieldSize } from '../fields/message-writer.js'

const fields = { method: 0x0a, request: 0x12 } as const

export function callSize({ method, request }: ShortCall): number {
  const methodBytes = method === '' ? 0 : textFieldSize(method)
  return methodBytes + (request.length === 0 ? 0 : bytesFieldSize(request.length))
}

/** Writes the call with its length. */
export function writeCall(writer: MessageWriter, call: ShortCall): void {
  writer.varint(callSize(call))
  if (call.method !== '') writer.textField(fields.method, call.method)
  if (call.request.length > 0) writer.bytesField(fields.request, call.request)
}

/** Returns undefined if the call needs the generated codec. */
export function readCall(reader: MessageReader): ShortCall | undefined {
  const outer = reader.enter()
  let method = ''
  let request: Uint8Array | undefined
  for (let tag = reader.tag(); tag !== 0; tag = reader.tag()) {
    if (tag === fields.method) method = reader.string()
    else if (tag === fields.request) request = reader.view()
    else return undefined
  }
  reader.leave(outer)
  return { $typeName: 'goethe.v1.ShortCall', method, request: request ?? new Uint8Array() }
}
