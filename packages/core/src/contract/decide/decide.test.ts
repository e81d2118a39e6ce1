import { getEventListeners } from 'node:events'
import { setImmediate } from 'node:timers/promises'
import { MemoryLevel } from 'memory-level'
import { beforeEach, describe, expect, expectTypeOf, test, vi } from 'vitest'
import { arrayReader } from '../../../tests-support/array-reader.js'
import { Random } from '../../../tests-support/random.js'
import type { DecisionLog } from '../api/decision-api.js'
import type { LogEvent } from '../api/log-event.js'
import type { EventOf, ReadOptions } from '../api/read-api.js'
import { checksItselfKey } from '../api/wrapper-keys.js'
import { ArgumentError, GoetheError, type GoetheErrorCode } from '../errors.js'
import { EventLog } from '../../level/event-log.js'
import { manualClock } from '../../testing.js'
import { decide } from './decide.js'
import { DecisionQueues } from './decision-queues.js'

const match = { tags: ['course:1'] }
const booked = { type: 'Booked', ...match }
const seats = {
  match,
  initial: () => 0,
  evolve: (count: number) => count + 1,
  clock: manualClock(),
}
const never = (): Promise<never> => new Promise(() => undefined)
let log: EventLog

beforeEach(async () => {
  log = await EventLog.open(new MemoryLevel())
  return async () => {
    expect(DecisionQueues.of(log).size, 'queues that are left').toBe(0)
    await log.close()
  }
})

/** The log as another process has it, with queues of its own. */
function view(members: Partial<DecisionLog> = {}): DecisionLog {
  return {
    read: log.read.bind(log),
    history: log.history.bind(log),
    append: log.append.bind(log),
    appendAll: log.appendAll.bind(log),
    ...members,
  }
}

function reading(toArray: (topics: string, options: ReadOptions) => Promise<LogEvent[]>) {
  const read = (topics: string, options: ReadOptions) =>
    arrayReader(() => toArray(topics, options), { mayBeTorn: false })
  return { read: read as unknown as DecisionLog['read'] }
}

/** A follower that applies nothing from now on, except for linearizable reads. */
async function staleFollower(): Promise<DecisionLog> {
  const known = await log.read('courses').toArray()
  return view(
    reading(async (topics, options) => {
      if (options.consistency === 'linearizable') return log.read(topics, options).toArray()
      return known.filter(({ id }) => id >= ((options.from as bigint | undefined) ?? 0n))
    }),
  )
}

async function storedCount(): Promise<number> {
  return (await log.read('courses').toArray()).length
}

describe('200 contending commands', () => {
  /** Each event says which state it was decided on. Resolves to the sum of the attempts. */
  async function contend(
    logs: DecisionLog[],
    queryOf: (at: number) => object = () => match,
  ): Promise<number> {
    let calls = 0
    const commands = Array.from({ length: 200 }, (_, at) => {
      const options = { ...seats, match: queryOf(at) }
      return decide(logs[at % logs.length]!, 'courses', options, async (data) => {
        calls++
        return { ...booked, data }
      })
    })
    const attempts = (await Promise.all(commands)).reduce((sum, one) => sum + one.attempts, 0)
    const stored = await log.read('courses').toArray()
    expect(stored.map(({ data }) => data)).toEqual(commands.map((_, at) => at))
    expect(attempts).toBe(calls)
    return attempts
  }

  test('take one attempt each, however their query is written', async () => {
    const items = [{ types: ['Booked', 'Left'], tags: ['course:1'] }, { tags: ['a', 'b'] }]
    const turned = [{ tags: ['b', 'a'] }, { tags: ['course:1'], types: ['Left', 'Booked'] }]
    expect(await contend([log], (at) => (at % 2 === 0 ? items : turned))).toBe(200)
  })

  test('take at most 400 attempts if their queries only share an item', async () => {
    const attempts = await contend([log], (at) => [{ tags: [`student:${at}`] }, match])
    expect(attempts).toBeLessThanOrEqual(400)
  })

  // No order of the calls can exceed this: each retry has an event that is new to its process. A process
  // meets 150 events of others, and on a follower its own 50 may come late. So there are 800 retries at most.
  test.each([1, 3])('take at most 1,000 attempts from four processes (seed %i)', async (seed) => {
    const random = new Random(seed)
    const pause = async (): Promise<void> => {
      while (random.chance(0.3 * (seed - 1))) await setImmediate()
    }
    const processes = [1, 2, 3, 4].map(() =>
      view({
        async append(...all) {
          await pause()
          try {
            return await log.append(...all)
          } finally {
            await pause()
          }
        },
      }),
    )
    const attempts = await contend(processes)
    expect(attempts).toBeGreaterThan(200)
    expect(attempts).toBeLessThanOrEqual(1000)
  })
})

