/** Converts the options of a consumer to the fields of ConsumeOpen and back, by the table in `consumer-options.ts`. */
import { type DescMessage, type MessageInitShape, ScalarType, create } from '@bufbuild/protobuf'
import type { ConsumerOptions, GoetheError, Position } from '@goethe/core'
import { checkQuery } from '@goethe/core/internal/arguments'
import { withServerDefaults } from '@goethe/core/internal/consumer'
import type { ConsumeReport } from './consume-codec.js'
import {
  type OptionName,
  type ValueKind,
  optionRows,
  optionsFromQuery,
  optionsToQuery,
  parameterRows,
} from '../consumer-options.js'
import { positionFromMessage, positionToMessage } from '../convert/positions.js'
import { queryFromMessage, queryToMessage } from '../convert/event-query.js'
import { type ConsumeOpen, ConsumeOpenSchema } from '../gen/goethe/v1/consume_pb.js'
import { unknownToServer } from '../errors/older-server.js'

type Fields = Record<string, unknown>

/** Where the message has each parameter: in its field `field`, or in that field of the message `outer`. */
const parameterFields = parameterRows.map(({ parameter, option, field, kind }) => {
  const outer = field ? option : optionRows.find(([name]) => name === option)![1].within
  return {
    parameter,
    outer: outer as keyof typeof ConsumeOpenSchema.field | undefined,
    field: field ?? option,
    kind,
  }
})

/** `instance` has the other fields of the message, and may override options. `from` replaces that option, and must not be text. */
export function optionsToMessage(
  options: ConsumerOptions,
  instance: MessageInitShape<typeof ConsumeOpenSchema> = {},
  from: unknown = options.from,
): ConsumeOpen {
  const { match } = options
  const query = optionsToQuery(options, 'take')
  const fields: Fields = {}
  for (const { parameter, outer, field } of parameterFields) {
    const value = query[parameter]
    if (value === undefined) continue
    const desc: DescMessage = outer ? ConsumeOpenSchema.field[outer].message! : ConsumeOpenSchema
    const owner = outer ? ((fields[outer] ??= {}) as Fields) : fields
    owner[field] = desc.field[field]!.scalar === ScalarType.UINT64 ? BigInt(value) : value
  }
  fields['startsAnew'] = options.inheritProgress === false
  fields['endlessAttempts'] = options.maxAttempts === Infinity
  return create(ConsumeOpenSchema, {
    noHold: options.hold === false,
    ...fields,
    ...instance,
    match: queryToMessage(checkQuery(match)),
    ...(from !== undefined && { from: positionToMessage(from as Position) }),
  } as ConsumeOpen)
}

/** Does not check the options. */
export function optionsFromMessage(open: ConsumeOpen): ConsumerOptions {
  const values = parameterFields.map(({ parameter, outer, field, kind }) => {
    const value = ((outer ? open[outer] : open) as Fields | undefined)?.[field]
    // An inner message keeps its empty text, so that the check refuses it and no limit goes unnoticed.
    return [parameter, outer && kind === 'text' ? value : valueOf(value, kind)]
  })
  const from = positionFromMessage(open.from) as ConsumerOptions['from']
  return {
    match: queryFromMessage(open.match),
    ...(from !== undefined && { from }),
    ...withServerDefaults(optionsFromQuery(Object.fromEntries(values))),
    ...(open.startsAnew && { inheritProgress: false }),
    ...(open.endlessAttempts && { maxAttempts: Infinity }),
    ...(open.noHold && !open.hold && { hold: false }),
  }
}

/** Returns undefined for the value that a message has if the client left the option out. */
function valueOf(field: unknown, kind: ValueKind): unknown {
  const value = typeof field === 'bigint' ? Number(field) : field
  return kind === 'natural' || kind === 'integer' || value ? value : undefined
}

/** The value of `known_options` in the first report of this version. */
export const knownOptions: readonly string[] = optionRows.map(([name]) => name)

/** The error for a server that would ignore an option, judging by its first report. Undefined if it knows all. */
export function refusalOfOptions(
  options: ConsumerOptions,
  { knownOptions: known }: ConsumeReport,
): GoetheError | undefined {
  if (known === undefined) return unknownToServer("this client's protocol for consumers")
  const isSet = (name: OptionName): boolean => (options[name] ?? false) !== false
  const unknown = optionRows.find(([name]) => isSet(name) && !known.includes(name))
  return unknown && unknownToServer(`the option '${unknown[0]}' of consumers`)
}
