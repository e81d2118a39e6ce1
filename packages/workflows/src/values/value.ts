/** A run gets its values from the journal. So its first execution must get them in the form that a replay sees. */
import { ArgumentError } from '@goethe/core'
import { isError } from '@goethe/core/internal/support'
import { bytesOfText } from '@goethe/core/internal/text'
import { storedError } from '../errors.js'
import { valueBytesMax } from '../limits.js'
import { copyOfBytes, isBytes, kindOf } from './bytes.js'
import { decoded, encoded } from './codec.js'

/**
 * Returns a copy of the value as a replay would see it. Throws ArgumentError if the value is too large, or contains
 * itself or a promise.
 */
export function storableValue(what: string, value: unknown, bytesMax = valueBytesMax): unknown {
  const copy = new Copier(what).copy(value, '')
  if (copy === undefined) return undefined
  const { json, types } = encoded(copy)
  const text = JSON.stringify(json)
  const bytes = bytesOfText(types === undefined ? text : text + JSON.stringify(types)).length
  if (bytes <= bytesMax) return types === undefined ? copy : decoded(JSON.parse(text), types)
  const notes = types === undefined ? '' : ' with the notes on its dates and other types'
  throw new ArgumentError(
    `${what} must have at most ${bytesMax} bytes of JSON, but has ${bytes}${notes}; store it elsewhere, and pass a reference`,
  )
}

/** Copies a stored value for a function that may change it. Unlike `structuredClone`, it keeps a Buffer. */
export function copyOfValue(value: unknown): unknown {
  return new Copier('A stored value').copy(value, '')
}

/** It treats instances of other classes as JSON does: it calls `toJSON`, or takes their own properties without functions. */
class Copier {
  readonly #what: string
  /** The objects on the way to the current one, each with its key in the one before. */
  readonly #parents = new Map<object, string | number>()

  constructor(what: string) {
    this.#what = what
  }

  copy(value: unknown, key: string | number): unknown {
    if (isCode(value)) return undefined
    // JSON has no negative zero.
    if (typeof value !== 'object' || value === null) return value === 0 ? 0 : value
    if (this.#parents.has(value)) throw this.#refusal(key, 'contains itself')
    if (kindOf(value) === 'Promise') throw this.#refusal(key, 'is a promise; await it first')
    this.#parents.set(value, key)
    const copy = this.#copyObject(value, key)
    this.#parents.delete(value)
    return copy
  }

  #copyObject(value: object, key: string | number): unknown {
    if (Array.isArray(value)) return this.#copyItems(value)
    if (isBytes(value)) return copyOfBytes(value)
    switch (kindOf(value)) {
      case 'Date':
        return new Date((value as Date).getTime())
      case 'Set':
        return new Set(this.#copyItems(value as Set<unknown>))
      case 'Map':
        return new Map(this.#copyItems(value as Map<unknown, unknown>) as [unknown, unknown][])
      case 'Response': {
        // A response of `fetch` has no own fields. Its address and its headers may have secrets.
        const { ok, status, statusText } = value as Record<string, unknown>
        return { ok, status, statusText }
      }
      case 'Boolean':
      case 'Number':
      case 'String':
        return value.valueOf()
    }
    // The JSON of an error lacks its message, and may have a request with its secrets.
    if (isError(value)) return storedError(value)
    const { toJSON } = value as { toJSON?: unknown }
    const json: unknown = typeof toJSON === 'function' ? toJSON.call(value, String(key)) : value
    if (json !== value && kindOf(json) !== 'Object') return this.copy(json, '')
    return Object.fromEntries(
      Object.entries(json as object)
        .filter(([, member]) => !isCode(member))
        .map(([name, member]) => [name, this.copy(member, name)]),
    )
  }

  #copyItems(items: Iterable<unknown>): unknown[] {
    return Array.from(items, (item, index) => this.copy(item, index))
  }

  #refusal(key: string | number, problem: string): ArgumentError {
    const path = [...this.#parents.values(), key]
      .map((step) => (typeof step === 'number' ? `[${step}]` : step && `.${step}`))
      .join('')
    return new ArgumentError(`${this.#what} cannot be stored, because value${path} ${problem}`)
  }
}

function isCode(value: unknown): boolean {
  return typeof value === 'function' || typeof value === 'symbol'
}
