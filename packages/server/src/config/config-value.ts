/** The kinds of values that settings have: how each is parsed, checked and described. */
import { homedir } from 'node:os'
import { pathOfText } from '@goethe/core/internal/arguments'
import { textOfDuration, textOfSize } from '@goethe/core/internal/text'
import { z } from 'zod'
import { bytesSchema, durationSchema } from './config-measure.js'
import { structureProblems, typeText } from './config-structure.js'

export type Kind =
  | {
      type: 'text'
      expected?: string
      /** Its placeholder in the help of a flag: `--data <path>`. */
      placeholder?: string
      schema?: z.ZodType<string>
    }
  | { type: 'count'; min: number; max: number; expected?: string }
  | { type: 'bytes'; min: number; max: number }
  | { type: 'duration'; min: number; max: number }
  | { type: 'switch' }
  | { type: 'choice'; of: readonly string[] }
  | { type: 'list'; item: z.ZodType<string>; expected: string }
  | { type: 'structure'; schema: z.ZodType; expected: string }

type Parsed = { value: unknown } | { problems: string[] }

/** The path of a file or a directory; `~` is the home directory. */
export function pathSchema(): z.ZodType<string> {
  return z
    .string()
    .min(1)
    .transform((text, context) => {
      const path = pathOfText(text, homedir())
      if ('value' in path) return path.value
      context.addIssue(path.expected)
      return z.NEVER
    })
}

/**
 * Parses a value from a flag or a variable (text) or from a file (any type). A problem completes a
 * sentence that starts with the source: "is 'abc', but …".
 */
export function parseValue(kind: Kind, raw: unknown): Parsed {
  const native = isStructured(kind) && typeof raw === 'string' ? fromText(kind, raw) : raw
  const result = schemaOf(kind).safeParse(native)
  if (result.success) return { value: result.data }
  const { issues } = result.error
  if (kind.type === 'structure') {
    const { schema, expected } = kind
    return {
      problems: issues.flatMap((issue) => structureProblems(schema, expected, native, issue)),
    }
  }
  if (kind.type === 'list' && Array.isArray(native)) {
    const wrong = issues.map(({ path }) => show(native[Number(path[0])]))
    return { problems: [`has ${wrong.join(', ')}, but should be ${expectationOf(kind)}`] }
  }
  return { problems: [`is ${show(raw)}, but should be ${expectationOf(kind)}`] }
}

/** Describes a valid value; completes the sentence "it should be …". */
export function expectationOf(kind: Kind): string {
  switch (kind.type) {
    case 'text':
      return kind.expected ?? 'a non-empty text'
    case 'count':
      return kind.expected ?? `a whole number from ${kind.min} to ${kind.max}`
    case 'bytes':
      return (
        `a number of bytes from ${textOfSize(kind.min)} to ${textOfSize(kind.max)}, ` +
        "such as 65536 or '64 MiB'"
      )
    case 'duration':
      return (
        `a time from ${textOfDuration(kind.min)} to ${textOfDuration(kind.max)}, in milliseconds ` +
        "or such as '500ms', '10s' or '5m'"
      )
    case 'switch':
      return 'true or false'
    case 'choice':
      return `one of ${kind.of.join(', ')}`
    case 'list':
    case 'structure':
      return kind.expected
  }
}

function schemaOf(kind: Kind): z.ZodType {
  switch (kind.type) {
    case 'text':
      return kind.schema ?? z.string().min(1)
    case 'count':
      return z.preprocess(
        (raw) => (typeof raw === 'string' && /^\d+$/.test(raw) ? Number(raw) : raw),
        z.int().min(kind.min).max(kind.max),
      )
    case 'bytes':
      return bytesSchema(kind.min, kind.max)
    case 'duration':
      return durationSchema(kind.min, kind.max)
    case 'switch':
      return z.preprocess((raw) => switches.get(raw) ?? raw, z.boolean())
    case 'choice':
      return z.enum(kind.of as [string, ...string[]])
    case 'list':
      return z.array(kind.item)
    case 'structure':
      return kind.schema
  }
}

const switches = new Map<unknown, boolean>([
  ['true', true],
  ['false', false],
  ['1', true],
  ['0', false],
])

function isStructured(kind: Kind): boolean {
  return kind.type === 'structure' || kind.type === 'list'
}

/** Lists in flags and variables are separated by commas, structures are JSON. */
function fromText(kind: Kind, text: string): unknown {
  if (kind.type === 'list') return text === '' ? [] : text.split(',').map((part) => part.trim())
  try {
    return JSON.parse(text)
  } catch {
    return text
  }
}

/** Formats a value for a message, shortened because it may be a whole file in the wrong place. */
function show(raw: unknown): string {
  if (typeof raw !== 'string') return typeText(raw)
  return `'${raw.length > 60 ? `${raw.slice(0, 60)}…` : raw}'`
}
