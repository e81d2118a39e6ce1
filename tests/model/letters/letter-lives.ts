/**
 * Follows the default dead letters of one queue through trims, retention, erasure, deletion, restores and kills. A list
 * predicts which of them the log has after each step. It takes from the log only which originals are left.
 */
import type { Retention } from '@goethe/core'
import { checkEqual } from '../check.js'
import { msOf } from '../history/times.js'
import { type World, orCode } from '../world.js'

const stepCount = 16
const dayMs = 86_400_000
const holdMs = 14 * dayMs
const [topic, letterTopic] = ['jobs', 'jobs/dead-letters']
const promise = 'Dead letters stay as long as their work'

interface Letter {
  readonly job: string
  /** The time of the original. */
  readonly ms: number
  state: 'open' | 'retried' | 'finished'
  isRedacted: boolean
}

/** It replaces the log with an empty one. */
export async function runLetterLives(world: World): Promise<void> {
  await world.way.reopen('empty')
  const lives = new LetterLives(world)
  for (let step = 0; step < stepCount; step++) await lives.step()
}

class LetterLives {
  readonly #world: World
  readonly #hold: boolean | undefined
  #letters: Letter[] = []
  #retention: Retention | null = null
  #jobCount = 0

  constructor(world: World) {
    this.#world = world
    this.#hold = world.random.pick([undefined, undefined, true, false])
  }

  async step(): Promise<void> {
    const world = this.#world
    const { random, clock } = world
    const steps = {
      work: () => this.#work(),
      settle: () => this.#settle(),
      // No sum of these days is an age or the end of a hold.
      wait: async () => void clock.advance(random.pick([3, 20]) * dayMs),
      retain: () => this.#retain(),
      trim: () => this.#trim(),
      redact: () => this.#redact(),
      delete: () => this.#delete(),
      restore: () => this.#restore(),
    }
    const usual = ['work', 'settle', 'wait', 'trim', 'retain'] as const
    const rare = ['redact', 'delete', 'restore'] as const
    const name = this.#letters.length === 0 ? 'work' : random.pick([...usual, ...usual, ...rare])
    world.trace('dead letters:', name, this.#hold, this.#retention, this.#letters)
    await steps[name]()
    await this.#throughKill(() => world.upkeep!.enforceRetention())
    await this.#expire(this.#retention?.ageMs)
    await this.#judge(name)
  }

  /** New jobs fail, and retried ones succeed. */
  async #work(): Promise<void> {
    const { random, clock, log, way } = this.#world
    const jobs = Array.from({ length: random.int(1, 3) }, () => `job:${++this.#jobCount}`)
    await log.append(
      topic,
      jobs.map((job) => ({ payload: job, tags: [job] })),
    )
    const ms = msOf(clock.now())
    const options = { hold: this.#hold, onWarning: () => undefined }
    const worker = (way.forConsumers ?? log).consumer(topic, 'sender', options)
    const running = worker.run(async (event, { nack }) => {
      if (jobs.includes(event.text())) await nack({ permanent: true })
    })
    await Promise.race([running, worker.idle()])
    await worker.close()
    await running
    for (const letter of this.#letters) if (letter.state === 'retried') letter.state = 'finished'
    for (const job of jobs) this.#letters.push({ job, ms, state: 'open', isRedacted: false })
  }

  async #settle(): Promise<void> {
    const { random, log } = this.#world
    const at = this.#letters.findIndex(({ state }) => state === 'open')
    if (at < 0) return
    const { id } = (await log.read(letterTopic).toArray())[at]!
    const action = random.pick(['retry', 'discard'] as const)
    checkEqual(promise, action, await log.settleDeadLetter(topic, id, action), true)
    this.#letters[at]!.state = action === 'retry' ? 'retried' : 'finished'
  }

  async #retain(): Promise<void> {
    const { random, log } = this.#world
    this.#retention = random.pick([null, { count: 1 }, { ageMs: dayMs }, { ageMs: 25 * dayMs }])
    await log.setRetention(topic, this.#retention)
  }

  async #trim(): Promise<void> {
    const world = this.#world
    const ageMs = world.random.pick([undefined, dayMs, 25 * dayMs])
    const before = ageMs === undefined ? 'end' : new Date(msOf(world.clock.now()) - ageMs)
    await this.#throughKill(() => world.log.trim(topic, { before }))
    await this.#expire(ageMs)
  }

  async #redact(): Promise<void> {
    const world = this.#world
    const letter = world.random.pick(this.#letters)
    const topics = world.random.pick([topic, '*', { prefix: 'jo' }])
    const options = { match: { tags: [letter.job] }, reason: 'asked', keepTags: [] }
    await this.#throughKill(() => world.log.redact(topics, options))
    letter.isRedacted = true
    if (letter.state === 'open') letter.state = 'finished'
  }

  async #delete(): Promise<void> {
    const world = this.#world
    await this.#throughKill(() => orCode(world.log.deleteTopic(topic), 'GOETHE_TOPIC_NOT_FOUND'))
    this.#letters = []
    this.#retention = null
  }

  async #restore(): Promise<void> {
    const { way } = this.#world
    const chunks: Uint8Array[] = []
    const sink = new WritableStream<Uint8Array>({ write: (one) => void chunks.push(one.slice()) })
    await (way.forTransfers ?? way.log).exportTo(sink)
    await way.reopen('empty')
    await (way.forTransfers ?? way.log).importFrom(ReadableStream.from(chunks))
  }

  /** A kill may interrupt the call, which then runs again. */
  async #throughKill(call: () => Promise<unknown>): Promise<void> {
    const world = this.#world
    if (world.random.chance(0.2)) {
      world.trace('a kill strikes')
      const killed = world.pause(0.7).then(() => world.way.interrupt())
      await Promise.all([call().catch(() => undefined), killed])
      await world.way.settle?.()
      await world.way.reopen()
      await world.upkeep!.enforceRetention()
    }
    await call()
  }

  /** Removes from the list what may go with this age. */
  async #expire(ageMs = Infinity): Promise<void> {
    const { log, clock } = this.#world
    const originals = await log.read(topic).toArray()
    const firstLeft = this.#jobCount - originals.length + 1
    const nowMs = msOf(clock.now())
    const isHeld = (ms: number): boolean => this.#hold ?? nowMs - ms < holdMs
    const stays = ({ job, ms, state }: Letter): boolean =>
      Number(job.slice('job:'.length)) >= firstLeft ||
      state === 'retried' ||
      (state === 'open' && (nowMs - ms < ageMs || isHeld(ms)))
    const at = this.#letters.findIndex(stays)
    this.#letters = at < 0 ? [] : this.#letters.slice(at)
  }

  async #judge(step: string): Promise<void> {
    const { log } = this.#world
    const texts = (await log.read(letterTopic).toArray()).map((event) => event.text())
    const right = this.#letters.map(({ job, isRedacted }) => (isRedacted ? '' : job))
    checkEqual(promise, `after '${step}', a read`, texts, right)
    const others = [
      ...(await log.topics()),
      ...(await log.read('*').toArray()).map((one) => one.topic),
    ]
    checkEqual(promise, "'*' or topics()", others.includes(letterTopic), false)
  }
}
