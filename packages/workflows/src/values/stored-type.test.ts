import { expect, expectTypeOf, test } from 'vitest'
import { inMemory } from '../../tests-support/logs.js'
import { setUp } from '../../tests-support/set-up.js'
import { type Run, workflows } from '../index.js'

type Json = string | number | null | Json[] | { [key: string]: Json }

interface Row {
  readonly id: bigint
  readonly pair: readonly [Date, Buffer]
  readonly seats: Map<string, Set<number>>
  readonly note?: Json
  readonly parent?: Row
}

class Order {
  at = new Date(5)
  link = new URL('https://example.com/')
  isOld(): boolean {
    return this.at.getTime() < 9
  }
}

const wrapped = <Value>(run: Run, value: Value): Promise<{ value: Value }> =>
  run.step('generic', () => ({ value }))

test('the type of a step says what a replay, a child and a caller get', async () => {
  const row: Row = {
    id: 1n,
    pair: [new Date(5), Buffer.of(1)],
    seats: new Map([['a', new Set([1])]]),
  }
  const echo = (_run: Run, input: Row): Row => input
  async function load(run: Run): Promise<unknown[]> {
    const plain = await run.step('row', ({ key: _key }) => row)
    expectTypeOf(plain).toEqualTypeOf<Row>()
    const orders = await run.step('orders', async ({ key: _key }) => [new Order()])
    expectTypeOf(orders).toEqualTypeOf<{ at: Date; link: string }[]>()
    expectTypeOf(await run.step('any', (): any => 1)).toBeAny()
    expectTypeOf(await run.step('unknown', (): unknown => 1)).toBeUnknown()
    return [await run.child('echo', echo, plain), orders, await wrapped(run, undefined)]
  }
  const flows = workflows((await setUp(inMemory)).log, { load, echo })
  await using _worker = await flows.work()
  expect(await flows.run('load', 'r')).toStrictEqual([
    row,
    [{ at: new Date(5), link: 'https://example.com/' }],
    { value: undefined },
  ])
})
