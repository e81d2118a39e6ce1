import type { NewEvent } from '@goethe/core'
import { type } from 'arktype'
import * as v from 'valibot'
import { describe, expect, test } from 'vitest'
import { z } from 'zod'
import { checkOfCallers } from './callers-events.js'
import { type SchemaDefinition, schemasOf } from './event-schema.js'
import { storedOutput } from './stored-output.js'
import { versions } from './versions.js'

const first = z.object({ amount: z.number() })
const second = first.extend({ currency: z.enum(['EUR', 'USD']) })
const inEuros = (old: any): any => ({ ...old, currency: 'EUR' })

function send(definition: SchemaDefinition, data: object, schemaVersion?: number): NewEvent {
  const check = checkOfCallers(new Map([['Paid', schemasOf('Paid', definition)]]), storedOutput, {
    strict: false,
    requireVersion: false,
  })
  return check({ type: 'Paid', data, metadata: { schemaVersion } }, 'payments') as NewEvent
}

describe.each<[string, SchemaDefinition]>([
  ['a prepared version', versions(first).prepare(second, inEuros)],
  ['the present version', versions(first).next(second, inEuros)],
  [
    'a version in between',
    versions(first)
      .next(second, inEuros)
      .next(first, (old) => old),
  ],
  ['a version after a loose one', versions(first.loose()).prepare(second, inEuros)],
  [
    'a version of valibot',
    versions(v.object({ amount: v.number() })).prepare(
      v.object({ amount: v.number(), currency: v.string() }),
      inEuros,
    ),
  ],
  [
    'a version of arktype',
    versions(type({ amount: 'number' })).prepare(
      type({ amount: 'number', currency: 'string' }),
      inEuros,
    ),
  ],
])('if %s has a currency, a server', (_, Paid) => {
  test.each(['USD', 'unknown'])('refuses the currency %s without a version', (currency) => {
    expect(() => send(Paid, { amount: 5, currency })).toThrow(/drop data\.currency.*schemaVersion/)
  })

  test('takes a named version, and data with fields of no later version', () => {
    expect(send(Paid, { amount: 5, currency: 'USD' }, 2).data).toEqual({
      amount: 5,
      currency: 'USD',
    })
    for (const data of [{ amount: 5 }, { amount: 5, note: 'x' }])
      expect(send(Paid, data).metadata).not.toHaveProperty('schemaVersion', 2)
  })
})

test('a server takes the fields that version 1 drops on purpose, or that an upcast converts', () => {
  const secret = first.extend({ pin: z.string() }).transform(({ amount }) => ({ amount }))
  const Paid = versions(secret).prepare(secret, ({ amount }) => ({ amount: amount * 100 }), {
    output: first,
  })
  expect(send(Paid, { amount: 5, pin: '1772' }).payload).toBe('{"amount":5}')
})
