import { MemoryLevel } from 'memory-level'
import { beforeEach, describe, expect, expectTypeOf, test, vi } from 'vitest'
import { arrayReader } from '../../../tests-support/array-reader.js'
import type { DecisionLog } from '../api/decision-api.js'
import type { LogEvent } from '../api/log-event.js'
import type { ReadOptions } from '../api/read-api.js'
import { GoetheError } from '../errors.js'
import { EventLog } from '../../level/event-log.js'
import { keptSweepMs } from '../limits.js'
import { keptBytesMax, keptStatesMax } from '../tuning.js'
import { manualClock } from '../../testing.js'
import { decide } from './decide.js'
import { fold } from './fold.js'
import { KeptStates } from './kept-states.js'
import { erasing } from './own-erasure.js'
import { firstPlace } from './place.js'
import { copyState } from './state-copy.js'

const entry = (payload: string) => ({ payload, tags: ['account', payload] })
const plain = {
  match: { tags: ['account'] },
  initial: (): string[] => [],
  evolve(texts: string[], event: LogEvent) {
    folded++
    texts.push(event.text())
    return texts
  },
}
const account = { cache: 'account', ...plain }
let folded: number
let level: MemoryLevel
let log: EventLog

beforeEach(async () => {
  folded = 0
  log = await EventLog.open((level = new MemoryLevel()))
  await log.append('ledger', [entry('a'), entry('b')])
  return () => log.close()
})

const redact = (tag: string, topic = 'ledger') =>
  log.redact(topic, { match: { tags: [tag] }, reason: 'asked', keepTags: [] })
const textOf = async (on: DecisionLog, more = {}) =>
  (await fold(on, 'ledger', { ...account, ...more })).state.join('')

/** Reaches whichever log is open, and hears nothing from it. */
function client(
  read = (topics: string, options: ReadOptions) => log.read(topics, options).toArray(),
): DecisionLog {
  return {
    read: (topics, options) => arrayReader(() => read(topics as string, options!)) as never,
    append: (...all) => log.append(...all),
    appendAll: (...all) => log.appendAll(...all),
    history: (options) => log.history(options),
  }
}

async function copyOfLog(): Promise<EventLog> {
  const views = { keyEncoding: 'view', valueEncoding: 'view' }
  const copy = new MemoryLevel()
  for (const [key, value] of await level.iterator(views).all()) await copy.put(key, value, views)
  return EventLog.open(copy)
}

