import { Server, status } from '@grpc/grpc-js'
import {
  type Method,
  type ReadPage,
  clusterMethods,
  create,
  eventLogMethods,
  legacyMethods,
  messages as m,
  positionToMessage,
  selectorToMessage,
} from '@goethe/protocol'
import { isGoetheError } from '@goethe/core'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { onEachStore } from '../../tests-support/each-store.js'
import { type GrpcCaller, grpcCaller } from '../../tests-support/grpc-caller.js'
import {
  type LimitedServer,
  tokenWithNothing,
  tokenWithOnly,
  tokenWithout,
} from '../../tests-support/limited-server.js'
import type { Right } from '../identity.js'

let limited: LimitedServer
let clerk: GrpcCaller
let port: number
/** The paths of the methods that the server has registered. */
let registered: string[]

const payloads = [Buffer.from('x')]
const start = positionToMessage('start')

const needs = (right: Right, about: (topic: string) => unknown[]) => ({ right, about })

/** The methods that concern a topic, with their right. The first request needs no other. */
const questions: Record<string, ReturnType<typeof needs>> = {
  append: needs('append', (topic) => [{ topic, payloads }]),
  appendAll: needs('append', (topic) => [
    create(m.AppendAllRequestSchema, {
      entries: [
        { topic: 'orders-1', payloads },
        { topic, payloads },
      ],
    }),
  ]),
  appendStream: needs('append', (topic) => [
    [{ topic, payloads }],
    [{ topic: 'orders-1', payloads, also: [{ topic, payloads }] }],
  ]),
  read: needs('read', (topic) => [
    create(m.ReadRequestSchema, { topics: selectorToMessage(topic) }),
    create(m.ReadRequestSchema, { topics: selectorToMessage(topic), follow: true }),
    create(m.ReadRequestSchema, {
      topics: selectorToMessage(topic),
      from: positionToMessage('end'),
      follow: true,
    }),
  ]),
  readEvents: needs('read', (topic) => questions['read']!.about(topic)),
  runScheduled: needs('append', (topic) => [
    create(m.RunScheduledRequestSchema, { topic, position: `${'0'.repeat(30)}:${topic}:k` }),
  ]),
  listScheduled: needs('read', (topic) => [
    create(m.ListScheduledRequestSchema, { topics: selectorToMessage(topic) }),
  ]),
  seek: needs('read', (topic) => [create(m.SeekRequestSchema, { topic, position: start })]),
  openCursor: needs('consume', (topic) => [
    create(m.OpenCursorRequestSchema, { topic, consumer: 'reader' }),
  ]),
  getCursor: needs('consume', (topic) => [
    create(m.GetCursorRequestSchema, { topic, consumer: 'reader' }),
  ]),
  commitCursor: needs('consume', (topic) => [
    create(m.CommitCursorRequestSchema, { topic, consumer: 'reader', id: 1n, sequence: 1n }),
  ]),
  seekCursor: needs('consume', (topic) => [
    create(m.SeekCursorRequestSchema, { topic, consumer: 'reader', position: start }),
  ]),
  deleteCursor: needs('consume', (topic) => [
    create(m.DeleteCursorRequestSchema, { topic, consumer: 'reader' }),
  ]),
  waitForIdle: needs('consume', (topic) => [
    create(m.WaitForIdleRequestSchema, {
      consumer: { topic, consumer: 'waiter', from: positionToMessage('end') },
    }),
  ]),
  reportProjection: needs('consume', (topic) => [
    create(m.ReportProjectionRequestSchema, { topics: selectorToMessage(topic), name: 'list' }),
  ]),
  pauseConsumer: needs('consume', (topic) => [
    create(m.PauseConsumerRequestSchema, { topic, consumer: 'reader' }),
  ]),
  resumeConsumer: needs('consume', (topic) => [
    create(m.ResumeConsumerRequestSchema, { topic, consumer: 'reader' }),
  ]),
  retryNow: needs('consume', (topic) => [
    create(m.RetryNowRequestSchema, { topic, consumer: 'reader' }),
  ]),
  setHold: needs('consume', (topic) => [
    create(m.SetHoldRequestSchema, { topic, consumer: 'reader' }),
    create(m.SetHoldRequestSchema, { topic: `*::${topic}:${topic}x`, consumer: 'reader' }),
  ]),
  describeConsumer: needs('consume', (topic) => [
    create(m.DescribeConsumerRequestSchema, { topic, consumer: 'reader' }),
  ]),
  listCursors: needs('consume', (topic) => [create(m.ListCursorsRequestSchema, { topic })]),
  describeTopic: needs('read', (topic) => [create(m.DescribeTopicRequestSchema, { topic })]),
  histogram: needs('read', (topic) => [
    create(m.HistogramRequestSchema, { topics: selectorToMessage(topic) }),
  ]),
  setRetention: needs('admin', (topic) => [
    create(m.SetRetentionRequestSchema, { topic, retention: { count: 1n } }),
  ]),
  previewRemoval: needs('read', (topic) => [
    create(m.PreviewRemovalRequestSchema, {
      topic,
      removal: { case: 'before', value: positionToMessage(1n) },
    }),
  ]),
  trimTopic: needs('admin', (topic) => [
    create(m.TrimTopicRequestSchema, { topic, before: positionToMessage(1n) }),
  ]),
  redactEvents: needs('admin', (topic) => [
    create(m.RedactEventsRequestSchema, {
      topics: selectorToMessage(topic),
      match: [{ tags: ['person:1'] }],
      reason: 'x',
    }),
  ]),
  settleDeadLetter: needs('admin', (topic) => [create(m.SettleDeadLetterRequestSchema, { topic })]),
  discardDeadLetters: needs('admin', (topic) => [
    create(m.DiscardDeadLettersRequestSchema, { topic }),
  ]),
  replayDeadLetters: needs('admin', (topic) => [
    create(m.ReplayDeadLettersRequestSchema, { topic }),
  ]),
  deleteTopic: needs('admin', (topic) => [create(m.DeleteTopicRequestSchema, { topic })]),
  deleteTopicIf: needs('admin', (topic) => [
    create(m.DeleteTopicIfRequestSchema, { topic, lastId: 1n }),
  ]),
  legacyProduce: needs('append', (id) => [
    create(m.LegacyEventSchema, { topic: { id }, payload: payloads[0]! }),
  ]),
  legacyConsume: needs('consume', (id) => [
    create(m.LegacyCursorSchema, { topic: { id }, consumer: 'reader' }),
  ]),
  consume: needs('consume', (topic) => [
    command({ topic, consumer: 'reader' }),
    command({ topic: 'orders-1', consumer: 'reader', maxAttempts: 1n, deadLetter: topic }),
  ]),
}