test('without a conflict, it reads once and appends once', async () => {
  await log.append('courses', booked)
  const [read, append] = [vi.spyOn(log, 'read'), vi.spyOn(log, 'append')]
  await decide(log, 'courses', seats, () => booked)
  expect(read.mock.calls).toEqual([['courses', { match, [checksItselfKey]: true }]])
  expect(append).toHaveBeenCalledOnce()
})

test('a retry reads from its last event on, and evolve may change the state', async () => {
  const { lastId } = await log.append('courses', [booked, booked])
  const read = vi.spyOn(log, 'read')
  const options = {
    ...seats,
    initial: (): number[] => [],
    evolve(sequences: number[], { sequence }: LogEvent) {
      sequences.push(sequence)
      return sequences
    },
  }
  const { state } = await decide(log, 'courses', options, async ({ length }) => {
    if (length === 2) await log.append('courses', booked)
    return booked
  })
  expect(state).toEqual([1, 2, 3])
  expect(read.mock.calls.map(([, given]) => given?.from)).toEqual([undefined, lastId])
})

describe.each([
  ['its topic', {}],
  ['a query', { match }],
  ['all topics', { in: '*' }],
  ['a query of all topics', { match, in: '*' }],
])('a decision on %s whose read takes two requests', (_, query) => {
  const named = (data: string) => ({ ...booked, data })
  const options = {
    ...query,
    skipTrimmed: true,
    initial: () => '',
    evolve: (seen: string, { topic, data }: LogEvent) =>
      topic === 'courses' && typeof data === 'string' ? seen + data : seen,
  }
  const renew = async (...events: object[]): Promise<void> => {
    await log.deleteTopic('courses')
    await log.append('courses', events)
    await log.append('other', booked)
  }

  /** Changes the log behind the first event of one read. Its readers do not say whether they may be torn. */
  function interrupted(readNumber: number, change: () => Promise<unknown>): DecisionLog {
    let count = 0
    const read = (topics: string, given: ReadOptions) =>
      arrayReader(async () => {
        if (given.limit !== undefined || ++count !== readNumber)
          return log.read(topics, given).toArray()
        const [first] = await log.read(topics, given).toArray()
        await change()
        return [first!, ...(await log.read(topics, { ...given, from: first!.id + 1n }).toArray())]
      })
    return view({ read: read as unknown as DecisionLog['read'] })
  }

  beforeEach(() => log.append('courses', [named('a'), named('b')]).then(() => undefined))

  describe.each<[string, () => Promise<unknown>, string]>([
    ['a deletion', () => log.deleteTopic('courses'), ''],
    ['a new topic', () => renew(named('x')), 'x'],
    ['a new topic whose first events do not match', () => renew({ data: 1 }, named('x')), 'x'],
    ['a new topic without a match', () => renew({ data: 1 }), ''],
    [
      'a new topic that is trimmed to the next sequence',
      () => renew(named('x'), named('y')).then(() => log.trim('courses', { before: 2 })),
      'y',
    ],
  ])('has no old event after %s', (_, change, state) => {
    test('in its first read', async () => {
      const decided = await decide(interrupted(1, change), 'courses', options, () => booked)
      expect(decided.state).toBe(state)
    })

    test('in the read that confirms it', async () => {
      const decided = await decide(interrupted(2, change), 'courses', options, () => [])
      expect(decided.state).toBe(state)
    })

    test('in the read after a conflict', async () => {
      let calls = 0
      const decided = await decide(interrupted(2, change), 'courses', options, async () => {
        if (calls++ === 0) await log.append('courses', named('c'))
        return booked
      })
      expect(decided.state).toBe(state)
    })
  })

  test('has no part of another topic that is deleted', async () => {
    const deleting = interrupted(1, () => log.deleteTopic('courses'))
    const decided = await decide(deleting, 'other', { in: 'courses', ...options }, () => 'x')
    expect(decided.state).toBe('')
  })

  test('takes one attempt after a trim', async () => {
    const trimming = interrupted(1, () => log.trim('courses', { before: 2 }))
    const decided = await decide(trimming, 'courses', options, () => booked)
    expect(decided).toMatchObject({ state: 'b', attempts: 1 })
  })

  /** After each of the first reads of the state, a new event replaces all others. */
  function replacing(count: number): DecisionLog {
    const read = (topics: string, given: ReadOptions) =>
      arrayReader(async () => {
        const events = await log.read(topics, given).toArray()
        if (given.limit === undefined && count-- > 0) {
          const { firstId } = await log.append('courses', named('x'))
          await log.trim('courses', { before: firstId })
        }
        return events
      })
    return view({ read: read as unknown as DecisionLog['read'] })
  }

  test('sees only states that the topic has had', async () => {
    const states: string[] = []
    await decide(replacing(2), 'courses', options, (state) => (states.push(state), []))
    expect(states).toEqual(['x'])
  })

  test('gives up if events go during each read', async () => {
    const deciding = decide(replacing(3), 'courses', { ...options, attemptsMax: 3 }, () => booked)
    await expect(deciding).rejects.toMatchObject({ code: 'GOETHE_CONFLICT' })
  })
})

