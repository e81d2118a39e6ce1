import { Readable } from 'node:stream'
import {
  type CursorDescription,
  EventLog,
  type EventLogApi,
  type TopicDescription,
} from '@goethe/core'
import { readExport } from '@goethe/core/internal/backup'
import { steadyLevel } from '../../../packages/core/tests-support/unsteady-level.js'
import { check, checkEqual } from '../check.js'
import { judgeRead } from '../history/answers.js'
import { judgeBytes } from '../history/secrets.js'
import { isBefore } from '../history/span.js'
import { msOf } from '../history/times.js'
import type { Copy } from '../ways/way.js'
import { type World, orCode } from '../world.js'
import { verify } from './catalog.js'

const promise = 'A restore equals its source'

export class Backups {
  /** Made of a full backup and the incremental ones after it. */
  #copy: EventLog | undefined
  /** Gets the same backups, if the way has another engine. */
  #otherCopy: Copy | undefined
  #level = steadyLevel()

  constructor(private readonly world: World) {}

  get copy(): EventLog | undefined {
    return this.#copy
  }

  get #copies(): EventLogApi[] {
    return [this.#copy, this.#otherCopy?.log].filter((log) => log !== undefined)
  }

  get #log(): EventLogApi {
    return this.world.way.forTransfers ?? this.world.log
  }

  /** Brings the copy up to date, while the log changes. */
  async backUp(): Promise<EventLog> {
    const { world } = this
    if (world.random.chance(0.2)) await this.#dropCopy()
    const copy = (this.#copy ??= await this.#openCopy())
    this.#otherCopy ??= await world.way.openCopy?.()
    const { lastId } = copy.status()
    const earlier = world.choose.id()
    const after = earlier < lastId && world.random.chance(0.2) ? earlier : lastId
    const { bytes, span } = await this.#export(after)
    for (const log of this.#copies) {
      await log.importFrom(this.#inPieces(bytes))
      for (const period of world.hasTimes ? [{}, { since: new Date(0), expired: true }] : [{}]) {
        const events = await log.read('*', period).toArray()
        world.round.judges.push(() =>
          judgeRead(promise, world.history, { topics: '*', ...period }, events, span),
        )
      }
    }
    return copy
  }

  /** Goes on with a new log that is restored from a backup. Nothing else may run. */
  async replaceLog(): Promise<void> {
    const { way } = this.world
    await way.reopen()
    const before = await this.#stateOf(this.#log)
    const { bytes } = await this.#export(0n)
    await way.reopen('empty')
    await this.#log.importFrom(this.#inPieces(bytes))
    this.#compare('the restored log', await this.#stateOf(this.#log), before)
    await this.#dropCopy()
  }

  /** Compares all of the copy with the log, and then damages it. Nothing else may run. */
  async finish(): Promise<void> {
    if (this.#copy === undefined) return
    const copy = await this.backUp()
    for (const log of this.#copies) {
      this.#compare('the copy', await this.#stateOf(log), await this.#stateOf(this.#log))
      await verify(log)
    }
    await copy.close()
    await this.#damage()
    await this.#dropCopy()
  }

  async #stateOf(log: EventLogApi): Promise<State> {
    const { trace } = this.world
    const names = await log.topics()
    trace('describe', names)
    const topics = await Promise.all(names.map((topic) => log.describe(topic)))
    trace('list the scheduled events and the cursors')
    // An earlier release has no scheduled events.
    const waiting = (await log.scheduled?.('*')) ?? []
    return { topics, waiting, cursors: await log.cursors() }
  }

  #compare(what: string, copy: State, source: State): void {
    const { way, latestTime } = this.world
    const isTranslated = way.openCopy !== undefined
    // The members of a cluster have the clock of the machine.
    const latestMs = Math.max(msOf(latestTime), way.members ? Date.now() : 0)
    const both = [...copy.topics, ...source.topics]
    const comparable = ({ topics, cursors, waiting }: State): unknown[] => [
      ...topics.map((topic) => withoutExpiredTimes(topic, both, latestMs)),
      ...cursors.map((cursor) => (isTranslated ? portable(cursor, source) : cursor)),
      ...waiting,
    ]
    checkEqual(promise, what, plain(comparable(copy)), plain(comparable(source)))
  }

  async #damage(): Promise<void> {
    const { random, history } = this.world
    const secret = random.pick(
      history.present.filter(({ redacted }) => redacted.begun === Infinity),
    )?.secret
    if (!secret) return
    await this.#level.open()
    for (const [key, value] of await this.#level.iterator().all()) {
      const bytes = Buffer.from(value)
      if (!bytes.includes(secret)) continue
      bytes[random.int(0, bytes.length - 1)]! ^= 1 << random.int(0, 7)
      await this.#level.put(key, bytes)
    }
    const read = async (): Promise<unknown> => {
      await using damaged = await this.#openCopy()
      return await damaged.read('*').toArray()
    }
    const answer = await orCode(read(), 'GOETHE_CORRUPT')
    check('Damage is reported', answer === 'GOETHE_CORRUPT', 'a flipped bit near', secret)
  }

  async #export(after: bigint) {
    const { world } = this
    const chunks: Uint8Array[] = []
    const slowness = world.random.pick([0, 0.3])
    const sink = (chunk: Uint8Array): Promise<void> => {
      chunks.push(chunk)
      return world.pause(slowness)
    }
    const span = world.begin('export', { after })
    await world.end(span, this.#log.exportTo(sink, { after }))
    const bytes = Buffer.concat(chunks)
    world.round.judges.push(() => judgeBytes(world.history, 'a backup', bytes, span))
    const ids = await idsIn(bytes)
    world.round.judges.push(() => {
      const gone = world.history.events.find(
        ({ id, removed }) => ids.has(id) && isBefore(removed, span),
      )
      check('Removals do what they say', gone === undefined, 'a backup', span, 'has', gone)
    })
    return { bytes, span }
  }

  async *#inPieces(bytes: Buffer): AsyncGenerator<Uint8Array> {
    const size = this.world.random.int(200, 20_000)
    for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size)
  }

  #openCopy(): Promise<EventLog> {
    const { clock, without } = this.world
    const hold = !without.includes('schedule') && { holdScheduled: true }
    return EventLog.open(this.#level, { ...hold, clock, retentionIntervalMs: 1e12 })
  }

  async #dropCopy(): Promise<void> {
    await this.#copy?.close()
    await this.#otherCopy?.drop()
    this.#copy = this.#otherCopy = undefined
    this.#level = steadyLevel()
  }
}