/** These concern the whole log. */
const whole: Record<string, unknown> = {
  verify: create(m.VerifyRequestSchema),
  export: create(m.ExportRequestSchema),
  import: create(m.ImportRequestSchema),
  purgeBucket: create(m.PurgeBucketRequestSchema),
  handOver: create(m.HandOverRequestSchema),
  removeMember: create(m.RemoveMemberRequestSchema),
  addMember: create(m.AddMemberRequestSchema),
  setMinInSync: create(m.SetMinInSyncRequestSchema),
  recover: create(m.RecoverRequestSchema),
}

/** These are never refused: lists are shortened, and the status names no topic. */
const open = [
  'listProjections',
  'describeCluster',
  'readPages',
  'listTopics',
  'status',
  'history',
  'waitForErasure',
]

/** These need no token, and show nothing of the log. */
const anonymous = [
  '/grpc.health.v1.Health/Check',
  '/grpc.health.v1.Health/List',
  '/grpc.health.v1.Health/Watch',
  '/grpc.reflection.v1.ServerReflection/ServerReflectionInfo',
  '/grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo',
]

const methods = {
  ...eventLogMethods,
  ...clusterMethods,
  legacyProduce: legacyMethods.produce,
  legacyConsume: legacyMethods.consume,
}

function emptyRequestOf(name: string): unknown {
  return methodOf(name).request.decode(new Uint8Array())
}

