/** SuperJSON splits a value into readable JSON and the types of those parts that JSON lacks. Plain JSON has no such part. */
import { bytesOfBase64 } from '@goethe/core/internal/text'
import { SuperJSON, type SuperJSONResult } from 'superjson'
import { type Bytes, bytesOfClass, classOfBytes, contentOf, isBytes, kindOf } from './bytes.js'

export type Types = SuperJSONResult['meta']

/** SuperJSON refuses these keys, although data may have them. */
const reservedKeys = ['__proto__', 'constructor', 'prototype']

const codec = createCodec()

/** The value must come from `storableValue` or from the journal. */
export function encoded(value: unknown): { json: unknown; types?: Types } {
  if (isPlainJson(value)) return { json: value }
  const { json, meta } = codec.serialize(value)
  // A copy shares no objects. SuperJSON also notes equal bigints here, and cannot follow their paths into 'entries'.
  delete meta?.referentialEqualities
  return { json, types: meta }
}

/** It changes `json` in place. */
export function decoded(json: unknown, types: Types): unknown {
  return codec.deserialize({ json, meta: types } as SuperJSONResult, { inPlace: true })
}

function isPlainJson(value: unknown): boolean {
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return true
  if (typeof value !== 'object') return Number.isFinite(value)
  if (Array.isArray(value)) return value.every(isPlainJson)
  return kindOf(value) === 'Object' && Object.values(value).every(isPlainJson)
}

function createCodec(): SuperJSON {
  const own = new SuperJSON()
  // SuperJSON itself writes null. A reader that ignores the types must miss the property instead.
  own.registerCustom(
    {
      isApplicable: (value): value is undefined => value === undefined,
      serialize: () => undefined,
      deserialize: () => undefined,
    },
    'undefined',
  )
  own.registerCustom<Bytes, [string, string]>(
    {
      isApplicable: isBytes,
      serialize: (bytes) => [classOfBytes(bytes), contentOf(bytes).toBase64()],
      deserialize: ([name, text]) => bytesOfClass(name, bytesOfBase64(text)),
    },
    'bytes',
  )
  own.registerCustom(
    {
      isApplicable: (value): value is Date =>
        value instanceof Date && Number.isNaN(value.getTime()),
      serialize: () => null,
      deserialize: () => new Date(NaN),
    },
    'invalid date',
  )
  own.registerCustom<object, [string, never][]>(
    {
      isApplicable: (value): value is object =>
        kindOf(value) === 'Object' && reservedKeys.some((key) => Object.hasOwn(value, key)),
      serialize: (value) => Object.entries(value) as [string, never][],
      deserialize: (entries) => Object.fromEntries(entries),
    },
    'entries',
  )
  return own
}
