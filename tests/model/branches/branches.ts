/**
 * A log goes back to earlier states and branches, while its backups and its projection go on. Each of them must
 * stop exactly if it has seen a change that the log lacks. The calls come one at a time.
 */
import { Readable } from 'node:stream'
import type { EventLogOptions, TransferResult } from '@goethe/core'
import { Projection, levelStore } from '@goethe/projections'
import { steadyLevel } from '../../../packages/core/tests-support/unsteady-level.js'
import { check, checkEqual } from '../check.js'
import { type World, orCode } from '../world.js'
import { type Changes, Copy, begins } from './copy.js'
import { type Edit, edit, notes } from './edits.js'

const promise = 'Histories do not mix'
const topics = { prefix: 'order-' }
const steps = 36

interface Backup extends TransferResult {
  readonly frames: readonly Uint8Array[]
  readonly changes: Changes
  readonly content: readonly string[]
}

/** A full backup, the incremental ones after it, and a log that has imported them. */
interface Chain {
  readonly backups: Backup[]
  readonly standby: Copy
}

export async function runBranches(world: World): Promise<void> {
  const hold = !world.without.includes('schedule') && { holdScheduled: true }
  const options = { ...hold, clock: world.clock, retentionIntervalMs: 1e12 }
  await new Branches(world, options, await Copy.open(options)).run()
}

class Branches {
  /** The branches that are not in use. */
  readonly #others: Copy[] = []
  readonly #closing: Copy[] = []
  #chain: Chain | undefined
  #model = newModel()
  #count = 0

  constructor(
    private readonly world: World,
    private readonly options: EventLogOptions,
    private live: Copy,
  ) {}