function command(opening: Partial<m.ConsumeOpen>): unknown {
  const open = create(m.ConsumeOpenSchema, opening as never)
  return { open, credit: 10, acks: [], nacks: [], extends: [], releases: [] }
}

function methodOf(name: string): Method<never, never> {
  return methods[name as keyof typeof methods] as unknown as Method<never, never>
}

/** Returns the refusal of a request, wherever the response has it. */
async function refusalOf(name: string, message: unknown, caller = clerk): Promise<string> {
  const { code, details, messages } = await caller.ask(methodOf(name), message)
  if (name !== 'appendStream') return `${code} ${details}`
  const [outcome] = messages.flat()
  return isGoetheError(outcome, 'GOETHE_FORBIDDEN') ? `7 ${outcome.message}` : 'not refused'
}

onEachStore(({ startLimitedServer }) => {
  beforeAll(async () => {
    const register = vi.spyOn(Server.prototype, 'register')
    limited = await startLimitedServer({
      flags: { legacy: true, 'limits-tails-per-topic': 1, 'limits-failed-attempts-per-minute': 0 },
    })
    registered = register.mock.calls.map(([path]) => path)
    register.mockRestore()
    port = limited.server.server.addresses.grpc.port
    clerk = grpcCaller(port, { token: limited.token })
  })
  afterAll(async () => {
    clerk.close()
    await limited.server[Symbol.asyncDispose]()
  })

  describe('a token for orders-* over gRPC', () => {
    test('is tested with every method', () => {
      const tried = [...Object.keys(questions), ...Object.keys(whole), ...open]
      const paths = [...tried.map((name) => methodOf(name).path), ...anonymous]
      expect(paths.sort()).toEqual(registered.toSorted())
    })

    test.each(Object.keys(questions))(
      '%s refuses other topics, in the same words whether they exist or not',
      async (name) => {
        for (const topic of ['secret', 'orders', 'nowhere']) {
          for (const message of questions[name]!.about(topic)) {
            expect(await refusalOf(name, message)).toMatch(
              new RegExp(
                `^7 Missing permission '(read|append|consume|admin)' on '${topic}'; ask the operator for it$`,
              ),
            )
          }
        }
      },
    )

    test('readPages checks each short call, and runs no other method', async () => {
      const { seek, openCursor, commitCursor, deleteTopic } = eventLogMethods
      const named = { topic: 'secret', consumer: 'reader' }
      const seekIn = (topic: string) =>
        seek.request.encode(
          create(m.SeekRequestSchema, { topic, position: { at: { case: 'sequence', value: 1n } } }),
        )
      const calls = [
        [seek, seekIn('secret')],
        [openCursor, openCursor.request.encode(create(m.OpenCursorRequestSchema, named))],
        [commitCursor, commitCursor.request.encode(create(m.CommitCursorRequestSchema, named))],
        [seek, new Uint8Array([0xff])],
        [
          deleteTopic,
          deleteTopic.request.encode(create(m.DeleteTopicRequestSchema, { topic: 'orders-1' })),
        ],
        [seek, seekIn('orders-1')],
      ] as const
      const pages = calls.map(([{ path }, request], at) => ({
        number: BigInt(at),
        call: { method: path, request },
      }))
      const { messages } = await clerk.ask(
        methodOf('readPages'),
        create(m.ReadPagesRequestSchema, { pages }),
      )
      const answers = (messages as ReadPage[][]).flat().sort((a, b) => a.number - b.number)
      expect(answers.map(({ error, response }) => error?.code ?? (response && 'OK'))).toEqual([
        'GOETHE_FORBIDDEN',
        'GOETHE_FORBIDDEN',
        'GOETHE_FORBIDDEN',
        'GOETHE_INVALID_ARGUMENT',
        undefined,
        'OK',
      ])
    })

    test('readPages shows nothing of other topics, and lets Read report why', async () => {
      const pages = ['secret', 'nowhere', 'orders-1'].map((topic, number) => {
        const read = create(m.ReadRequestSchema, { topics: selectorToMessage(topic) })
        return create(m.PageRequestSchema, { number: BigInt(number), read })
      })
      const request = create(m.ReadPagesRequestSchema, { pages })
      const { messages } = await clerk.ask(methodOf('readPages'), request)
      const answered = (messages.flat() as ReadPage[]).sort((one, two) => one.number - two.number)
      expect(answered.map(({ read, more }) => [read.ranges.length > 0, more])).toEqual([
        [false, true],
        [false, true],
        [true, false],
      ])
    })

    test.each(Object.keys(whole))('%s is refused without the right to all topics', async (name) => {
      expect(await refusalOf(name, whole[name])).toBe(
        "7 Missing permission 'admin' on '*'; ask the operator for it",
      )
    })

    test.each([
      ['*', '*'],
      [{ prefix: '' }, '*'],
      [{ prefix: 'order' }, 'order*'],
      [{ prefix: 'orders' }, 'orders*'],
      [{ prefix: 's' }, 's*'],
    ] as const)('reading %j is refused, with tails and histogram', async (selector, name) => {
      const topics = selectorToMessage(selector)
      const refusal = `7 Missing permission 'read' on '${name}'; ask the operator for it`
      for (const follow of [false, true]) {
        const asked = create(m.ReadRequestSchema, { topics, follow })
        expect(await refusalOf('read', asked)).toBe(refusal)
      }
      const asked = create(m.HistogramRequestSchema, { topics })
      expect(await refusalOf('histogram', asked)).toBe(refusal)
    })

    test('does not reveal the readers of other topics, even at their limit', async () => {
      const root = grpcCaller(port, { token: limited.rootToken })
      const asked = create(m.ReadRequestSchema, {
        topics: selectorToMessage('secret'),
        follow: true,
      })
      const leave = await root.begin(methodOf('read'), asked)
      const { code } = await root.ask(methodOf('read'), asked)
      expect(code).toBe(status.RESOURCE_EXHAUSTED)
      expect(await refusalOf('read', asked)).toBe(
        "7 Missing permission 'read' on 'secret'; ask the operator for it",
      )
      leave()
      root.close()
    })

    test('lists only its own topics and cursors', async () => {
      const listed = await clerk.ask(methodOf('listTopics'), create(m.ListTopicsRequestSchema))
      expect(listed.messages).toMatchObject([{ topics: ['orders-1', 'orders-2'] }])
      const cursors = await clerk.ask(methodOf('listCursors'), create(m.ListCursorsRequestSchema))
      const [page] = cursors.messages as [m.ListCursorsResponse]
      expect(page.cursors.map(({ topic }) => topic)).toEqual(['orders-1', 'orders-2'])
    })

    test('can use its rights in its own topics', async () => {
      const topics = selectorToMessage({ prefix: 'orders-' })
      const read = await clerk.ask(methodOf('read'), create(m.ReadRequestSchema, { topics }))
      expect(read.code).toBe(status.OK)
      expect(read.messages).not.toEqual([])
      const appended = await clerk.ask(methodOf('append'), { topic: 'orders-3', payloads })
      expect(appended.code).toBe(status.OK)
      const deletion = create(m.DeleteTopicRequestSchema, { topic: 'orders-3' })
      expect((await clerk.ask(methodOf('deleteTopic'), deletion)).code).toBe(status.OK)
    })

    test('is refused other topics by the service of the original Goethe, too', async () => {
      for (const id of ['secret', 'nowhere']) {
        const produced = await clerk.ask(
          legacyMethods.produce as unknown as Method<never, never>,
          create(m.LegacyEventSchema, { topic: { id }, payload: payloads[0]! }),
        )
        expect(produced).toMatchObject({
          code: status.PERMISSION_DENIED,
          details: `Missing permission 'append' on '${id}'; ask the operator for it`,
        })
        const consumed = await clerk.ask(
          legacyMethods.consume as unknown as Method<never, never>,
          create(m.LegacyCursorSchema, { topic: { id }, consumer: 'reader' }),
        )
        expect(consumed).toMatchObject({
          code: status.PERMISSION_DENIED,
          details: `Missing permission 'consume' on '${id}'; ask the operator for it`,
          messages: [],
        })
      }
    })
  })

  describe('without a valid token', () => {
    test.each([
      ['none', undefined],
      ['a wrong one', 'goethe_wrong'],
    ])('%s: every method is refused', async (_title, token) => {
      const stranger = grpcCaller(port, { token })
      const asked = {
        ...whole,
        ...Object.fromEntries(open.map((name) => [name, emptyRequestOf(name)])),
      }
      for (const [name, { about }] of Object.entries(questions)) {
        const { code, messages } = await stranger.ask(methodOf(name), about('secret')[0])
        expect([name, code, messages]).toEqual([name, status.UNAUTHENTICATED, []])
      }
      for (const [name, message] of Object.entries(asked)) {
        const { code, messages } = await stranger.ask(methodOf(name), message)
        expect([name, code, messages]).toEqual([name, status.UNAUTHENTICATED, []])
      }
      stranger.close()
    })
  })

  describe('the rights of methods', () => {
    // These tests change the log, so they have their own.
    let own: LimitedServer
    beforeAll(async () => {
      own = await startLimitedServer({ flags: { legacy: true } })
      await own.server.server.log.append('.stream/orders-9', {
        data: { contentType: 'text/plain' },
      })
      return () => own.server[Symbol.asyncDispose]()
    })
    const isAllowed = async (name: string, message: unknown, token: string): Promise<boolean> => {
      const caller = grpcCaller(own.server.server.addresses.grpc.port, { token })
      const code = Number.parseInt(await refusalOf(name, message, caller))
      caller.close()
      expect([status.UNAUTHENTICATED, status.INTERNAL, status.DEADLINE_EXCEEDED]).not.toContain(
        code,
      )
      return code !== Number(status.PERMISSION_DENIED)
    }

    test.each(Object.entries(questions))(
      '%s needs its right and no other',
      async (name, { right, about }) => {
        await own.server.server.log.append(`orders-${name}`, 'x')
        const [message] = about(`orders-${name}`)
        // Administrators see cursors too, because these can keep events from being trimmed.
        expect(await isAllowed(name, message, tokenWithout(right))).toBe(
          ['describeConsumer', 'listCursors', 'reportProjection', 'setHold'].includes(name),
        )
        expect(await isAllowed(name, message, tokenWithNothing)).toBe(false)
        // A preview names holders, so its caller must also see the topic's cursors.
        expect(await isAllowed(name, message, tokenWithOnly(right))).toBe(name !== 'previewRemoval')
      },
    )

    test.each(open)('%s needs no right', async (name) => {
      expect(await isAllowed(name, emptyRequestOf(name), tokenWithNothing)).toBe(true)
    })

    test.each(Object.entries(whole))('%s needs admin', async (name, message) => {
      expect(await isAllowed(name, message, tokenWithout('admin'))).toBe(false)
      expect(await isAllowed(name, message, tokenWithout('read'))).toBe(true)
    })

    test("no right lets a caller change the server's own topics", async () => {
      const allowed: string[] = []
      for (const [name, { right, about }] of Object.entries(questions)) {
        for (const message of right === 'read' ? [] : about('.stream/orders-9')) {
          if (await isAllowed(name, message, own.rootToken)) allowed.push(name)
        }
      }
      expect(allowed).toEqual(['describeConsumer', 'listCursors'])
    })
  })
})