describe('a kept state', () => {
  test('is safe from callers, callbacks and a failing evolve', async () => {
    for (const _ of [1, 2]) (await fold(log, 'ledger', account)).state.push('caller')
    await decide(log, 'ledger', account, (state) => (state.push('callback'), entry('c')))
    expect([await textOf(log), folded]).toEqual(['abc', 3])
    let fails = false
    const evolve = (texts: string[], event: LogEvent) => {
      texts.push(event.text())
      if (fails) throw new Error('Broken')
      return texts
    }
    await textOf(log, { evolve })
    await log.append('ledger', entry('d'))
    fails = true
    await expect(textOf(log, { evolve })).rejects.toThrow('Broken')
    fails = false
    expect(await textOf(log, { evolve })).toBe('abcd')
  })

  test('serves several calls at once', async () => {
    await textOf(log)
    await log.append('ledger', entry('c'))
    expect(await Promise.all([textOf(log), textOf(log)])).toEqual(['abc', 'abc'])
  })

  test('belongs to one definition, query and wrapper', async () => {
    await textOf(log)
    expect(await textOf(log, { evolve: () => ['other'] })).toBe('other')
    expect(await textOf(log, { match: { tags: ['b'] } })).toBe('b')
    const read = (topics: string, options: ReadOptions) =>
      log.read(topics, { ...options, match: { tags: ['a'] } })
    expect(await textOf({ ...client(), read: read as never })).toBe('a')
  })

  test('outlasts a reopening, and removals in other topics', async () => {
    const remote = client()
    await redact('a')
    await textOf(remote)
    await log.close()
    log = await EventLog.open(level)
    const { removals } = await log.history({ of: 'ledger' })
    await log.append('ledger-2', entry('x'))
    await redact('x', 'ledger-2')
    await log.deleteTopic('ledger-2')
    expect(await log.history({ of: 'ledger' })).toMatchObject({ removals })
    expect([await textOf(remote), folded]).toEqual(['b', 1])
  })

  test.each<[string, () => Promise<unknown>]>([
    ['an append', () => log.append('ledger', entry('c'))],
    ['a trim', () => log.trim('ledger', { before: 3 })],
    ['a redaction', () => redact('b')],
  ])('goes if the log returns to a copy from before %s', async (_, change) => {
    const [remote, copy] = [client(), await copyOfLog()]
    await change()
    await textOf(remote)
    await log.close()
    log = copy
    await log.append('ledger', entry('x'))
    expect(await textOf(remote)).toBe('abx')
  })

  test('goes if the first event of its second topic is trimmed', async () => {
    await textOf(log, { in: '*' })
    await log.append('fees', [entry('c'), entry('d')])
    await textOf(log, { in: '*' })
    await log.trim('fees', { before: 2 })
    expect(await textOf(log, { in: '*' })).toBe('abd')
  })

  test('gets no redacted event from a follower that is behind', async () => {
    await using follower = await copyOfLog()
    const remote = client((topics, options) =>
      (options.consistency === 'linearizable' ? log : follower).read(topics, options).toArray(),
    )
    await redact('b')
    await textOf(remote)
    expect((await decide(remote, 'ledger', account, () => entry('c'))).state).toEqual(['a'])
    expect((await decide(remote, 'ledger', account, () => [])).state).toEqual(['a', 'c'])
  })

  test('does not come from a read that a redaction has overtaken', async () => {
    const remote = client((topics, options) =>
      log
        .read(topics, options)
        .toArray()
        .then((events) => redact('b').then(() => events)),
    )
    await textOf(remote)
    expect(await textOf(remote)).toBe('a')
  })

  test('is not used on a log without versions', async () => {
    const wrapper = { ...client(), history: () => log.history() }
    await textOf(wrapper)
    await redact('b')
    expect(await textOf(wrapper)).toBe('a')
  })

  test.each<[string, () => Promise<unknown>]>([
    ['a redaction', () => redact('b')],
    ['a deletion', () => log.deleteTopic('ledger')],
    ['the end of the log', () => log.close()],
  ])('leaves the memory of an embedded log with %s', async (_, erase) => {
    await textOf(log)
    const states = KeptStates.of(log, log.read('*').removals)
    expect(states.size).toBe(1)
    await erase()
    expect(states.size).toBe(0)
  })

  test('leaves the memory of a client if nobody uses it', async () => {
    const [remote, clock] = [client(), manualClock()]
    await textOf(remote, { clock })
    for (const size of [1, 0]) {
      clock.advance(keptSweepMs)
      expect(KeptStates.of(remote, undefined).size).toBe(size)
    }
  })

  test('leaves the memory of a client when another state meets a redaction', async () => {
    const remote = client()
    for (const more of [{}, { cache: 'second' }, { in: 'fees' }]) await textOf(remote, more)
    await redact('b')
    await textOf(remote, { cache: 'third' })
    expect(KeptStates.of(remote, undefined).size).toBe(2)
  })

  test.each([
    ['ledger', 'ledger', 0],
    ['fees', 'ledger', 1],
    [{ prefix: 'l' }, ['fees', 'ledger'], 0],
    [{ prefix: 'l' }, '*', 0],
    [{ prefix: 'f' }, { prefix: 'l' }, 1],
  ])('is not kept if its client erases it meanwhile (%j, %j)', async (erased, topics, size) => {
    const remote = client()
    remote.history = (options) => erasing(remote, erased, log.history(options))
    await textOf(remote, { in: topics })
    expect(KeptStates.of(remote, undefined).size).toBe(size)
  })

  test.each([
    ['ledger', ['fees', 'ledger'], 1],
    [['fees', 'ledger'], '*', 1],
    [{ prefix: 'le' }, { prefix: 'l' }, 1],
    ['*', 'fees', 2],
  ])(
    'of %j that meets a redaction drops one of %j if that must have it too',
    async (own, other, size) => {
      const remote = client()
      for (const topics of [own, other]) await textOf(remote, { in: topics })
      await redact('b')
      await textOf(remote, { in: own })
      expect(KeptStates.of(remote, undefined).size).toBe(size)
    },
  )

  test('does not change the error of an erasure', async () => {
    const remote = client()
    await textOf(remote)
    const topic = 5 as never
    await expect(erasing(remote, topic, log.deleteTopic(topic))).rejects.toThrow(
      'A topic must be a string',
    )
  })

  test('makes room for newer ones', () => {
    const states = KeptStates.of({}, undefined, manualClock())
    const keep = (key: string, state: string) =>
      states.set(key, { type: 'topic', topic: 'a' }, { state, place: firstPlace() }, true)
    for (let at = 0; at <= keptStatesMax; at++) keep(String(at), '')
    expect([states.size, states.get('0')]).toEqual([keptStatesMax, undefined])
    for (const key of ['a', 'b']) keep(key, 'x'.repeat(keptBytesMax / 4))
    expect(states.size).toBe(1)
  })
})