describe('on a stale follower', () => {
  beforeEach(async () => {
    await log.append('courses', [{ ...booked, tags: ['course:1', 'student:1'] }, booked])
  })

  test.each([
    ['an append', () => log.append('courses', booked), 3],
    ['a trim', () => log.trim('courses', { before: 2 }), 1],
    ['a deletion', () => log.deleteTopic('courses'), 0],
    [
      'a redaction',
      () =>
        log.redact('courses', { match: { tags: ['student:1'] }, reason: 'asked', keepTags: [] }),
      1,
    ],
  ])('a decision to append nothing sees %s', async (_, change, state) => {
    const follower = await staleFollower()
    await change()
    expect(await decide(follower, 'courses', seats, () => [])).toEqual({
      state,
      events: [],
      receipt: undefined,
      attempts: 2,
    })
  })

  test('it also sees a redaction that keeps the tags', async () => {
    const follower = await staleFollower()
    await log.redact('courses', { match, reason: 'asked', keepTags: ['course'] })
    const evolve = (count: number, { redacted }: LogEvent) => (redacted ? count : count + 1)
    expect((await decide(follower, 'courses', { ...seats, evolve }, () => [])).state).toBe(0)
  })

  test('an error of the callback counts only for the present state', async () => {
    const follower = await staleFollower()
    await log.append('courses', booked)
    const refuse = (count: number): never => {
      throw new Error(`${count} seats are taken`)
    }
    await expect(decide(follower, 'courses', seats, refuse)).rejects.toThrow('3 seats')
    const rejected = decide(follower, 'courses', seats, async (count) => refuse(count))
    await expect(rejected).rejects.toThrow('3 seats')
  })

  test('a conflict takes one more attempt', async () => {
    const follower = await staleFollower()
    await log.append('courses', booked)
    expect(await decide(follower, 'courses', seats, () => booked)).toMatchObject({
      state: 3,
      attempts: 2,
    })
  })

  test('a decision to append nothing is confirmed after a conflict too', async () => {
    const { lastId } = await log.append('courses', booked)
    await log.append('courses', booked)
    // Each local read finds one more event, and none finds the last one.
    let toId = lastId
    const follower = view(
      reading(async (topics, options) => {
        const to = options.consistency === 'linearizable' ? undefined : toId++
        return log.read(topics, { ...options, to }).toArray()
      }),
    )
    const decided = await decide(follower, 'courses', seats, (count) => (count < 3 ? booked : []))
    expect(decided).toMatchObject({ state: 4, events: [] })
  })

  test('a decision that cannot be confirmed fails', async () => {
    const cutOff = view(
      reading(async (_, { consistency }) => {
        if (consistency === 'linearizable') throw new GoetheError('GOETHE_UNAVAILABLE', 'No leader')
        return []
      }),
    )
    await expect(decide(cutOff, 'courses', seats, () => [])).rejects.toThrow('No leader')
  })
})

