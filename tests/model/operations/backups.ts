import { EventLog, type EventLogApi } from '@goethe/core'
import { steadyLevel } from '../../../packages/core/tests-support/unsteady-level.js'
import { check, checkEqual } from '../check.js'
import { judgeRead } from '../history/answers.js'
import { judgeBytes } from '../history/secrets.js'
import { type World, orCode } from '../world.js'
import { verify } from './catalog.js'

const promise = 'A restore equals its source'

export class Backups {
  /** Made of a full backup and the incremental ones after it. */
  #copy: EventLog | undefined
  #level = steadyLevel()

  constructor(private readonly world: World) {}

  get copy(): EventLog | undefined {
    return this.#copy
  }

  get #log(): EventLogApi {
    return this.world.way.forTransfers ?? this.world.log
  }

  /** Brings the copy up to date, while the log changes. */
  async backUp(): Promise<EventLog> {
    const { world } = this
    if (world.random.chance(0.2)) await this.#dropCopy()
    const copy = (this.#copy ??= await this.#openCopy())
    const { lastId } = copy.status()
    const earlier = world.choose.id()
    const after = earlier < lastId && world.random.chance(0.2) ? earlier : lastId
    const { bytes, span } = await this.#export(after)
    await copy.importFrom(this.#inPieces(bytes))
    const events = await copy.read('*').toArray()
    world.round.judges.push(() => judgeRead(promise, world.history, { topics: '*' }, events, span))
    return copy
  }

  /** Goes on with a new log that is restored from a backup. Nothing else may run. */
  async replaceLog(): Promise<void> {
    const { way } = this.world
    await way.reopen()
    const before = await stateOf(this.#log)
    const { bytes } = await this.#export(0n)
    await way.reopen('empty')
    await this.#log.importFrom(this.#inPieces(bytes))
    checkEqual(promise, 'the restored log', await stateOf(this.#log), before)
    await this.#dropCopy()
  }

  /** Compares all of the copy with the log, and then damages it. Nothing else may run. */
  async finish(): Promise<void> {
    if (this.#copy === undefined) return
    const copy = await this.backUp()
    checkEqual(promise, 'the copy', await stateOf(copy), await stateOf(this.#log))
    await verify(copy)
    await copy.close()
    await this.#damage()
    await this.#dropCopy()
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
    this.#copy = undefined
    this.#level = steadyLevel()
  }
}

/** The topics, the cursors and the waiting events, as plain values. */
async function stateOf(log: EventLogApi): Promise<unknown[]> {
  const topics = await Promise.all((await log.topics()).map((topic) => log.describe(topic)))
  // An earlier release has no waiting events.
  const waiting = (await log.scheduled?.('*')) ?? []
  return JSON.parse(JSON.stringify([...topics, ...(await log.cursors()), ...waiting])) as unknown[]
}
