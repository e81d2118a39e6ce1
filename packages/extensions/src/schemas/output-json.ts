/**
 * Writes the output of a schema as ordinary JSON, which any program can read. A second value tells which parts were
 * something else, such as a Date.
 */
import { isObject } from './same-output.js'

/**
 * What a JSON value stands for: a name of `leaves`, a Map or a Set with the kinds of its list, one kind for each member
 * that is not null, or the kinds of some members by their keys. Null is plain JSON. Events store this form.
 */
export type Kinds =
  | null
  | string
  | readonly ['Map' | 'Set' | 'each', Kinds]
  | { readonly [key: string]: Kinds }

interface Encoded {
  readonly json: unknown
  readonly kinds: Kinds
}

const leaves = new Map<string, (json: unknown) => unknown>([
  ['undefined', () => undefined],
  ['-0', () => -0],
  ['number', (json) => Number(textOf(json))],
  ['bigint', (json) => BigInt(textOf(json))],
  ['Date', (json) => new Date(textOf(json))],
  ['Uint8Array', (json) => Uint8Array.fromBase64(textOf(json))],
])

class UnstorableError extends TypeError {}

/** Throws an error that names the place of a value which `decodeOutput` could not give back. */
export function encodeOutput(value: unknown, place = 'data', outer = new Set<object>()): Encoded {
  if (value === undefined) return { json: undefined, kinds: 'undefined' }
  if (Object.is(value, -0)) return { json: 0, kinds: '-0' }
  if (typeof value === 'bigint' || (typeof value === 'number' && !Number.isFinite(value))) {
    return { json: String(value), kinds: typeof value }
  }
  if (typeof value === 'function' || typeof value === 'symbol') {
    throw new UnstorableError(`${place} is a ${typeof value}`)
  }
  if (!isObject(value)) return { json: value, kinds: null }
  if (outer.has(value)) throw new UnstorableError(`${place} contains itself`)
  outer.add(value)
  const encoded = encodeObject(value, place, outer)
  outer.delete(value)
  return encoded
}

/** False if `encodeOutput` refuses the value. Any other error, such as that of a getter, reaches the caller. */
export function isStorable(value: unknown): boolean {
  try {
    encodeOutput(value)
    return true
  } catch (error) {
    if (error instanceof UnstorableError) return false
    throw error
  }
}

/** Throws if the kinds do not fit the JSON. */
export function decodeOutput(json: unknown, kinds: Kinds): unknown {
  if (kinds === null) return json
  if (typeof kinds === 'string') return (leaves.get(kinds) ?? throwMismatch)(json)
  if (!isObject(json)) return throwMismatch()
  if (!Array.isArray(kinds)) return decodeMembers(json, Object.entries(kinds))
  const [name, inner] = kinds as [string, Kinds]
  if (name === 'Map') return new Map(decodeOutput(json, inner) as [unknown, unknown][])
  if (name === 'Set') return new Set(decodeOutput(json, inner) as unknown[])
  if (name !== 'each') return throwMismatch()
  const keys = Object.keys(json).filter((key) => json[key] !== null)
  return decodeMembers(
    json,
    keys.map((key) => [key, inner]),
  )
}

function encodeObject(value: object, place: string, outer: Set<object>): Encoded {
  const name = classOf(value)
  switch (name) {
    case 'Date':
      return { json: (value as Date).toJSON() ?? 'Invalid Date', kinds: name }
    case 'Uint8Array':
      return { json: (value as Uint8Array).toBase64(), kinds: name }
    case 'Map':
    case 'Set': {
      const { json, kinds } = encodeMembers([...(value as Set<unknown>)], place, outer)
      return { json, kinds: [name, kinds] }
    }
    case 'Array':
      return encodeMembers([...(value as unknown[])], place, outer)
    case 'Object':
      return encodeMembers(value, place, outer)
    default:
      throw new UnstorableError(`${place} is an instance of ${name}`)
  }
}

/** Goes by names, because a test runner may give a program other built-in classes than this module has. */
function classOf(value: object): string {
  const prototype = Object.getPrototypeOf(value) as object | null
  if (prototype === null || Object.getPrototypeOf(prototype) === null) return 'Object'
  const name = prototype.constructor?.name
  const isBuiltIn = Object.prototype.toString.call(value) === `[object ${name}]`
  return isBuiltIn && name !== 'Object' ? name : `the class ${name || 'without a name'}`
}

function encodeMembers(value: object, place: string, outer: Set<object>): Encoded {
  const symbols = Object.getOwnPropertySymbols(value)
  if (symbols.some((key) => Object.prototype.propertyIsEnumerable.call(value, key))) {
    throw new UnstorableError(`${place} has a symbol as a key`)
  }
  const json = (Array.isArray(value) ? [...value] : { ...value }) as Record<string, unknown>
  const keys = Object.keys(json)
  const special: [key: string, kinds: Kinds][] = []
  for (const key of keys) {
    if (isJsonLeaf(json[key])) continue
    const encoded = encodeOutput(json[key], `${place}.${key}`, outer)
    json[key] = encoded.json
    if (encoded.kinds !== null) special.push([key, encoded.kinds])
  }
  if (special.length === 0) return { json, kinds: null }
  const members = Object.values(json).filter((member) => member !== null)
  const mayShare = special.length === members.length && !members.includes(undefined)
  return {
    json,
    kinds: (mayShare ? sharedKinds(special) : undefined) ?? Object.fromEntries(special),
  }
}

function isJsonLeaf(value: unknown): boolean {
  if (typeof value === 'number') return Number.isFinite(value) && !Object.is(value, -0)
  return typeof value === 'string' || typeof value === 'boolean' || value === null
}

/** Members of one kind share it, so the kinds of a long list stay short. */
function sharedKinds(members: readonly [key: string, kinds: Kinds][]): Kinds | undefined {
  if (members.length < 2) return undefined
  const [, kinds] = members[0]!
  const first = JSON.stringify(kinds)
  return members.every(([, other]) => JSON.stringify(other) === first) ? ['each', kinds] : undefined
}

/** Any writer can choose the keys, so this touches no inherited member. */
function decodeMembers(json: Record<string, unknown>, members: [string, Kinds][]): unknown {
  for (const [key, kinds] of members) {
    const isOwn = Object.hasOwn(json, key)
    if (!isOwn && Array.isArray(json)) return throwMismatch()
    const value = decodeOutput(isOwn ? json[key] : undefined, kinds)
    const member = { value, enumerable: true, configurable: true, writable: true }
    Object.defineProperty(json, key, member)
  }
  return json
}

function textOf(json: unknown): string {
  return typeof json === 'string' ? json : throwMismatch()
}

function throwMismatch(): never {
  throw new TypeError('The stored value types do not match the JSON')
}
