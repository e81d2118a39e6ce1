/**
 * Checks only the fields and types of a value, and ignores rules such as a minimum length.
 *
 * `OutputCheck` needs this for a stored event that breaks a rule of today's schema. The schema then returns only its
 * issues and no value, so nothing shows whether it would also have added a default or converted a field. Its Standard
 * JSON Schema still names all fields and their types, and the stored value must have those to be safe to return.
 */
import type { StandardJSONSchemaV1, StandardSchemaV1 } from '@standard-schema/spec'
import { valueAt } from './data-fields.js'
import { isPlain, kindOf } from './same-output.js'
import { type Issue, nameOf } from './verdict.js'

/** The keywords of JSON Schema that describe fields and types. All others are rules. */
interface Shape {
  readonly $ref?: string
  readonly allOf?: readonly Shape[]
  readonly anyOf?: readonly Shape[]
  readonly oneOf?: readonly Shape[]
  readonly type?: string | readonly string[]
  readonly const?: unknown
  readonly enum?: readonly unknown[]
  readonly required?: readonly string[]
  readonly properties?: Readonly<Record<string, Shape>>
  readonly additionalProperties?: Shape
  readonly prefixItems?: readonly Shape[]
  readonly items?: Shape
}

interface Context {
  readonly root: Shape
  readonly path: readonly string[]
  /** Gets the values that the shape allows in its fields, by their names. */
  readonly choices: Choices
}

type Choices = Map<string, { readonly allowed: readonly unknown[]; readonly value: unknown }>

/** By default, zod and arktype throw for what JSON Schema cannot express. With these options, they leave it out. */
const libraryOptions = { unrepresentable: 'any', fallback: ({ base }: { base: unknown }) => base }

const kindsBeyondJson = new Set(['Date', 'bigint', 'Map', 'Set', 'Uint8Array'])

/**
 * Returns no issue if the value has all fields and types that the schema declares. Where the schema declares no type, a
 * JSON value gets an issue, because the schema might convert it.
 */
export type ShapeTest = (value: unknown) => Issue[]

export function shapeTestOf(schema: StandardSchemaV1): ShapeTest {
  let root: Shape | undefined
  return (value) =>
    mismatchesOf(value, (root ??= shapeOf(schema)), { root, path: [], choices: new Map() })
}

function shapeOf(schema: StandardSchemaV1): Shape {
  const { jsonSchema } = schema['~standard'] as Partial<StandardJSONSchemaV1.Props>
  try {
    return jsonSchema?.output({ target: 'draft-2020-12', libraryOptions }) ?? {}
  } catch {
    // The standard lets a library throw for a schema that it cannot convert.
    return {}
  }
}

function mismatchesOf(value: unknown, shape: Shape, context: Context): Issue[] {
  const { $ref, allOf, anyOf = shape.oneOf, required = [], prefixItems = [] } = shape
  const { root, path, choices } = context
  const kind = kindOf(value)
  const unless = (fits: boolean, message = 'the value is missing or has another type'): Issue[] =>
    fits ? [] : [{ message, path }]
  if ($ref) return mismatchesOf(value, valueAt(root, $ref.split('/').slice(1)) ?? {}, context)
  if (allOf) return allOf.flatMap((part) => mismatchesOf(value, part, context))
  if (anyOf) return unless(fitsUnion(value, anyOf, context))
  const allowed = 'const' in shape ? [shape.const] : shape.enum
  if (allowed) {
    choices.set(nameOf(context), { allowed, value })
    return unless(allowed.some((one) => kindOf(one) === kind))
  }
  if (shape.type === undefined)
    return unless(kindsBeyondJson.has(kind), 'a broken rule hides what the schema returns here')
  const types = [shape.type].flat().map((type) => (type === 'integer' ? 'number' : type))
  const hasType = types.includes(kind.toLowerCase())
  if (!hasType || !isPlain(value)) return unless(hasType)
  const named = new Map([...Object.entries(shape.properties ?? {}), ...Object.entries(prefixItems)])
  const others = shape.items ?? shape.additionalProperties ?? {}
  const present = Object.keys(value).filter((key) => value[key] !== undefined)
  return [...new Set([...required, ...Object.keys(prefixItems), ...present])].flatMap((key) => {
    if (!named.has(key) && Object.keys(others).length === 0) return []
    const inner = { ...context, path: [...path, key] }
    return mismatchesOf(valueAt(value, [key]), named.get(key) ?? others, inner)
  })
}

/**
 * A list of allowed values is a rule, and so is ignored, unless it tells two members of the union apart. For example,
 * with the members `{ kind: 'card', number }` and `{ kind: 'cash' }`, the value `{ kind: 'card' }` must not pass as the
 * second one: its `kind` rules that member out.
 */
function fitsUnion(value: unknown, shapes: readonly Shape[], context: Context): boolean {
  const members = shapes.map((shape) => {
    const choices: Choices = new Map()
    return { choices, fits: mismatchesOf(value, shape, { ...context, choices }).length === 0 }
  })
  // A union around this one needs the values of all members.
  for (const [name, choice] of members.flatMap(({ choices }) => [...choices])) {
    const allowed = [...(context.choices.get(name)?.allowed ?? []), ...choice.allowed]
    context.choices.set(name, { ...choice, allowed })
  }
  const isRuledOut = (choices: Choices): boolean =>
    [...choices].some(
      ([name, { allowed, value: found }]) =>
        name !== nameOf(context) &&
        !allowed.includes(found) &&
        members.some((other) =>
          other.choices.get(name)?.allowed.every((one) => !allowed.includes(one)),
        ),
    )
  return members.some(({ fits, choices }) => fits && !isRuledOut(choices))
}