test('a copy of a state has its values, shared parts and circles', () => {
  const shared = JSON.parse('{ "__proto__": 1 }') as object
  const state = {
    map: new Map([[1n, shared]]),
    set: new Set<unknown>(),
    list: [shared, new Date(5), Uint8Array.of(1)],
  }
  state.set.add(state)
  const copy = copyState(state).state
  expect(copy).toStrictEqual(state)
  expect([copy.map.get(1n) === copy.list[0], copy.set.has(copy)]).toEqual([true, true])
  expect(copy.list.filter((item) => state.list.includes(item))).toEqual([])
})

test.each([
  [{ evolve: () => [new (class Holds extends Map {})()] }, 'an instance of Holds'],
  [{ evolve: () => [() => 1] }, 'a function'],
  [
    {
      evolve: () => ({
        get sum() {
          return 1
        },
      }),
    },
    "the getter or setter 'sum'",
  ],
  [{ cache: true }, "'cache' must be a string"],
  [{ snapshot: null }, "'snapshot' must be"],
  [{ snapshot: { state: [], position: 5n } }, "'snapshot.position' must"],
])('%o is refused', async (wrong, message) => {
  await expect(textOf(log, wrong)).rejects.toThrow(message)
})

test('a snapshot stays as it is, and fits only its query', async () => {
  const snapshot = await fold(log, 'ledger', plain)
  await log.append('ledger', entry('c'))
  expect([await textOf(log, { snapshot }), snapshot.state]).toEqual(['abc', ['a', 'b']])
  await expect(textOf(log, { snapshot, match: {} })).rejects.toThrow('the same topic')
})

test('a fold sees the event that replaces the trimmed ones during its read', async () => {
  let isFirst = true
  const remote = client(async (topics, options) => {
    if (!isFirst) return log.read(topics, options).toArray()
    isFirst = false
    await log.append('ledger', entry('c'))
    await log.trim('ledger', { before: 3 })
    return []
  })
  expect(await textOf(remote)).toBe('c')
})

test('a long fold begins before its read ends, and gives the event loop turns', async () => {
  for (const _ of [1, 2]) await log.append('long', new Array(2100).fill('x'))
  let [nowMs, hadTurn] = [0, false]
  using _ = vi.spyOn(performance, 'now').mockImplementation(() => nowMs++)
  const reader = log.read('long')
  const toArray = vi.spyOn(reader, 'toArray')
  vi.spyOn(log, 'read').mockReturnValueOnce(reader as never)
  const evolve = (seen: unknown, { sequence }: LogEvent): unknown => {
    if (sequence === 1) setImmediate(() => (hadTurn = true))
    return sequence === 100 ? hadTurn : seen
  }
  expect((await decide(log, 'long', { initial: (): unknown => 0, evolve }, () => [])).state).toBe(
    true,
  )
  expect((await toArray.mock.results[0]!.value).length).toBeLessThanOrEqual(2100)
})

test('a decision for other topics needs an event of its own', async () => {
  const write = { events: [], others: [{ topic: 'fees', events: ['x'] }] }
  await expect(decide(log, 'ledger', plain, () => write)).rejects.toThrow('its own topic')
})

