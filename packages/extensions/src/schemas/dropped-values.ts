/** Finds the given values that no reader of a schema sees, whatever shape a transform gives to the output. */
import { isDate, isMap, isSet } from '@goethe/core/internal'
import { isObject } from './same-output.js'

/** A value without members, and the name of its field, such as `data.items[].price`. */
interface Leaf {
  readonly name: string
  /** The name of the field that holds this one. */
  readonly parent: string
  readonly value: unknown
}

/** These stand for values without members. The key of such a field may be a secret too. */
const emptyObject = Symbol('{}')
const emptyList = Symbol('[]')

/** The names of fields with a value that the output lacks. */
export interface HiddenFields {
  /** The output has no value in these fields. */
  readonly dropped: string[]
  /** The output has other values in these fields. */
  readonly changed: string[]
}

/** Each value of the output stands for one of the input. */
export function hiddenFields(input: unknown, output: unknown): HiddenFields {
  const kept = new Set<string>()
  const spare = new Map<unknown, Map<string, number>>()
  const present = new Set<string>()
  const given = new Set<string>()
  const leaves = leavesOf(input, given)
  const shown = leavesOf(output, present, given)
  for (const { name, value } of shown) {
    kept.add(name)
    // An object or a list that has lost all its members does not stand for one of them.
    if (value === emptyObject && given.has(name)) continue
    if (value === emptyList && given.has(`${name}[]`)) continue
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
  const keys = new Set(shown.map(keyOf))
  // An empty object under another key may be the renamed parent, which has lost this field.
  const mayHaveMoved = (leaf: Leaf): boolean =>
    leaf.value !== emptyObject || present.has(leaf.parent) || keys.has(keyOf(leaf))
  // Values that have kept their fields come first, so that the result names the right one of two equal values.
  const hidden = leaves
    .filter(({ name, value }) => !take(value, name))
    // Defaults may have filled it.
    .filter(
      ({ name, value }) => (value !== emptyObject && value !== emptyList) || !present.has(name),
    )
    .filter(
      (leaf) =>
        !mayHaveMoved(leaf) || !take(leaf.value, spare.get(leaf.value)?.keys().next().value),
    )
  const names = [...new Set(hidden.map(({ name }) => name))]
  return {
    dropped: names.filter((name) => !kept.has(name)),
    changed: names.filter((name) => kept.has(name)),
  }
}

/** The same for `custom_fields` and `customFields`. */
function keyOf({ name, parent }: Leaf): string {
  return name.slice(parent.length).replaceAll(/[_-]/g, '').toLowerCase()
}

/**
 * Adds the names of all fields to `names`, also of those with members. An object that occurs twice, such as a default,
 * counts again only in the `given` fields.
 */
function leavesOf(data: unknown, names: Set<string>, given?: ReadonlySet<string>): Leaf[] {
  const leaves: Leaf[] = []
  // A transform may return a circle.
  const seen = new Set<unknown>()
  const visit = (value: unknown, name: string, parent: string): void => {
    if (value === undefined) return
    names.add(name)
    if (seen.has(value) && given?.has(name) !== true) return
    if (isDate(value)) return visit(value.toJSON(), name, parent)
    if (!isObject(value)) return void leaves.push({ name, parent, value })
    seen.add(value)
    const { length } = leaves
    const isList = Array.isArray(value) || isSet(value)
    const empty = isList ? emptyList : emptyObject
    if (isList || isMap(value)) {
      for (const member of value) visit(member, `${name}[]`, name)
    } else for (const [key, member] of Object.entries(value)) visit(member, `${name}.${key}`, name)
    if (leaves.length === length && name !== 'data') leaves.push({ name, parent, value: empty })
  }
  visit(data, 'data', '')
  return leaves
}
