/**
 * A schema may refuse its own output, because a transform has parsed a text or renamed an object. It then shows little of
 * what it does. With the kinds that the input had, a trial makes a better input, and needs none of the original values.
 */
import { isPlain } from './output-changes.js'

type InputKind = 'text' | 'object' | 'list'

/** Whether the input had this kind of value in a field such as `data.items[].price`. */
export type WasInput = (kind: InputKind, name: string) => boolean

export function kindsOfInput(input: unknown): WasInput {
  const known = new Set<string>()
  const visit = (value: unknown, name: string): void => {
    if (typeof value === 'string') known.add(`text ${name}`)
    if (!isPlain(value)) return
    known.add(`${Array.isArray(value) ? 'list' : 'object'} ${name}`)
    for (const key of Object.keys(value)) visit(value[key], memberName(value, name, key))
  }
  visit(input, 'data')
  return (kind, name) => known.has(`${kind} ${name}`)
}

/** Changes the JSON so that it has a text wherever the input had one, and returns it. */
export function withTexts(json: unknown, was: WasInput | undefined, name = 'data'): unknown {
  if (was === undefined || json === undefined || json === null || typeof json === 'string')
    return json
  if (was('text', name))
    return Array.isArray(json) && !json.some(isPlain) ? json.join() : JSON.stringify(json)
  if (isPlain(json))
    for (const key of Object.keys(json))
      json[key] = withTexts(json[key], was, memberName(json, name, key))
  return json
}

/** An empty value for an object of the input that the output lacks, or for a list of such objects. */
export function standInFor(name: string, was: WasInput): object | undefined {
  if (was('object', name)) return {}
  const member = was('list', name) ? standInFor(`${name}[]`, was) : undefined
  return member && [member]
}

function memberName(parent: object, name: string, key: string): string {
  return Array.isArray(parent) ? `${name}[]` : `${name}.${key}`
}
