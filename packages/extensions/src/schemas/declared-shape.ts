/**
 * A schema gives no output for data that breaks a rule, so it hides the fields that it would add or convert. Its
 * Standard JSON Schema still names all fields and their types.
 */
import type { StandardJSONSchemaV1, StandardSchemaV1 } from '@standard-schema/spec'
import { valueAt } from './data-fields.js'
import { isPlain, kindOf } from './same-output.js'
import type { Issue } from './verdict.js'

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

interface Place {
  readonly root: Shape
  readonly path: readonly string[]
  readonly isInUnion?: true
}

/** By default, zod and arktype throw for what JSON Schema cannot express. With these options, they leave it out. */
const libraryOptions = { unrepresentable: 'any', fallback: ({ base }: { base: unknown }) => base }

const kindsBeyondJson = new Set(['Date', 'bigint', 'Map', 'Set', 'Uint8Array'])

/** Returns nothing if the value has all fields and types that the schema declares. */
export type ShapeTest = (value: unknown) => Issue[]

export function shapeTestOf(schema: StandardSchemaV1, side: 'input' | 'output'): ShapeTest {
  let root: Shape | undefined
  return (value) => misfitsOf(value, (root ??= shapeOf(schema, side)), { root, path: [] })
}

function shapeOf(schema: StandardSchemaV1, side: 'input' | 'output'): Shape {
  const { jsonSchema } = schema['~standard'] as Partial<StandardJSONSchemaV1.Props>
  try {
    return jsonSchema?.[side]({ target: 'draft-2020-12', libraryOptions }) ?? {}
  } catch {
    // The standard lets a library throw for a schema that it cannot convert.
    return {}
  }
}

function misfitsOf(value: unknown, shape: Shape, place: Place): Issue[] {
  const { $ref, allOf, anyOf = shape.oneOf, required = [], prefixItems = [] } = shape
  const { root, path, isInUnion } = place
  const kind = kindOf(value)
  const unless = (fits: boolean, message = 'the value is missing or has another type'): Issue[] =>
    fits ? [] : [{ message, path }]
  if ($ref) return misfitsOf(value, valueAt(root, $ref.split('/').slice(1)) ?? {}, place)
  if (allOf) return allOf.flatMap((part) => misfitsOf(value, part, place))
  if (anyOf)
    return unless(anyOf.some((part) => !misfitsOf(value, part, { ...place, isInUnion: true })[0]))
  const values = 'const' in shape ? [shape.const] : shape.enum
  // Such values may choose the member of a union. Elsewhere, they are a rule.
  if (values)
    return unless(values.some((one) => (isInUnion ? one === value : kindOf(one) === kind)))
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
    const inner = { ...place, path: [...path, key] }
    return misfitsOf(valueAt(value, [key]), named.get(key) ?? others, inner)
  })
}