interface State {
  readonly topics: readonly TopicDescription[]
  readonly cursors: readonly CursorDescription[]
  /** The scheduled events. */
  readonly waiting: readonly unknown[]
}

/**
 * The span of times leaves out what exceeds an age, but a restored log ignores the age of its backup for a day. So the
 * two logs may differ in an end of the span that is too old in one of them.
 */
function withoutExpiredTimes(
  described: TopicDescription,
  ofBothLogs: readonly TopicDescription[],
  latestMs: number,
): TopicDescription {
  const expiredMs = latestMs - (described.retention?.ageMs ?? Infinity)
  const own = ofBothLogs.filter(({ topic }) => topic === described.topic)
  const kept = plain(described)
  for (const end of ['earliestTime', 'latestTime'] as const)
    if (own.some((one) => Number(one[end]) <= expiredMs)) kept[end] = undefined
  return kept
}

function plain<T>(value: T): T {
  return JSON.parse(JSON.stringify(value)) as T
}

/** PostgreSQL translates its cursors for an export. This leaves out what may change then; see packages/postgres/src/README.md. */
function portable(described: CursorDescription, source: State): object {
  // The leases of a dead worker count as running until they end, and an export has no leases.
  // An import into PostgreSQL also lacks the query, by which the log counts the waiting events.
  const waiting = { waiting: undefined, isWaitingPartial: undefined, oldestWaitingAt: undefined }
  const cursor = { ...plain(described), ...waiting, running: undefined, limit: undefined }
  const unknown = { id: undefined, sequence: undefined, acknowledgedAhead: undefined }
  if (cursor.topic.startsWith('*')) return { ...cursor, ...unknown, inFlight: undefined }
  return standsAtTrimmed(cursor, source) ? { ...cursor, ...unknown } : cursor
}

/**
 * Returns whether the source's cursor stands before the first event of its topic. Only the source can tell:
 * the copy's cursor may have passed the trimmed events, and the finished ones behind them.
 */
function standsAtTrimmed(
  { topic, consumer }: Pick<CursorDescription, 'topic' | 'consumer'>,
  { topics, cursors }: State,
): boolean {
  const first = topics.find((one) => one.topic === topic)?.first?.sequence ?? Infinity
  const own = cursors.find((one) => one.topic === topic && one.consumer === consumer)
  return first > 1 && own !== undefined && own.sequence < first
}

async function idsIn(backup: Buffer): Promise<Set<bigint>> {
  const ids = new Set<bigint>()
  for await (const part of readExport(Readable.from([backup]))) {
    if (part.type !== 'commit') continue
    for (const { id } of part.blocks.flatMap((block) => block.events())) ids.add(id)
  }
  return ids
}