describe('a decision with a key', () => {
  const keyed = { idempotencyKey: 'request-1', ...account }
  const lost = new GoetheError('GOETHE_OUTCOME_UNKNOWN', 'The answer is lost')

  /** Its first appends with events fail. */
  const failing = (isStored: boolean, ...errors: Error[]): DecisionLog => ({
    ...client(),
    async append(topic, events, options) {
      const error = (events as unknown[]).length > 0 ? errors.shift() : undefined
      if (error === undefined) return log.append(topic, events, options)
      if (isStored) await log.append(topic, events, options)
      throw error
    },
  })

  test.each([true, false])('resolves an unknown outcome (stored: %s)', async (isStored) => {
    const { receipt } = await decide(failing(isStored, lost), 'ledger', keyed, () => entry('c'))
    expect([receipt?.lastSequence, await textOf(log)]).toEqual([3, 'abc'])
  })

  test('keeps the outcome unknown if the repetition is refused', async () => {
    const away = failing(true, lost, new GoetheError('GOETHE_UNAVAILABLE', 'No leader'))
    await expect(decide(away, 'ledger', keyed, () => entry('c'))).rejects.toBe(lost)
  })

  test.each([[[entry('x')]], [[]]])(
    'yields to the same command in another process (%j)',
    async (events) => {
      const decided = await decide(log, 'ledger', keyed, async () => {
        await decide(client(), 'ledger', keyed, () => entry('c'))
        return events
      })
      expect(decided).toMatchObject({
        repeated: true,
        events: [],
        attempts: 1,
        receipt: { lastSequence: 3 },
      })
    },
  )

  test('is a repetition while one of its other topics has its events', async () => {
    const write = { events: ['x'], others: [{ topic: 'fees', events: ['fee'] }] }
    await decide(log, 'ledger', keyed, () => write)
    await log.trim('ledger', { before: 4 })
    const { repeated, receipt } = await decide(log, 'ledger', keyed, () => write)
    expect([repeated, receipt?.count]).toEqual([true, 0])
    expect(await log.read('*').toArray()).toHaveLength(1)
  })
})

test('a decision gives a program its first snapshot', async () => {
  const first = { snapshot: undefined, ...plain }
  const { state, position } = await decide(log, 'ledger', first, () => entry('c'))
  expectTypeOf(position).toEqualTypeOf<string>()
  expect([await textOf(log, { snapshot: { state, position } }), folded]).toEqual(['abc', 3])
})

test('a caller may change the key and the query for its next call at once', async () => {
  const options = { ...account, in: ['ledger'], match: { tags: [''] }, idempotencyKey: '' }
  const calls = ['a', 'b'].map((name) => {
    options.match.tags[0] = options.idempotencyKey = name
    return decide(log, 'fees', options, () => name)
  })
  options.in[0] = 'other'
  expect(await Promise.all(calls)).toMatchObject([
    { state: ['a'], repeated: false },
    { state: ['b'], repeated: false },
  ])
})

test('a client that knows a history to be long reads it once', async () => {
  await log.append('long', new Array(2100).fill('x'))
  const [remote, all] = [client(), { ...plain, match: undefined }]
  await decide(remote, 'long', all, () => [])
  const read = vi.spyOn(log, 'read')
  await decide(remote, 'long', all, () => [])
  expect(read).toHaveBeenCalledOnce()
})

test.each<[string, () => Promise<unknown>, string]>([
  ['an append', () => log.append('ledger', entry('e')), 'abcde'],
  ['a trim', () => log.trim('ledger', { before: 2 }), 'bcd'],
  ['a redaction', () => redact('b'), 'acd'],
  ['a deletion', () => log.deleteTopic('ledger'), ''],
])('a decision to append nothing sees %s that its follower lacks', async (_, change, text) => {
  await log.append('ledger', [entry('c'), entry('d')])
  await using follower = await copyOfLog()
  await change()
  const read = (topics: string, options: ReadOptions) =>
    arrayReader(
      () =>
        (options.consistency === 'linearizable' ? log : follower).read(topics, options).toArray(),
      { mayBeTorn: false },
    )
  const { state } = await decide({ ...client(), read: read as never }, 'ledger', plain, () => [])
  expect(state.join('')).toBe(text)
})

test('a client reads many events of a topic with redactions twice only the first time', async () => {
  await log.append('ledger', new Array(299).fill(entry('c')))
  await redact('b')
  const remote = client()
  for (const _ of [1, 2, 3]) await decide(remote, 'ledger', plain, () => [])
  expect(folded).toBe(4 * 300)
})

test('a client reads many events before a young topic twice only the first time', async () => {
  await log.append('ledger', new Array(297).fill(entry('c')))
  await log.append('fees', entry('d'))
  const remote = client()
  for (const _ of [1, 2, 3]) await decide(remote, 'ledger', { in: '*', ...plain }, () => [])
  expect(folded).toBe(4 * 300)
})
