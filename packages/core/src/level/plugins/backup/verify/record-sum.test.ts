import { expect, it } from 'vitest'
import { RecordSum } from './record-sum.js'

const sumOf = (records: [topic: string, id: bigint, sequence?: number][]) => {
  const sum = new RecordSum()
  for (const record of records) sum.add(...record)
  return sum
}

it('is the same in every order', () => {
  const records: [string, bigint][] = Array.from({ length: 100 }, (_, at) => [
    `topic ${at % 7}`,
    1_797_739_445_449_000_000n + BigInt(at),
  ])
  expect(sumOf(records).equals(sumOf(records.toReversed()))).toBe(true)
})

it('changes with every part of a record', () => {
  const sum = sumOf([
    ['a', 1n, 1],
    ['b', 2n, 2],
  ])
  const others = [
    sumOf([['a', 1n, 1]]),
    sumOf([
      ['a', 2n, 1],
      ['b', 1n, 2],
    ]),
    sumOf([
      ['a', 1n, 2],
      ['b', 2n, 1],
    ]),
    sumOf([
      ['b', 1n, 1],
      ['a', 2n, 2],
    ]),
    sumOf([
      ['a', 1n + 2n ** 32n, 1],
      ['b', 2n, 2],
    ]),
  ]
  expect(others.map((other) => other.equals(sum))).toEqual(others.map(() => false))
})
