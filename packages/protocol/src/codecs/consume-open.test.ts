import { create, fromBinary, toBinary } from '@bufbuild/protobuf'
import type { ConsumerOptions } from '@goethe/core'
import { checkConsumerOptions } from '@goethe/core/internal/consumer'
import { expect, it } from 'vitest'
import type { ConsumeReport } from './consume-codec.js'
import {
  knownOptions,
  optionsFromMessage,
  optionsToMessage,
  refusalOfOptions,
} from './consume-open.js'
import { optionsFromQuery, optionsToQuery, parameterRows } from '../consumer-options.js'
import { ConsumeOpenSchema } from '../gen/goethe/v1/consume_pb.js'

function overGrpc(options: ConsumerOptions): ConsumerOptions {
  const bytes = toBinary(ConsumeOpenSchema, optionsToMessage(options))
  return optionsFromMessage(fromBinary(ConsumeOpenSchema, bytes))
}

function firstReport(known: Partial<ConsumeReport>): ConsumeReport {
  return { instance: 'a', deliveries: [], settlements: [], ...known }
}

it('each option of the table arrives in a message and in a query', () => {
  const query = Object.fromEntries(
    parameterRows.map(({ parameter, kind }, index) => {
      const numbers = { positive: index + 1, natural: 0, integer: -index }
      return [parameter, { text: parameter, flag: true, ...numbers }[kind]]
    }),
  )
  const options = optionsFromQuery(query)
  expect(options.limitEach).toMatchObject({ by: 'limitEachBy' })
  expect(overGrpc(options)).toEqual(options)
  expect(optionsToQuery(options, 'take')).toEqual(query)
})

it('hold: false arrives, because it differs from the default', () => {
  expect(overGrpc({ hold: false })).toEqual({ hold: false })
  expect(optionsToQuery({ hold: false }, 'take')).toEqual({ hold: false })
})

it('options that are left out stay so', () => {
  expect(overGrpc({ delayFirstRetry: false })).toEqual({})
  expect(optionsToQuery({ delayFirstRetry: false }, 'take')).toEqual({})
  const limitEach = { by: 'tenant', concurrency: 2 }
  expect(overGrpc({ limitEach })).toEqual({ limitEach })
})

it.each([undefined, 'failed'])('endless attempts arrive with the topic %s', (deadLetter) => {
  const options = { maxAttempts: Infinity, deadLetter }
  expect(overGrpc(options)).toEqual(options)
})

it.each([true, false])('inheritProgress: %s arrives', (inheritProgress) => {
  expect(overGrpc({ inheritProgress })).toEqual({ inheritProgress })
  expect(optionsToQuery({ inheritProgress }, 'idle')).toEqual({ inheritProgress })
})

it('lastAttemptAlone keeps its limit for a client that sends no aloneMs', () => {
  expect(checkConsumerOptions('jobs', overGrpc({ lastAttemptAlone: true })).aloneMs).toBe(5000)
})

it.each(['limit', 'limitEach'])('an empty message for %s is refused, and not ignored', (name) => {
  const options = optionsFromMessage(create(ConsumeOpenSchema, { [name]: {} }))
  expect(() => checkConsumerOptions('jobs', options)).toThrow(`'${name}.`)
})

it('a server knows an option only if it lists it', () => {
  const options = { retryDelayMs: 0, inheritProgress: false, limitEach: { by: 'tenant', count: 1 } }
  const refusal = (known: readonly string[]): string | undefined =>
    refusalOfOptions(options, firstReport({ knownOptions: known }))?.message
  expect(refusal(knownOptions)).toBeUndefined()
  expect(refusal(['retryDelayMs', 'limitEach'])).toBeUndefined()
  expect(refusal(['limitEach'])).toContain("the option 'retryDelayMs'")
  expect(refusal(['retryDelayMs'])).toContain("the option 'limitEach'")
})

it('a server that lists no options is refused, even for a consumer without any', () => {
  expect(refusalOfOptions({}, firstReport({}))?.message).toMatch(/earlier version.*upgrade it/)
})
