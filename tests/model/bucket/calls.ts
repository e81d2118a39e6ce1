/** What an application does with a log that has a bucket. */
import type { BucketLog } from '../../../packages/bucket/src/open-bucket-log.js'
import type { ProcessClock } from '../../../packages/bucket/tests-support/process-clock.js'
import type { World } from '../../../packages/bucket/tests-support/world.js'
import type { Random } from '../../../packages/core/tests-support/random.js'
import { check } from '../check.js'
import { msOf } from '../history/times.js'
import { type Moments, topics } from './moments.js'
import type { Network } from './network.js'

export interface Scene {
  readonly world: World
  readonly random: Random
  readonly moments: Moments
  /** The secret of each event that has a tag for redactions, by its id. */
  readonly secrets: Map<bigint, string>
  /** Times at which the log had a moment, and whether the bucket had it too. */
  marks: { at: number; moment: number; isShipped: boolean }[]
  hasLostObjects: boolean
  copies: number
  trace(...facts: unknown[]): void
}

export interface Writer {
  readonly log: BucketLog
  readonly directory: string
  readonly network: Network
  readonly clock: ProcessClock
  readonly durability: 'os' | 'fsync' | 'bucket'
}

type Call = (scene: Scene, writer: Writer) => unknown

export const writes = {
  async append({ world, random, moments, secrets }, { log }) {
    const tag = `person:${random.int(1, 2)}`
    const isLate = moments.state.events.length > 0 && random.chance(0.3)
    const time = isLate ? new Date(msOf(world.time.now()) - random.int(1, 1e8)) : undefined
    const texts = Array.from({ length: random.pick([1, 1, 1, 3]) }, () =>
      `${tag} ${Buffer.from(random.bytes(9)).toString('hex')} ${time?.toJSON() ?? ''}`.padEnd(
        random.pick([0, 0, 1500]),
        '.',
      ),
    )
    moments.mayAppend(texts)
    const events = texts.map((payload) => ({ payload, tags: [tag] }))
    const { firstId } = await log.append(random.pick(['a', 'b']), events, { time })
    secrets.set(firstId, texts[0]!.slice(0, 27))
  },
  async redact({ random, moments }, { log }) {
    const tag = `person:${random.int(1, 2)}`
    moments.mayRemove(({ text }) => text.startsWith(tag))
    await log.redact('*', { match: { tags: [tag] }, reason: 'asked', keepTags: [] })
  },
  async trim({ random, moments }, { log }) {
    if (!moments.state.events.some(({ topic }) => topic === 'b')) return
    const next = (await log.describe('b')).last.sequence + 1
    moments.mayRemove(({ topic }) => topic === 'b')
    await (random.chance(0.5)
      ? log.trim('b', { before: Math.min(random.int(1, 4), next) })
      : log.deleteTopic('b'))
  },
  /** One commit gets blocks of all topics. */
  async spread({ random, moments, secrets }, { log }) {
    const tag = `person:${random.int(1, 2)}`
    const texts = topics.map(() => `${tag} ${Buffer.from(random.bytes(9)).toString('hex')}`)
    moments.mayAppend(texts)
    const receipts = await log.appendAll(
      topics.map((topic, at) => ({ topic, payloads: [{ payload: texts[at]!, tags: [tag] }] })),
    )
    for (const [at, { firstId }] of receipts.entries()) secrets.set(firstId, texts[at]!)
  },
  /** Trims and deletions that share their steps. Only the topic of the cursor stays as it is. */
  async burst({ random, moments }, { log }) {
    const doomed = new Set(moments.state.events.map(({ topic }) => topic))
    doomed.delete('a')
    const descriptions = await Promise.all([...doomed].map((topic) => log.describe(topic)))
    moments.mayRemove(({ topic }) => doomed.has(topic))
    const calls = descriptions.flatMap(({ topic, last }): Promise<unknown>[] =>
      random.chance(0.3)
        ? [log.deleteTopic(topic)]
        : [2, 5].map((most) =>
            log.trim(topic, { before: Math.min(random.int(1, most), last.sequence + 1) }),
          ),
    )
    await Promise.allSettled(calls)
    await Promise.all(calls)
  },
  async commit({ moments }, { log }) {
    const [last] = await log.read('a', { reverse: true, limit: 1 }).toArray()
    if (last === undefined) return
    moments.mayCommit(last.id)
    await log.cursor('a', 'reader').commit(last)
  },
} satisfies Record<string, Call>

export const others = {
  async flush({ moments }, { log }) {
    await log.bucket.flush()
    moments.shipped = moments.last
  },
  async purge({ world, moments, secrets }, { log }) {
    // No program can stop a request that is still on its way.
    await world.memory.deliver()
    await log.bucket.purge()
    moments.shipped = moments.last
    for (const { id, text } of moments.state.events) {
      if (text !== '' || !secrets.has(id)) continue
      const holders = await world.objectsWith(secrets.get(id)!)
      check('A purge leaves no secret', holders.length === 0, holders)
    }
  },
  /** Uploads, packs, checkpoints and collections begin, and run beside the next calls. */
  wait: ({ world, random }) => world.time.advance(random.pick([1000, 1000, 61_000])),
  outage({ world, random }, { network }) {
    network.outage = random.pick([3, 10, 30])
    if (random.chance(0.4)) world.time.set(world.time.now() + 25n * 3_600_000_000_000n)
  },
} satisfies Record<string, Call>
