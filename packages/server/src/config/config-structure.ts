/**
 * Describes mistakes inside a setting that is an object or a list of objects, such as
 * `auth.tokens`.
 */
import { nearest } from '@goethe/core/internal/api'
import { z } from 'zod'

/** Describes the type of a value, without revealing secrets in it. */
export function typeText(value: unknown): string {
  if (value === undefined) return 'missing'
  if (Array.isArray(value)) return 'a list'
  if (typeof value === 'string') return value === '' ? 'empty' : 'a text'
  return typeof value === 'object' && value !== null ? 'an object' : String(value)
}

/**
 * Returns the problems of one issue of zod. Each completes a sentence that starts with the source
 * of the value. `expected` describes the whole setting.
 */
export function structureProblems(
  schema: z.ZodType,
  expected: string,
  value: unknown,
  issue: z.core.$ZodIssue,
): string[] {
  const location = pathText(issue.path)
  const prefix = location === '' ? '' : `at ${location} `
  if (issue.code === 'unrecognized_keys') {
    const known = knownKeys(schema, issue.path)
    return issue.keys.map((key) => {
      const suggestion = nearest(key, known)
      const hint = suggestion === undefined ? '' : `; did you mean '${suggestion}'?`
      const there = known.length === 0 ? '' : ` (there are ${known.join(', ')})`
      return `${prefix}has an unknown key '${key}'${hint}${there}`
    })
  }
  const found = issue.path.reduce<unknown>((at, part) => {
    return (at as Record<PropertyKey, unknown> | undefined)?.[part]
  }, value)
  if (location === '') return [`is ${typeText(found)}, but should be ${expected}`]
  return [
    `${prefix}is ${foundText(issue, found)}, but should be ${wantedText(issue)}; the setting is ${expected}`,
  ]
}

/** Formats a path, such as `[0].grants[1].topics`. */
function pathText(path: readonly PropertyKey[]): string {
  const parts = path.map((part) => (typeof part === 'number' ? `[${part}]` : `.${String(part)}`))
  return parts.join('').replace(/^\./, '')
}

/**
 * Shows only short values of fields with fixed choices. All others could be secrets in the wrong
 * place.
 */
function foundText(issue: z.core.$ZodIssue, found: unknown): string {
  const isWord = issue.code === 'invalid_value' && typeof found === 'string' && found.length < 20
  return isWord ? `'${found}'` : typeText(found)
}

function wantedText(issue: z.core.$ZodIssue): string {
  if (issue.code === 'invalid_type') return wantedTypes[issue.expected] ?? issue.expected
  if (issue.code === 'invalid_value') return `one of ${issue.values.map(String).join(', ')}`
  if (issue.code === 'too_small') {
    return issue.origin === 'number' ? `${issue.minimum} or more` : 'not empty'
  }
  if (issue.code === 'too_big') {
    return `${issue.maximum} or less${issue.origin === 'string' ? ' characters' : ''}`
  }
  return issue.message
}

const wantedTypes: Partial<Record<string, string>> = {
  array: 'a list',
  object: 'an object',
  string: 'a text',
  number: 'a number',
  int: 'a whole number',
}

/** Returns the keys of the object at a path of a structure. */
function knownKeys(structure: z.ZodType, path: readonly PropertyKey[]): string[] {
  let schema: unknown = structure
  for (const part of path) {
    if (schema instanceof z.ZodOptional || schema instanceof z.ZodDefault) schema = schema.unwrap()
    if (schema instanceof z.ZodArray) schema = schema.element
    else if (schema instanceof z.ZodObject) schema = schema.shape[String(part)]
  }
  if (schema instanceof z.ZodOptional || schema instanceof z.ZodDefault) schema = schema.unwrap()
  return schema instanceof z.ZodObject ? Object.keys(schema.shape) : []
}
