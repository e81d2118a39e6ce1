import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { expect, test } from 'vitest'
import { AttemptErrors } from './attempt-errors.js'
import { textOfError } from '../../../../contract/consumer/dead-letter.js'

test('a long error takes only the memory of its shortened text', () => {
  setFlagsFromString('--expose-gc')
  const collect = runInNewContext('gc') as () => void
  const errors = new AttemptErrors()
  collect()
  const before = process.memoryUsage().heapUsed
  for (let id = 0n; id < 100n; id++)
    errors.note('c', id, 1, textOfError(Buffer.alloc(500_000, 'e').toString()))
  collect()
  expect(process.memoryUsage().heapUsed - before).toBeLessThan(20_000_000)
  expect(errors.of('c', 0n, 1)).toBe(`${'e'.repeat(1000)}…`)
})
