/**
 * The options of a consumer on the wire. The query of the HTTP routes, its schema, and the conversions for gRPC all
 * follow from this table. It has its own entry point, because the web client must not load the generated messages.
 */
import type { ConsumerOptions } from '@goethe/core'

/** A 'positive' number is at least 1, so a message leaves it out with 0. A 'natural' number is at least 0. */
export type ValueKind = 'text' | 'flag' | 'positive' | 'natural' | 'integer'

interface OptionRow {
  /** An option that is an object has a kind for each of its fields. */
  readonly kind: ValueKind | Readonly<Record<string, ValueKind>>
  /** The option also counts for a wait until the consumer is idle. */
  readonly idle?: true
  /** The option whose message carries this one. */
  readonly within?: 'limit'
}

/** `match` and `from` have the conversions of reads. `onWarning` and `signal` never leave the program. */
export type OptionName = Exclude<keyof ConsumerOptions, 'match' | 'from' | 'onWarning' | 'signal'>

const table = {
  orderBy: { kind: 'text', idle: true },
  inheritProgress: { kind: 'flag', idle: true },
  hold: { kind: 'flag' },
  maxInFlight: { kind: 'positive' },
  ackTimeoutMs: { kind: 'positive' },
  retryDelayMs: { kind: 'natural' },
  retryDelayMsMax: { kind: 'natural' },
  delayFirstRetry: { kind: 'flag' },
  limit: { kind: { name: 'text', concurrency: 'positive', count: 'positive', perMs: 'positive' } },
  priority: { kind: 'integer', within: 'limit' },
  limitEach: {
    kind: { by: 'text', concurrency: 'positive', count: 'positive', perMs: 'positive' },
  },
  maxAttempts: { kind: 'positive' },
  deadLetter: { kind: 'text' },
  lastAttemptAlone: { kind: 'flag' },
  aloneMs: { kind: 'positive' },
} as const satisfies Record<OptionName, OptionRow>

export const optionRows = Object.entries(table) as [OptionName, OptionRow][]

/** A query names the field `name` of the option `limit` as `limitName`. */
export type OptionParameter = {
  [Name in OptionName]: (typeof table)[Name]['kind'] extends string
    ? Name
    : `${Name}${Capitalize<keyof NonNullable<ConsumerOptions[Name]> & string>}`
}[OptionName]

export type OptionValue = string | number | boolean

export type OptionQuery = { [Parameter in OptionParameter]?: OptionValue | undefined }

export interface ParameterRow {
  readonly parameter: OptionParameter
  readonly option: OptionName
  /** Undefined unless the option is an object. */
  readonly field?: string
  readonly kind: ValueKind
  readonly idle: true | undefined
}

export const parameterRows = optionRows.flatMap(([option, { kind, idle }]): ParameterRow[] => {
  if (typeof kind === 'string')
    return [{ parameter: option as OptionParameter, option, kind, idle }]
  return Object.entries(kind).map(([field, kind]) => {
    const parameter = (option + field[0]!.toUpperCase() + field.slice(1)) as OptionParameter
    return { parameter, option, field, kind, idle }
  })
})

/** `maxAttempts: Infinity` as a number of the protocol. */
export const endlessAttempts: number = Number.MAX_SAFE_INTEGER

/**
 * `use` says whether the request takes deliveries or waits until the consumer is idle. It leaves out flags that are
 * false by default, because a server refuses each parameter that it does not know.
 */
export function optionsToQuery(options: ConsumerOptions, use: 'take' | 'idle'): OptionQuery {
  const query: OptionQuery = {}
  for (const { parameter, option, field, idle } of parameterRows) {
    const whole = options[option]
    const value = (field ? (whole as OptionQuery)?.[field as never] : whole) as OptionValue
    if (value !== false && (idle || use === 'take')) query[parameter] = value
  }
  if (options.inheritProgress === false) query.inheritProgress = false
  if (options.hold === false && use === 'take') query.hold = false
  if (query.maxAttempts === Infinity) query.maxAttempts = endlessAttempts
  return query
}

/** Does not check the options. Equal options give objects with their keys in the same order. */
export function optionsFromQuery(query: OptionQuery): ConsumerOptions {
  const options: Record<string, unknown> = {}
  for (const { parameter, option, field } of parameterRows) {
    const value = query[parameter]
    if (value === undefined) continue
    options[option] = field ? { ...(options[option] as object), [field]: value } : value
  }
  if (query.maxAttempts === endlessAttempts && query.deadLetter === undefined)
    options['maxAttempts'] = Infinity
  return options
}

/** The options that count for a wait until the consumer is idle. */
export function idleOptionsOf(options: ConsumerOptions): ConsumerOptions {
  const { from, match } = options
  const rows = optionRows.filter(([, { idle }]) => idle)
  return { from, match, ...Object.fromEntries(rows.map(([name]) => [name, options[name]])) }
}