test('a retry misses no event if the last one that it has read was redacted meanwhile', async () => {
  await log.append('courses', [
    { ...booked, data: 1 },
    { ...booked, tags: ['course:1', 'student:2'], data: 2 },
  ])
  const evolve = (seen: string, event: LogEvent): string => seen + event.text()
  const states: string[] = []
  await decide(log, 'courses', { ...seats, initial: () => '', evolve }, async (state) => {
    if (states.push(state) > 1) return booked
    await log.redact('courses', { match: { tags: ['student:2'] }, reason: 'asked', keepTags: [] })
    await log.append(
      'courses',
      [3, 4].map((data) => ({ ...booked, data })),
    )
    return booked
  })
  expect(states).toEqual(['12', '134'])
})

describe('errors', () => {
  const unknown: GoetheErrorCode[] = [
    'GOETHE_DEADLINE',
    'GOETHE_INTERNAL',
    'GOETHE_OUTCOME_UNKNOWN',
    'GOETHE_WRITE_FAILED',
  ]

  test.each(unknown)('an append that fails with %s is not repeated', async (code) => {
    const failing = view({
      async append(...all) {
        await log.append(...all)
        throw new GoetheError(code, 'The answer is lost')
      },
    })
    await expect(decide(failing, 'courses', seats, () => booked)).rejects.toMatchObject({ code })
    expect(await storedCount()).toBe(1)
  })

  test('a conflict that the callback throws is no reason for a retry', async () => {
    const callback = vi.fn<() => Promise<never>>(() =>
      Promise.reject(new GoetheError('GOETHE_CONFLICT', 'Another one')),
    )
    await expect(decide(log, 'courses', seats, callback)).rejects.toThrow('Another one')
    expect(callback).toHaveBeenCalledOnce()
  })

  test('waiting decisions fail together if the log does not answer, but not for their callbacks', async () => {
    const error = new GoetheError('GOETHE_DEADLINE', 'No answer')
    const append = vi.fn<() => Promise<never>>(() => Promise.reject(error))
    const silent = view({ append })
    const all = await Promise.allSettled(
      [1, 2, 3].map(() => decide(silent, 'courses', seats, () => booked)),
    )
    expect(all).toMatchObject([
      { reason: error },
      { reason: { code: 'GOETHE_UNAVAILABLE' } },
      { reason: { code: 'GOETHE_UNAVAILABLE' } },
    ])
    expect([append.mock.calls.length, DecisionQueues.of(silent).size]).toEqual([1, 0])
    const own = [() => Promise.reject(error), () => booked].map((callback) =>
      decide(log, 'courses', seats, callback),
    )
    expect(await Promise.allSettled(own)).toMatchObject([
      { reason: error },
      { status: 'fulfilled' },
    ])
  })

  test.each([
    [{ initial: 0 }, "'initial' must be a function"],
    [{ evolve: undefined }, "'evolve' must be a function"],
    [{ evolve: async () => 1 }, "'evolve' must return the state, not a promise"],
    [{ initial: async () => 1 }, "'initial' must return the state, not a promise"],
    [{ match: [] }, "'match' must have at least one item"],
    [{ match: { tags: 'a' } }, "'tags' of a query"],
    [{ in: null }, 'Topics must be'],
    [{ attemptsMax: 0 }, "'attemptsMax' must be a whole number"],
    [{ timeoutMs: '1s' }, "'timeoutMs' must be a whole number"],
    [{ skipTrimmed: 1 }, "'skipTrimmed' must be"],
    [{ signal: true }, "'signal' must be an AbortSignal"],
    [{ clock: {} }, "'clock.setTimer' must be a function"],
    [{ tags: ['a'] }, "Unknown option 'tags'"],
  ])('the option %o is refused', async (wrong, message) => {
    await log.append('courses', booked)
    const decided = decide(log, 'courses', { ...seats, ...(wrong as object) }, () => booked)
    await expect(decided).rejects.toThrow(ArgumentError)
    await expect(decided).rejects.toThrow(message)
  })

  test('a wrong topic, callback or result is refused', async () => {
    await expect(decide(log, '*', seats, () => [])).rejects.toThrow("the name '*'")
    await expect(decide(log, 'a', undefined as never, () => [])).rejects.toThrow(ArgumentError)
    await expect(decide(log, 'a', seats, undefined as never)).rejects.toThrow('The last argument')
    await expect(decide(log, 'a', seats, () => undefined as never)).rejects.toThrow(
      'or [] to append',
    )
    for (const write of [{ schedule: [] }, { events: booked }, { events: [], shedule: [] }]) {
      await expect(decide(log, 'a', seats, () => write as never)).rejects.toThrow(ArgumentError)
    }
    await expect(decide(log, 'a', seats, () => 5 as never)).rejects.toThrow(ArgumentError)
  })
})

