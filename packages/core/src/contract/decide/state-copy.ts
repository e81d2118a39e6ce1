/** Copies a state and estimates its size. `structuredClone` would silently drop the class of an instance. */
import { ArgumentError } from '../errors.js'
import { isBytes } from '../support/kinds.js'

type Fields = Record<PropertyKey, unknown>

/** Throws ArgumentError for a state that is more than data. Shared references and cycles stay as they are. */
export function copyState<State>(state: State): { state: State; bytes: number } {
  const copies = new Map<object, object>()
  let bytes = 0
  const copyOf = (value: unknown): unknown => {
    bytes += typeof value === 'string' ? 24 + 2 * value.length : 16
    if (typeof value === 'function') throw notData('a function')
    if (typeof value !== 'object' || value === null) return value
    let copy = copies.get(value)
    if (copy === undefined) copies.set(value, (copy = newObjectLike(value)))
    return copy
  }
  const root = copyOf(state) as State
  // The map grows during this loop. A recursion would fail on a long chain.
  for (const [value, copy] of copies) {
    bytes += 64
    if (isBytes(copy)) {
      bytes += copy.length
      continue
    }
    if (copy instanceof Map)
      for (const [key, item] of value as typeof copy) copy.set(copyOf(key), copyOf(item))
    else if (copy instanceof Set) for (const item of value as typeof copy) copy.add(copyOf(item))
    for (const key of Reflect.ownKeys(value)) {
      const field = Object.getOwnPropertyDescriptor(value, key)!
      if (!('value' in field)) throw notData(`the getter or setter '${String(key)}'`)
      if (typeof key === 'string') bytes += key.length
      field.value = copyOf(field.value)
      if (field.enumerable && key !== '__proto__') (copy as Fields)[key] = field.value
      else Object.defineProperty(copy, key, field)
    }
  }
  return { state: root, bytes }
}

function newObjectLike(value: object): object {
  const prototype = Object.getPrototypeOf(value) as object | null
  if (prototype === null) return Object.create(null) as object
  // Names also fit the objects of another realm, as test runners have them.
  const name = Object.hasOwn(prototype, 'constructor') ? prototype.constructor.name : ''
  if (name === 'Object') return {}
  if (name === 'Array' && Array.isArray(value)) return []
  if (name === 'Uint8Array' || (name === 'Buffer' && isBytes(value)))
    return Uint8Array.prototype.slice.call(value)
  if (Object.prototype.toString.call(value) === `[object ${name}]`) {
    if (name === 'Map') return new Map()
    if (name === 'Set') return new Set()
    if (name === 'Date') return new Date((value as Date).getTime())
  }
  throw notData(`an instance of ${name || 'a class'}`)
}

function notData(what: string): ArgumentError {
  return new ArgumentError(
    `With 'cache' or 'snapshot', the state must be data that can be copied, but it has ${what}. ` +
      'Use primitives, plain objects, arrays, Map, Set, Date and Uint8Array',
  )
}
