import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { runCount } from '../../../core/tests-support/seeds.js'
import { ArgumentError, type GoetheError, isGoetheError } from '@goethe/core'
import { type Grant, type Right, everybody } from '../identity.js'
import { ReopenableLog } from '../store/reopenable-log.js'
import type { ServedLog } from '../store/served-log.js'
import { authorized } from './authorized-log.js'

const payload = new Uint8Array([1])

/** What a call requires: a right, and a topic or (ending with `**`) all topics with a prefix. */
type Need = readonly [Right, string]

interface Case {
  call(log: ServedLog): unknown
  needs: readonly Need[]
}

const due = { key: 'k', delayMs: 1 }

/**
 * Every method with the rights that it requires. The test of the names fails if a method of
 * ServedLog is missing here.
 */
const cases: Record<string, (a: string, b: string) => Case[]> = {
  append: (a, b) => [
    { call: (log) => log.append(a, payload), needs: [['append', a]] },
    {
      call: (log) => log.append(a, payload, { unless: {} }),
      needs: [
        ['append', a],
        ['read', a],
      ],
    },
    {
      call: (log) => log.append(a, payload, { unless: { in: b, match: { tags: ['t'] } } }),
      needs: [
        ['append', a],
        ['read', b],
      ],
    },
    {
      call: (log) => log.append(a, payload, { unless: { in: [a, b] } }),
      needs: [
        ['append', a],
        ['read', a],
        ['read', b],
      ],
    },
    {
      call: (log) => log.append(a, payload, { unless: { in: { prefix: b } } }),
      needs: [
        ['append', a],
        ['read', `${b}**`],
      ],
    },
  ],
  appendAll: (a, b) => [
    {
      call: (log) => log.appendAll([a, b].map((topic) => ({ topic, payloads: payload }))),
      needs: [
        ['append', a],
        ['append', b],
      ],
    },
    {
      call: (log) =>
        log.appendAll([
          { topic: a, payloads: payload },
          { topic: b, payloads: payload, unless: { in: '*' } },
        ]),
      needs: [
        ['append', a],
        ['append', b],
        ['read', '**'],
      ],
    },
  ],
  schedule: (a, b) => [
    { call: (log) => log.schedule(a, payload, due), needs: [['append', a]] },
    {
      call: (log) => log.schedule(a, payload, { ...due, unless: {} }),
      needs: [
        ['append', a],
        ['read', a],
      ],
    },
    {
      call: (log) => log.schedule(a, payload, { ...due, unless: { in: [b] } }),
      needs: [
        ['append', a],
        ['read', b],
      ],
    },
    {
      call: (log) =>
        log.append(a, payload, { schedule: [{ ...due, topic: b, event: payload, unless: {} }] }),
      needs: [
        ['append', a],
        ['append', b],
        ['read', b],
      ],
    },
  ],
  unschedule: (a, b) => [
    { call: (log) => log.unschedule(a, 'k'), needs: [['append', a]] },
    {
      call: (log) =>
        log.appendAll([{ topic: a, payloads: [], unschedule: [{ topic: b, key: 'k' }] }]),
      needs: [
        ['append', a],
        ['append', b],
      ],
    },
  ],
  runScheduled: (a) => [
    {
      call: (log) => log.runScheduled(a, `${'0'.repeat(30)}:${a}:k`),
      needs: [['append', a]],
    },
  ],
  scheduled: (a) => [
    { call: (log) => log.scheduled(a), needs: [['read', a]] },
    { call: (log) => log.scheduled({ prefix: a }), needs: [['read', `${a}**`]] },
  ],
  read: (a, b) => [
    { call: (log) => log.read(a), needs: [['read', a]] },
    { call: (log) => log.read(a, { from: 5, follow: true }), needs: [['read', a]] },
    { call: (log) => log.read({ prefix: a }), needs: [['read', `${a}**`]] },
    {
      call: (log) => log.read([a, b]),
      needs: [
        ['read', a],
        ['read', b],
      ],
    },
    { call: (log) => log.read('*'), needs: [['read', '**']] },
    { call: (log) => log.read({ prefix: '' }), needs: [['read', '**']] },
    {
      call: (log) => log.read(a, { from: { cursor: 'somebody' } }),
      needs: [
        ['read', a],
        ['consume', a],
      ],
    },
  ],
  seek: (a) => [
    { call: (log) => log.seek([a], 'end', { match: {} }), needs: [['read', a]] },
    {
      call: (log) => log.seek(a, 'cursor:somebody'),
      needs: [
        ['read', a],
        ['consume', a],
      ],
    },
    { call: (log) => log.seek(a, 'start'), needs: [['read', a]] },
    {
      call: (log) => log.seek(a, { cursor: 'somebody' }),
      needs: [
        ['read', a],
        ['consume', a],
      ],
    },
  ],
  cursor: (a) => [
    { call: (log) => log.cursor(a, 'me'), needs: [['consume', a]] },
    { call: (log) => log.cursor('*', 'me'), needs: [['consume', '**']] },
    { call: (log) => log.cursor(`*:${a}`, 'me'), needs: [['consume', `${a}**`]] },
  ],
  consumer: (a, b) => [
    { call: (log) => log.consumer(a, 'me'), needs: [['consume', a]] },
    { call: (log) => log.consumer('*', 'me'), needs: [['consume', '**']] },
    { call: (log) => log.consumer(`*:${a}`, 'me'), needs: [['consume', `${a}**`]] },
    {
      call: (log) => log.consumer(a, 'me', { maxAttempts: 3, deadLetter: b }),
      needs: [
        ['consume', a],
        ['append', b],
      ],
    },
  ],
  pauseConsumer: (a) => [
    { call: (log) => log.pauseConsumer(a, 'me'), needs: [['consume', a]] },
    { call: (log) => log.pauseConsumer('*', 'me'), needs: [['consume', '**']] },
  ],
  resumeConsumer: (a) => [
    { call: (log) => log.resumeConsumer(a, 'me'), needs: [['consume', a]] },
    { call: (log) => log.resumeConsumer('*', 'me'), needs: [['consume', '**']] },
  ],
  retryNow: (a) => [
    { call: (log) => log.retryNow(a, 'me'), needs: [['consume', a]] },
    { call: (log) => log.retryNow('*', 'me'), needs: [['consume', '**']] },
  ],
  settleDeadLetter: (a) => [
    { call: (log) => log.settleDeadLetter(a, 1n, 'retry'), needs: [['admin', a]] },
  ],
  discardDeadLetters: (a) => [
    { call: (log) => log.discardDeadLetters(a, [1n]), needs: [['admin', a]] },
  ],
  replayDeadLetters: (a) => [{ call: (log) => log.replayDeadLetters(a), needs: [['admin', a]] }],
  redact: (a) => [
    {
      call: (log) =>
        log.redact({ prefix: a }, { match: { tags: ['person:1'] }, reason: 'x', keepTags: [] }),
      needs: [['admin', `${a}**`]],
    },
  ],
  describe: (a) => [{ call: (log) => log.describe(a), needs: [['read', a]] }],
  histogram: (a) => [
    { call: (log) => log.histogram(a), needs: [['read', a]] },
    { call: (log) => log.histogram({ prefix: a }), needs: [['read', `${a}**`]] },
    { call: (log) => log.histogram('*'), needs: [['read', '**']] },
  ],
  previewRemoval: (a) => [
    {
      call: (log) => log.previewRemoval(a, { before: 1n }),
      needs: [
        ['read', a],
        ['consume', a],
      ],
    },
  ],
  trim: (a) => [
    { call: (log) => log.trim(a, { before: 1n }), needs: [['admin', a]] },
    {
      call: (log) => log.trim(a, { before: { cursor: 'somebody' } as never }),
      needs: [
        ['admin', a],
        ['consume', a],
      ],
    },
  ],
  setRetention: (a) => [{ call: (log) => log.setRetention(a, null), needs: [['admin', a]] }],
  deleteTopic: (a) => [{ call: (log) => log.deleteTopic(a), needs: [['admin', a]] }],
  verify: () => [{ call: (log) => log.verify(), needs: [['admin', '**']] }],
  exportTo: () => [{ call: (log) => log.exportTo(() => undefined), needs: [['admin', '**']] }],
  importFrom: () => [{ call: (log) => log.importFrom(nothing()), needs: [['admin', '**']] }],
  close: () => [{ call: (log) => log.close(), needs: [['admin', '**']] }],
  [Symbol.asyncDispose.toString()]: () => [
    { call: (log) => log[Symbol.asyncDispose](), needs: [['admin', '**']] },
  ],
  status: () => [{ call: (log) => log.status(), needs: [] }],
  waitForErasure: () => [{ call: (log) => log.waitForErasure(), needs: [] }],
  history: () => [{ call: (log) => log.history(), needs: [] }],
  confirm: () => [{ call: (log) => log.confirm(), needs: [] }],
}

