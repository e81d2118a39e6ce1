import type { Method } from '@goethe/protocol'
import { ReceivedMessage } from './received-message.js'

/**
 * Converts a method to the form that grpc-js takes. Its requests are decoded at once, before the caller is known, so
 * their lists have the lowest limit of entries.
 */
export function methodDefinition<Request, Response>(method: Method<Request, Response>) {
  const { path, requestStream, responseStream, request, response } = method
  return {
    path,
    requestStream,
    responseStream,
    requestSerialize: (value: Request) => bufferOf(request.encode(value)),
    requestDeserialize: (bytes: Buffer) => new ReceivedMessage(method, bytes, 0).decode(),
    responseSerialize: (value: Response) => bufferOf(response.encode(value)),
    responseDeserialize: (bytes: Buffer) => response.decode(bytes),
  }
}

/** Like `methodDefinition`, but the handler gets each request as a `ReceivedMessage`. */
export function lazyDefinition<Request, Response>(
  method: Method<Request, Response>,
  messageBytesMax: number,
) {
  const requestDeserialize = (bytes: Buffer) => new ReceivedMessage(method, bytes, messageBytesMax)
  return { ...methodDefinition(method), requestDeserialize }
}

/** The name of the method, for metrics and spans. */
export function titleOf({ path }: { path: string }): string {
  return path.slice(path.lastIndexOf('/') + 1)
}

/** V8 keeps arrays of up to this many bytes in its heap. A view of one takes longer than a copy. */
const heapBytesMax = 64

function bufferOf(bytes: Uint8Array): Buffer {
  if (bytes.length <= heapBytesMax) return Buffer.from(bytes)
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
}