  async run(): Promise<void> {
    const actions: Record<string, [weight: number, run: () => unknown]> = {
      append: [5, () => this.#append()],
      change: [4, () => this.#change(this.live)],
      note: [4, () => this.#note()],
      edit: [5, () => this.#edit()],
      editStandby: [2, () => this.#chain && this.#editStandby(this.#chain.standby)],
      erase: [1, () => (this.#chain?.standby ?? this.live).log.waitForErasure?.()],
      restart: [2, () => this.live.reopen()],
      moveClock: [1, () => this.world.moveClock()],
      snapshot: [3, async () => this.#others.push(await this.live.snapshot())],
      putBack: [3, () => this.#putBack()],
      restore: [1, () => this.#restore()],
      backUp: [6, () => this.#backUp()],
      importAgain: [2, () => this.#importAgain()],
      useStandby: [1, () => this.#chain && this.#change(this.#chain.standby)],
      project: [4, () => this.#project()],
    }
    const mix = Object.entries(actions).flatMap(([name, [weight]]) => Array(weight).fill(name))
    for (let step = 0; step < steps; step++) {
      const name = this.world.random.pick<string>(mix)
      this.world.begin('branches:', name, 'after', this.live.changes.join())
      await actions[name]![1]()
    }
    for (const { log } of [this.live, ...this.#others, ...this.#closing]) await log.close()
  }

  async #append(): Promise<void> {
    const name = `event${++this.#count}`
    await this.live.log.append(`order-${this.world.random.pick([0, this.#count])}`, name)
    this.live.changes = [...this.live.changes, name]
  }

  async #note(): Promise<void> {
    const name = `note${++this.#count}`
    const topic = `${notes.prefix}${this.world.random.int(1, 2)}`
    const { without } = this.world
    await this.live.log.append(
      topic,
      without.includes('redact') ? name : { type: name, data: name },
    )
    this.live.changes = [...this.live.changes, name]
  }

  async #edit(): Promise<void> {
    const kind = this.#pick(['trim', 'deleteTopic', 'redact', 'setRetention'])
    if (kind === undefined || !(await edit(this.world, this.live.log, kind, ++this.#count))) return
    this.live.changes = [...this.live.changes, `${kind}${this.#count}`]
  }

  /** This is no change of its history, so the standby must take the same backups as before. */
  async #editStandby({ log, erased }: Copy): Promise<void> {
    const kind = this.#pick(['trim', 'redact', 'setRetention'])
    const gone = kind && (await edit(this.world, log, kind, ++this.#count))
    for (const text of gone ?? []) erased.add(text)
  }

  #pick(kinds: readonly Edit[]): Edit | undefined {
    const kind = this.world.random.pick(kinds)
    return this.world.without.includes(kind) ? undefined : kind
  }

  /** Changes a scheduled event or a cursor. */
  async #change(copy: Copy): Promise<void> {
    const { random, without } = this.world
    const { log } = copy
    const isCursor = without.includes('schedule') || random.chance(0.4)
    const name = `${isCursor ? 'cursor' : 'key'}${++this.#count}`
    if (isCursor) {
      const [topic] = await log.topics()
      if (topic === undefined) return
      await log.cursor(topic, name).seek('end')
    } else {
      const waiting = random.chance(0.5) ? (await log.scheduled('*'))[0] : undefined
      if (waiting !== undefined) await log.unschedule(waiting.topic, waiting.key)
      else await log.schedule('mails', 'later', { key: name, delayMs: 86_400_000 })
    }
    copy.changes = [...copy.changes, name]
  }

  #putBack(): void {
    if (this.#others.length === 0) return
    const at = this.world.random.int(0, this.#others.length - 1)
    this.live = this.#others.splice(at, 1, this.live)[0]!
  }

  /** Goes on with a new log from the first backups of the chain. */
  async #restore(): Promise<void> {
    if (this.#chain === undefined) return
    const { backups } = this.#chain
    const restored = await Copy.open(this.options)
    for (const backup of backups.slice(0, this.world.random.int(1, backups.length)))
      await this.#import(restored, backup)
    this.#others.push(this.live)
    this.live = restored
  }

  async #backUp(): Promise<void> {
    const chain = this.#chain
    const last = chain?.backups.at(-1)
    if (chain !== undefined && last?.logId === this.live.log.id) {
      // With `after`, only the import can notice another history.
      const isChecked = last.point !== undefined && this.world.random.chance(0.5)
      const range = isChecked ? { since: last.point } : { after: last.lastId }
      const backup = await orCode(this.#export(range), 'GOETHE_DIVERGED')
      const continues = begins(last.changes, this.live.changes)
      if (isChecked) checkEqual(promise, 'an export', backup !== 'GOETHE_DIVERGED', continues)
      if (backup !== 'GOETHE_DIVERGED' && (await this.#import(chain.standby, backup)) && continues)
        return void chain.backups.push(backup)
    }
    const full = await this.#export({})
    const standby = await Copy.open(this.options)
    this.#closing.push(standby)
    await this.#import(standby, full)
    this.#chain = { backups: [full], standby }
  }

  async #importAgain(): Promise<void> {
    if (this.#chain === undefined) return
    await this.#import(this.#chain.standby, this.world.random.pick(this.#chain.backups))
  }

  async #export(range: { after?: bigint; since?: string | undefined }): Promise<Backup> {
    const frames: Uint8Array[] = []
    const result = await this.live.log.exportTo((frame) => frames.push(frame), range)
    return { ...result, frames, changes: this.live.changes, content: await this.live.content() }
  }

  /** Resolves with whether the log has taken the backup. */
  async #import(into: Copy, { frames, changes, content }: Backup): Promise<boolean> {
    const before = await into.content()
    const outcome = await orCode(into.log.importFrom(Readable.from(frames)), 'GOETHE_NOT_EMPTY')
    const isTaken = outcome !== 'GOETHE_NOT_EMPTY'
    // A log that lacks events cannot tell whether its retention took them, so it may refuse another retention.
    const hasOtherRetention = before.some(
      (one) => one.includes(' keeps ') && !content.includes(one),
    )
    const isExcused = !isTaken && hasOtherRetention && into.erased.size > 0
    const isNewer = !isExcused && begins(into.changes, changes)
    const what = `an import of ${changes.join()} into ${into.changes.join()}`
    const kept = content.filter((text) => !into.erased.has(text))
    checkEqual(promise, what, await into.content(), isNewer ? kept : before)
    // A log that is ahead may refuse the backup, or leave it out.
    if (isNewer || !begins(changes, into.changes))
      check(promise, isTaken === isNewer, what, isTaken ? 'succeeds' : 'is refused')
    if (isNewer) into.changes = changes
    return isTaken
  }

  async #project(): Promise<void> {
    const { store, rows } = this.#model
    const events = this.live.changes.filter((change) => change.startsWith('event'))
    const continues = begins(rows, events)
    const errors: unknown[] = []
    await using projection = new Projection(this.live.log, topics, {
      store,
      apply: (applied) => void rows.push(...applied.map((event) => event.text())),
      onError: (error) => errors.push(error),
    })
    const outcome = await orCode(projection.catchUp(), 'GOETHE_EVENT_NOT_FOUND')
    if (outcome === undefined) checkEqual(promise, 'the read model', [rows, errors], [events, []])
    else {
      check(promise, !continues, 'a projection with', rows, 'stops in a log with', events)
      this.#model = newModel()
    }
  }
}

function newModel(): { store: ReturnType<typeof levelStore>; rows: string[] } {
  return { store: levelStore(steadyLevel(), 'orders'), rows: [] }
}
