/** Finds the given values that no reader of a schema sees, whatever shape a transform gives to the output. */
import { isObject } from './same-output.js'

/** A value without members, and the name of its field, such as `data.items[].price`. */
interface Leaf {
  readonly name: string
  readonly value: unknown
}

/** The fields of `input` with a value that `output` lacks. Each value of the output stands for one of the input. */
export function droppedFields(input: unknown, output: unknown): { name: string }[] {
  const spare = new Map<unknown, Map<string, number>>()
  for (const { name, value } of leavesOf(output)) {
    const counts = spare.get(value) ?? new Map<string, number>()
    spare.set(value, counts.set(name, (counts.get(name) ?? 0) + 1))
  }
  const take = (value: unknown, name: string | undefined): boolean => {
    const counts = spare.get(value)
    if (name === undefined || counts?.has(name) !== true) return false
    if (counts.get(name) === 1) counts.delete(name)
    else counts.set(name, counts.get(name)! - 1)
    return true
  }
  // Values that have kept their fields come first, so that the result names the right one of two equal values.
  const dropped = leavesOf(input)
    .filter(({ name, value }) => !take(value, name))
    .filter(({ value }) => !take(value, spare.get(value)?.keys().next().value))
  return [...new Set(dropped.map(({ name }) => name))].map((name) => ({ name }))
}

function leavesOf(data: unknown): Leaf[] {
  const leaves: Leaf[] = []
  // A transform may return a circle.
  const seen = new Set<unknown>()
  const visit = (value: unknown, name: string): void => {
    if (value === undefined || seen.has(value)) return
    if (value instanceof Date) return visit(value.toJSON(), name)
    if (!isObject(value)) return void leaves.push({ name, value })
    seen.add(value)
    if (Array.isArray(value) || value instanceof Map || value instanceof Set) {
      for (const member of value) visit(member, `${name}[]`)
    } else for (const [key, member] of Object.entries(value)) visit(member, `${name}.${key}`)
  }
  visit(data, 'data')
  return leaves
}
