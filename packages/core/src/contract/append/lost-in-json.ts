/** Refuses content that `JSON.stringify` drops without an error. Events never change, so it would be lost for good. */
import { ArgumentError } from '../errors.js'
import { isDate, isError, kindOf } from '../support/kinds.js'

interface Loss {
  /** The way to the value, such as `.items[2]`. */
  readonly path: string
  readonly what: string
  readonly remedy: string
}

const remedies: Readonly<Record<string, string>> = {
  Map: 'Convert it with Object.fromEntries()',
  Set: 'Convert it with Array.from()',
}

/** Throws ArgumentError for such content. Takes a value that `JSON.stringify` has accepted, so it has no cycle. */
export function checkKeptInJson(field: string, value: unknown, type: string | undefined): void {
  const loss = lossIn(value, depthMax)
  if (loss === undefined) return
  const event = type === undefined ? 'an event' : `an event of type '${type}'`
  throw new ArgumentError(
    `In ${event}, '${field}${loss.path}' is ${loss.what}. JSON cannot express that, so the event would lose ` +
      `this content. ${loss.remedy}`,
  )
}

/** `JSON.stringify` can go deeper than a recursive function. */
const depthMax = 100

function lossIn(value: unknown, depth: number): Loss | undefined {
  if (typeof value === 'number')
    return Number.isFinite(value)
      ? undefined
      : lossOf(String(value), 'Pass a finite number, or null')
  if (typeof value !== 'object' || value === null || depth === 0) return undefined
  if (typeof (value as { toJSON?: unknown }).toJSON === 'function') {
    const isInvalid = isDate(value) && Number.isNaN(value.getTime())
    return isInvalid ? lossOf('an invalid Date', 'Pass a valid one, or null') : undefined
  }
  if (Array.isArray(value)) {
    for (let index = 0; index < value.length; index++) {
      const loss = lossIn(value[index], depth - 1)
      if (loss !== undefined) return { ...loss, path: `[${index}]${loss.path}` }
    }
    return undefined
  }
  if (ArrayBuffer.isView(value)) return undefined
  // In a browser without the class `Iterator`, an iterator has the constructor of plain objects.
  const isPlain = value.constructor === Object && !(Symbol.iterator in value)
  const own = isPlain ? undefined : lossOfInstance(value)
  if (own !== undefined) return own
  for (const name in value) {
    if (!Object.prototype.hasOwnProperty.call(value, name)) continue
    const loss = lossIn((value as Record<string, unknown>)[name], depth - 1)
    if (loss !== undefined) return { ...loss, path: `.${name}${loss.path}` }
  }
  return undefined
}

function lossOfInstance(value: object): Loss | undefined {
  if (typeof (value as { then?: unknown }).then === 'function')
    return lossOf('a Promise', "Add the missing 'await'")
  const names = Object.keys(value)
  if (isError(value)) {
    const isKept = names.includes('message') || (value.message === '' && names.length > 0)
    return isKept ? undefined : lossOf('an Error', 'Pass its message')
  }
  const kind = kindOf(value)
  if (names.length > 0 && kind !== 'Map' && kind !== 'Set') return undefined
  if (kind === 'Number' || kind === 'String' || kind === 'Boolean') return undefined
  if (kind === 'Object' && !hasGetters(value)) return undefined
  const name = kind === 'Object' ? value.constructor.name : kind
  return lossOf(`an instance of ${name}`, remedies[kind] ?? 'Pass its content as plain values')
}

/** A class with private fields shows them through getters. One without any has nothing to lose. */
function hasGetters(value: object): boolean {
  const members = Object.getOwnPropertyDescriptors(Object.getPrototypeOf(value) ?? {})
  return Object.entries(members).some(([name, member]) => name !== '__proto__' && 'get' in member)
}

function lossOf(what: string, remedy: string): Loss {
  return { path: '', what, remedy }
}
