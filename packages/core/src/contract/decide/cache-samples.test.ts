/** The limits of the checks. conformance/warnings.ts has the usual cases. */
import { MemoryLevel } from 'memory-level'
import { beforeEach, expect, test, vi } from 'vitest'
import { EventLog } from '../../level/event-log.js'
import type { LogEvent } from '../api/log-event.js'
import { fold } from './fold.js'

let log: EventLog
let warnings: string[]

beforeEach(async () => {
  warnings = []
  const warn = vi.spyOn(console, 'warn').mockImplementation((text: string) => warnings.push(text))
  log = await EventLog.open(new MemoryLevel())
  return () => log.close().finally(() => warn.mockRestore())
})

const only = (code: string) => [expect.stringContaining(code)]
const initial = () => 0

test('a captured value shows also if only late events concern it', async () => {
  await log.append('visits', [...Array<string>(500).fill('other'), 'home', 'home', 'shop'])
  const visits = async (page: string) => {
    const evolve = (sum: number, event: LogEvent) => sum + Number(event.text() === page)
    return (await fold(log, 'visits', { cache: 'page', initial, evolve })).state
  }
  expect([await visits('home'), await visits('shop')]).toEqual([2, 1])
  expect(warnings).toEqual(only('GOETHE_SHARED_CACHE'))
})

test('new functions with unsteady results keep their cache, and the comparisons end', async () => {
  await log.append('visits', 'home')
  let calls = 0
  const load = () => fold(log, 'visits', { cache: 'page', initial, evolve: () => ++calls })
  for (let round = 0; round < 11; round++) await load()
  calls = 0
  expect([(await load()).state, calls, warnings]).toEqual([1, 0, []])
})

test('a comparison gets no event that has been redacted', async () => {
  await log.append('visits', { payload: 'secret', tags: ['user:1'] })
  let seen = ''
  const load = () =>
    fold(log, 'visits', {
      cache: 'page',
      initial,
      evolve: (_, event) => (seen += event.text()).length,
    })
  await load()
  await log.redact('*', { match: { tags: ['user:1'] }, reason: 'asked', keepTags: [] })
  seen = ''
  for (const _ of [1, 2]) await load()
  expect(seen).toBe('')
})