/** These lists are never refused, but shortened; see visible-lists.int.test.ts. */
const listing = ['topics', 'cursors', 'projections']

/** `consume` or `admin` is enough; see visible-work.int.test.ts. */
const withEitherRight = ['reportProjection', 'describeConsumer', 'setHold']

async function* nothing(): AsyncGenerator<Uint8Array> {}

/** Accepts every call and records its name. */
function recordingLog(): { log: ServedLog; calls: string[] } {
  const calls: string[] = []
  const log = new Proxy({} as ServedLog, {
    get: (_target, name) => {
      if (name === 'id') return 'log'
      return () => {
        calls.push(String(name))
        return Promise.resolve([])
      }
    },
  })
  return { log, calls }
}

/** A second implementation of the rule, which compares characters one by one. */
function isGranted(grants: readonly Grant[], [right, asked]: Need): boolean {
  return grants.some(({ topics, rights }) => {
    if (!rights.some((given) => given === right)) return false
    const letters = Array.from(topics)
    const isPattern = letters.at(-1) === '*'
    const fixed = isPattern ? letters.slice(0, -1) : letters
    const isPrefix = asked.endsWith('**')
    const wanted = Array.from(isPrefix ? asked.slice(0, -2) : asked)
    if (isPrefix && !isPattern) return false
    if (!fixed.every((letter, at) => wanted[at] === letter)) return false
    return isPattern || wanted.length === fixed.length
  })
}