describe('a decision within a callback', () => {
  const inner = (on: DecisionLog = log) => decide(on, 'courses', seats, () => booked)

  test('is refused at once if it has the same query', async () => {
    const outer = decide(log, 'courses', seats, async () => (await inner()).events)
    await expect(outer).rejects.toThrow('would wait for itself')
    expect(await storedCount()).toBe(0)
  })

  test('ends the outer one after timeoutMs if it comes after an await', async () => {
    const clock = manualClock()
    let nested: Promise<unknown> | undefined
    const outer = decide(log, 'courses', { ...seats, clock }, async () => {
      await Promise.resolve()
      await (nested = inner())
      return 'never'
    })
    while (nested === undefined) await setImmediate()
    clock.advance(10_000)
    await expect(outer).rejects.toMatchObject({
      code: 'GOETHE_LIMIT',
      message: expect.stringContaining('it waits for itself'),
    })
    await nested
    await inner()
    expect((await log.read('courses').toArray()).map(({ type }) => type)).toEqual([
      'Booked',
      'Booked',
    ])
  })

  test('runs if it has another query, other topics or another log', async () => {
    await using other = await EventLog.open(new MemoryLevel())
    const { attempts } = await decide(log, 'courses', seats, async () => {
      await Promise.all([
        inner(other),
        decide(log, 'courses', { ...seats, match: { types: ['course:1'] } }, () => 'plain'),
        decide(log, 'archive', seats, () => booked),
      ])
      return booked
    })
    expect(attempts).toBe(1)
  })
})

describe('a signal', () => {
  const aborted = { code: 'GOETHE_ABORTED' }

  test('that has fired lets nothing happen', async () => {
    const callback = vi.fn<() => typeof booked>(() => booked)
    const decided = decide(log, 'courses', { ...seats, signal: AbortSignal.abort() }, callback)
    await expect(decided).rejects.toMatchObject(aborted)
    expect(callback).not.toHaveBeenCalled()
  })

  test('takes a decision out of the queue, and ends one whose callback hangs', async () => {
    const [first, second] = [new AbortController(), new AbortController()]
    const callback = vi.fn<typeof never>(never)
    const hanging = decide(log, 'courses', { ...seats, signal: first.signal }, callback)
    const waiting = decide(log, 'courses', { ...seats, signal: second.signal }, callback)
    const last = decide(log, 'courses', seats, () => booked)
    second.abort()
    await expect(waiting).rejects.toMatchObject(aborted)
    while (callback.mock.calls.length === 0) await setImmediate()
    first.abort()
    await expect(hanging).rejects.toMatchObject(aborted)
    expect(await last).toMatchObject({ state: 0, attempts: 1 })
    expect(callback).toHaveBeenCalledOnce()
  })

  test('that fires in the callback prevents the append', async () => {
    const controller = new AbortController()
    const decided = decide(log, 'courses', { ...seats, signal: controller.signal }, () => {
      controller.abort()
      return booked
    })
    await expect(decided).rejects.toMatchObject(aborted)
    expect(await storedCount()).toBe(0)
  })

  test('keeps no listener, and the clock no timer', async () => {
    const { signal } = new AbortController()
    const stopTimer = vi.fn<() => void>()
    const options = { ...seats, signal, clock: { now: () => 0n, setTimer: () => stopTimer } }
    await Promise.all([1, 2, 3].map(() => decide(log, 'courses', options, async () => booked)))
    expect(getEventListeners(signal, 'abort')).toEqual([])
    expect(stopTimer).toHaveBeenCalledTimes(3)
  })
})

