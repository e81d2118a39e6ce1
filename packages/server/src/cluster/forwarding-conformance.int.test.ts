/** Runs the conformance cases about writes through a follower, which forwards them to the leader. */
import {
  ArgumentError,
  type CursorsOptions,
  type EventLogApi,
  type ReadOptions,
  type ReadTopics,
  isGoetheError,
} from '@goethe/core'
import { collectTests, eventLogConformance } from '@goethe/core/conformance'
import { withoutIndex } from '@goethe/core/internal/removal'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { sampleOf, withoutHeavyCases } from '../../../core/tests-support/samples.js'
import { ClusteredStores } from '../../tests-support/clustered-stores.js'

let cluster: ClusteredStores

beforeAll(async () => {
  cluster = await ClusteredStores.start({ namedLeader: 'goethe-0' })
})
afterAll(() => cluster[Symbol.asyncDispose]())

const collected = collectTests()
eventLogConformance({
  ...sampleOf('follower', { ...collected, it: withoutHeavyCases(collected.it) }),
  name: 'a follower',
  lacks: ['transfer'],
  open: async () => ({ log: followerLog() }),
})

/** These cases close their log, or append at times before those of other cases. */
const needsOwnLog = /a time of its own|a position between events|before (a|that) time|GOETHE_CLOSED/

/** The cursor of a client does this itself. A test below has the two calls that it then makes. */
const isWorkOfClients =
  /cursor of .* > .*(warn|lag\(\)|of its topics|other topics)|skips its present event/

const cases = collected.tests.filter(
  ({ title }) =>
    /^a follower > (append|expect|producer|unless|condition|decide|fold|attrib|cursor|trim|delete|redact|warnings of mistakes > a redaction|projections|a list of topics|failed and delayed|schedule > (the same recurrence|an unless on|runs a waiting))/.test(
      title,
    ) &&
    !needsOwnLog.test(title) &&
    !isWorkOfClients.test(title),
)

test.for(cases.map(({ title, run }) => [title, run] as const))('%s', async ([, run]) => {
  await expect(run()).resolves.toBeUndefined()
})

test('a follower saves the start of an unused cursor, and knows its namesakes', async () => {
  const log = cluster.stores.get('goethe-1')!.forwardingLog!
  for (const lag of [0, 1]) {
    await log.append('letters', 'Faust')
    await log.cursor('letters', 'badge').saveStart!('end')
    expect(await log.cursor('letters', 'badge').lag({ consistency: 'linearizable' })).toBe(lag)
  }
  expect(await log.cursor('*', 'badge').startsAnew!()).toBe(true)
})

test('without its leader, a follower lists projections but not whether they run', async () => {
  const log = followerLog()
  const instance = { id: '1', isRunning: true }
  await log.reportProjection('orders', 'sales', { version: 1, state: 'ok', instance })
  await cluster.stores.get('goethe-1')!.log.confirm()
  // This ends the cluster's use for other tests.
  await cluster.close('goethe-0')
  expect((await log.projections()).map(({ isRunning }) => isRunning)).toEqual([undefined])
})

/** A cluster for each case would take minutes, so `close` only empties the log. */
function followerLog(): EventLogApi {
  const log = cluster.stores.get('goethe-1')!.forwardingLog!
  const leading = cluster.stores.get('goethe-0')!.log
  const close = async (): Promise<void> => {
    for (const { topic, key } of await leading.scheduled('*')) await leading.unschedule(topic, key)
    // Cursors go first, because they keep the dead letters that went back to them.
    for (const { topic, consumer } of await leading.cursors())
      await leading.cursor(topic, consumer).delete()
    for (const topic of await leading.topics({ limit: 10_000 })) await leading.deleteTopic(topic)
    for (const { topics, name } of await leading.projections())
      await leading.reportProjection(topics, name, null)
    await log.confirm()
  }
  let hasConsumed = false
  return new Proxy(log, {
    get(_, name) {
      if (name === 'close') return close
      // A client drops the index of `map` before it sends the call.
      if (name === 'deleteTopic')
        return (...given: Parameters<typeof withoutIndex>) =>
          log.deleteTopic(given[0], withoutIndex(...given))
      if (name === 'cursor')
        return (...given: Parameters<typeof log.cursor>) => withErrorsOfClient(log.cursor(...given))
      if (name === 'trim' || name === 'redact') return withErrorsOfClient(log)[name]
      // Clients send consumers to the leader themselves, and then read there. These reads stay with the follower,
      // so they wait until it has what the consumers wrote.
      hasConsumed ||= name === 'consumer'
      if (hasConsumed && name === 'cursors')
        return (options?: CursorsOptions) => log.confirm().then(() => log.cursors(options))
      if (hasConsumed && name === 'read')
        return (topics: ReadTopics, options?: ReadOptions) =>
          log.read(topics, { consistency: 'linearizable', ...options })
      const target = name === 'consumer' ? leading : log
      const value: unknown = Reflect.get(target, name)
      return typeof value === 'function' ? value.bind(target) : value
    },
  })
}

/** A follower passes the leader's refusal of a move or a removal on as GOETHE_INVALID_ARGUMENT. A client makes an ArgumentError of it. */
function withErrorsOfClient<Target extends object>(target: Target): Target {
  return new Proxy(target, {
    get(_, name) {
      const value: unknown = Reflect.get(target, name)
      if (typeof value !== 'function') return value
      return (...given: unknown[]) => {
        const result = value.apply(target, given)
        if (name === 'read') return withErrorsOfClient(result)
        if (!['seek', 'toArray', 'trim', 'redact'].includes(name as string)) return result
        return result.catch((error: Error) => {
          throw isGoetheError(error, 'GOETHE_INVALID_ARGUMENT')
            ? new ArgumentError(error.message)
            : error
        })
      }
    },
  })
}
