import { setFlagsFromString } from 'node:v8'
import { runInThisContext } from 'node:vm'
import { expect, test } from 'vitest'
import { EventSpans } from './event-spans.js'
import { noWorkAhead } from '../../contract/format/work-ahead.js'

test('all spans have one shape, because each commit reads them all', () => {
  setFlagsFromString('--allow-natives-syntax')
  const isAlike = runInThisContext('(one, other) => %HaveSameMap(one, other)') as (
    ...spans: unknown[]
  ) => boolean
  const spans = new EventSpans(0n, noWorkAhead, 0n, 0)
  const ids = Array.from({ length: 200 }, (_, index) => BigInt(index + 1))
  for (const id of ids) spans.set(id - 1n, id, { attempts: 1, acknowledged: 0, dueMs: 0 })
  for (const id of ids.filter((one) => one % 2n === 0n))
    spans.set(id - 1n, id, { attempts: 2, acknowledged: 0, dueMs: Number(id) })
  expect(ids.filter((id) => !isAlike(spans.at(id), spans.at(1n)))).toEqual([])
})