test('the compiler infers the state, and evolve may say which events it expects', async () => {
  await log.append('courses', { ...booked, data: { seats: 2 } })
  const { state } = await decide(
    log,
    'courses',
    {
      match: { types: ['Booked'] },
      initial: () => 0,
      evolve: (sum, { data }: EventOf<{ type: 'Booked'; data: { seats: number } }>) =>
        sum + data.seats,
    },
    (sum) => (sum < 30 ? [{ type: 'Booked', tags: ['course:1'] }] : []),
  )
  expectTypeOf(state).toEqualTypeOf<number>()
  expect(state).toBe(2)
})

test('a decision checks a torn read up to the first event of its last topic', async () => {
  for (const topic of ['courses', 'courses', 'rooms', 'rooms']) await log.append(topic, booked)
  const torn = [(await log.read('*').toArray()).slice(0, 3)]
  await log.deleteTopic('rooms')
  const read = (topics: string, given: ReadOptions) =>
    arrayReader(async () => torn.pop() ?? log.read(topics, given).toArray())
  const tearing = view({ read: read as unknown as DecisionLog['read'] })
  expect((await decide(tearing, 'courses', { ...seats, in: '*' }, () => booked)).state).toBe(2)
})

test.each([
  ['another topic', 'other', 1, ['x']],
  ['the confirmation', 'courses', 2, []],
])(
  'a decision drops an embedded read of %s that a deletion cuts short',
  async (_, topic, number, events) => {
    await log.append('courses', [booked, booked])
    let reads = 0
    const read = (topics: string, given: ReadOptions) => {
      const reader = log.read(topics, given)
      if (++reads !== number) return reader
      reader.toArray = async () => {
        const part = await log.read(topics, { limit: 1 }).toArray()
        await log.deleteTopic('courses')
        return part
      }
      return reader
    }
    const cutting = view({ read: read as DecisionLog['read'] })
    expect((await decide(cutting, topic, { ...seats, in: 'courses' }, () => events)).state).toBe(0)
  },
)

test.each([
  ['a trim', () => log.trim('rooms', { before: 3 })],
  ['a deletion', () => log.deleteTopic('rooms')],
])('a retry adds nothing to events of another topic that %s has removed', async (_, remove) => {
  await log.append('rooms', 'a')
  await log.append('courses', '-')
  const evolve = (seen: string, event: LogEvent): string => seen + event.text()
  const states: string[] = []
  const options = { in: '*', skipTrimmed: true, initial: () => '', evolve }
  await decide(log, 'courses', options, async (state) => {
    if (states.push(state) > 1) return booked
    await log.append('rooms', 'b')
    await remove()
    await log.append('rooms', 'c')
    return booked
  })
  expect(states).toEqual(['a-', '-c'])
})

test('a decision drops an embedded read of its whole topic that has a gap', async () => {
  await log.append('courses', [booked, booked, booked])
  const reader = log.read('courses')
  const [first, , last] = await reader.toArray()
  await log.trim('courses', { before: 3 })
  reader.toArray = async () => [first!, last!]
  vi.spyOn(log, 'read').mockReturnValueOnce(reader as never)
  const all = { ...seats, match: undefined, skipTrimmed: true }
  expect((await decide(log, 'courses', all, () => booked)).state).toBe(1)
})

test('a decision to append nothing sees the event that replaces a trimmed one', async () => {
  await log.append('courses', booked)
  const overtaken = log.read('courses')
  // Its end was fixed before the append, and the trim took all before that end.
  overtaken.toArray = async () => {
    await log.append('courses', booked)
    await log.trim('courses', { before: 2 })
    return []
  }
  const first = log.read('courses')
  vi.spyOn(log, 'read')
    .mockReturnValueOnce(first as never)
    .mockReturnValueOnce(overtaken as never)
  expect(await decide(log, 'courses', seats, () => [])).toMatchObject({ state: 1 })
})

test('a fact counts once, although its dead letter has come back to its topic', async () => {
  await log.append('a', booked)
  for (const [topic, deadLetter] of [
    ['a', 'b'],
    ['b', 'a'],
  ] as const) {
    await using consumer = log.consumer(topic, 'worker', { maxAttempts: 1, deadLetter })
    await (await consumer.take(1))[0]!.nack()
  }
  expect(await log.read('a').toArray()).toHaveLength(2)
  const command = vi.fn<(count: number) => []>(() => [])
  await decide(log, 'a', seats, command)
  expect(command.mock.calls.map(([count]) => count)).toEqual([1])
})