async function outcomeOf(log: ServedLog, { call }: Case): Promise<GoetheError | undefined> {
  try {
    await call(log)
    return undefined
  } catch (error) {
    if (isGoetheError(error)) return error
    throw error
  }
}

const names = fc.constantFrom('a', 'ab', 'abc', 'b', 'a-', 'a*b', 'a*', 'ä', '😀', '😀a')
const patterns = fc.oneof(
  names,
  names.map((name) => `${name}*`),
  fc.constantFrom('*', '**', 'a**', '', '\ud83d*', ':*', 'a:*'),
)
const rights = fc.uniqueArray(fc.constantFrom<Right>('read', 'append', 'consume', 'admin'), {
  minLength: 1,
})
const grantsArbitrary = fc.array(fc.record({ topics: patterns, rights }), { maxLength: 4 })

describe('a log restricted to the rights of an identity', () => {
  test('the test cases cover every method of a served log', () => {
    const methods = Reflect.ownKeys(ReopenableLog.prototype)
      .map(String)
      .filter((name) => !['constructor', 'id', 'bucket', 'operate'].includes(name))
    expect([...Object.keys(cases), ...listing, ...withEitherRight].sort()).toEqual(methods.sort())
    const own = Reflect.ownKeys(
      Object.getPrototypeOf(authorized(recordingLog().log, { name: '', grants: [] })),
    )
    expect(
      own
        .filter((name) => name !== 'constructor')
        .map(String)
        .sort(),
    ).toEqual(methods)
  })

  test('executes what is granted and refuses all else, whatever the grants', async () => {
    await fc.assert(
      fc.property(grantsArbitrary, names, names, async (grants, a, b) => {
        fc.pre(a !== b)
        // A condition in 'a*' is refused for an append to 'ab', before any permission counts.
        fc.pre(b !== 'a*' || a === 'a' || !a.startsWith('a'))
        for (const [method, make] of Object.entries(cases)) {
          for (const one of make(a, b)) {
            const { log, calls } = recordingLog()
            const mine = authorized(log, { name: 'me', grants })
            const error = await outcomeOf(mine, one)
            // A preview names holders, which an administrator sees too.
            const isWaived = ([right, topic]: Need): boolean =>
              method === 'previewRemoval' &&
              right === 'consume' &&
              isGranted(grants, ['admin', topic])
            const missing = one.needs.find((need) => !isGranted(grants, need) && !isWaived(need))
            if (missing === undefined) {
              expect(error, `${method} ${a} ${b}`).toBeUndefined()
              expect(calls).toHaveLength(1)
              continue
            }
            const [right, asked] = missing
            const topics = asked.endsWith('**') ? asked.slice(0, -1) : asked
            expect(calls, `${method} ${a} ${b}`).toEqual([])
            expect(error?.code).toBe('GOETHE_FORBIDDEN')
            expect(error?.message).toBe(
              `Missing permission '${right}' on '${topics}'; ask the operator for it`,
            )
            expect(error?.details).toEqual({})
          }
        }
      }),
      { numRuns: runCount(300) },
    )
  })

  test('a caller with all rights gets the log itself', () => {
    const { log } = recordingLog()
    expect(authorized(log, everybody)).toBe(log)
  })

  test('does not run a position whose condition it has not seen', async () => {
    const { log, calls } = recordingLog()
    const mine = authorized(log, { name: 'me', grants: [{ topics: 'a', rights: ['append'] }] })
    expect(await mine.runScheduled('a', `${'0'.repeat(30)}:a:k`)).toBe('gone')
    expect(calls).toEqual(['scheduled'])
  })

  test('a star is special only at the end of a pattern', async () => {
    const { log } = recordingLog()
    const mine = authorized(log, { name: 'me', grants: [{ topics: 'a*b', rights: ['read'] }] })
    await expect(mine.describe('axb')).rejects.toMatchObject({ code: 'GOETHE_FORBIDDEN' })
    await expect(mine.describe('a*b')).resolves.toEqual([])
  })

  test('invalid arguments throw at once, even without any rights', async () => {
    const { log, calls } = recordingLog()
    const mine = authorized(log, { name: 'me', grants: [] })
    expect(() => mine.append('a:b', payload)).toThrow(ArgumentError)
    expect(() => mine.append(undefined as never, payload)).toThrow(ArgumentError)
    expect(() => mine.append('*', payload)).toThrow(ArgumentError)
    expect(() => mine.appendAll('x' as never)).toThrow(ArgumentError)
    expect(() => mine.read({ prefix: '*' })).toThrow(ArgumentError)
    expect(() => mine.read(['a', '*'])).toThrow(ArgumentError)
    await expect(mine.describe('')).rejects.toThrow(ArgumentError)
    await expect(mine.topics({ limit: 0 })).rejects.toThrow(ArgumentError)
    await expect(mine.cursors({ limit: 0 })).rejects.toThrow(ArgumentError)
    expect(calls).toEqual([])
  })

  test('a refused append rejects and does not throw', async () => {
    const { log } = recordingLog()
    const mine = authorized(log, { name: 'me', grants: [] })
    const refused = mine.append('a', payload)
    await expect(refused).rejects.toMatchObject({ code: 'GOETHE_FORBIDDEN' })
  })
})
