import { readFileSync } from 'node:fs'
import { MemoryLevel } from 'memory-level'
import { expect, test } from 'vitest'
import { EventLog } from './event-log.js'

test('a stack in a test names the line of the source', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  const stack = await log.append('', 'x').then(String, (error: Error) => error.stack!)
  const [, line] = /names\.ts:(\d+):/.exec(stack)!
  const source = readFileSync(new URL('../contract/arguments/names.ts', import.meta.url), 'utf8')
  expect(source.split('\n')[Number(line) - 1]).toContain('at least one character')
})
