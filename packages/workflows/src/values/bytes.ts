/** Buffers, typed arrays and ArrayBuffers keep their classes in the journal. */

export type Bytes = ArrayBuffer | ArrayBufferView

const views: Readonly<Record<string, new (buffer: ArrayBuffer) => ArrayBufferView>> = {
  BigInt64Array,
  BigUint64Array,
  DataView,
  Float32Array,
  Float64Array,
  Int8Array,
  Int16Array,
  Int32Array,
  Uint8Array,
  Uint8ClampedArray,
  Uint16Array,
  Uint32Array,
}

/** A browser has no Buffer, and gets a Uint8Array instead. */
const runtime = globalThis as {
  Buffer?: { isBuffer(value: unknown): boolean; from(buffer: ArrayBuffer): Uint8Array }
}

/** The built-in class of a value. Unlike `instanceof`, this works for objects of another realm, such as Jest's sandbox. */
export function kindOf(value: unknown): string {
  return Object.prototype.toString.call(value).slice('[object '.length, -1)
}

export function isBytes(value: unknown): value is Bytes {
  return ArrayBuffer.isView(value) || kindOf(value) === 'ArrayBuffer'
}

export function classOfBytes(bytes: Bytes): string {
  return runtime.Buffer?.isBuffer(bytes) ? 'Buffer' : kindOf(bytes)
}

export function contentOf(bytes: Bytes): Uint8Array {
  return ArrayBuffer.isView(bytes)
    ? new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength)
    : new Uint8Array(bytes)
}

/** Copies the content into an instance of the class with this name. */
export function bytesOfClass(name: string, content: Uint8Array): Bytes {
  const { buffer } = new Uint8Array(content)
  if (name === 'ArrayBuffer') return buffer
  if (name === 'Buffer' && runtime.Buffer !== undefined) return runtime.Buffer.from(buffer)
  return new (views[name] ?? Uint8Array)(buffer)
}

export function copyOfBytes(bytes: Bytes): Bytes {
  return bytesOfClass(classOfBytes(bytes), contentOf(bytes))
}
