/** A process that runs generated programs. The log alone says what it has done, so it can go on from any image. */
import { type BasicLogApi, type NewEvent, isGoetheError } from '@goethe/core'
import { allIdle } from '@goethe/core/testing'
import { expect } from 'vitest'
import { randomTimeout } from '../../../core/tests-support/seeds.js'
import { type Run, type Worker, type Workflows, workflows } from '../../src/index.js'
import { runIdOf } from '../../src/journal/stored-form.js'
import type { Machine } from '../memory-image.js'
import { asRival } from '../rival.js'
import { plainRun } from './plain-run.js'
import { type Program, awaitedBy, interpret } from './program.js'

/** A sweep may remove a run at once, so its result is an event too. */
const definitions = {
  interpret: (run: Run, program: Program) => interpret(run, program),
  async main(run: Run, program: Program) {
    await run.append('result', 'results', {
      tags: [program.name],
      data: await interpret(run, program),
    })
  },
}

/** Enough for a sequence of 27 long sleeps. */
const roundsMax = 100

export class World {
  readonly machine: Machine
  readonly flows: Workflows<BasicLogApi, typeof definitions>
  readonly #programs: readonly Program[]
  readonly #workers: Worker[] = []
  readonly #errors: unknown[] = []

  constructor(machine: Machine, programs: readonly Program[]) {
    this.machine = machine
    this.#programs = programs
    this.flows = this.#define(machine.log)
  }

  async addWorker({ isRival = false } = {}): Promise<void> {
    const flows = isRival ? this.#define(asRival(this.machine.log)) : this.flows
    this.#workers.push(await flows.work())
  }

  /** What the application does, in any order and as often as it likes: it starts the runs, and sends their events. */
  get actions(): (() => Promise<void>)[] {
    return this.#programs.flatMap((program) => [
      () =>
        this.#once('orders', program.name, [this.flows.starting('main', program.name, program)]),
      ...awaitedBy(program).map((name) => () => this.#once('signals', name)),
    ])
  }

  /** Lets the runs end, and compares all that they have done with plain runs. */
  async finishAndCheck(): Promise<void> {
    const { log, clock } = this.machine
    for (const action of this.actions) await action()
    for (let round = 0; round < roundsMax; round++) {
      await allIdle(log, this.#workers, { timeoutMs: randomTimeout })
      const { runs } = await this.flows.list({ limit: 1000 })
      const hasStarts = (await log.scheduled('workflows')).some(({ type }) => type === 'Started')
      if (!hasStarts && runs.every(({ endedAt }) => endedAt !== undefined)) break
      clock.advance(100_000)
    }
    await this.#checkJournal()
    await this.#checkEffects()
    expect(this.#errors).toEqual([])
  }

  /** The name of a wait is the data of its event. Results take it from the run to all its ancestors. */
  async eraseAndCheck(name: string): Promise<void> {
    await this.flows.erase(`signal:${name}`)
    const events = await this.machine.log.read('workflows').toArray()
    // A late wake-up, or a rival's last record, may have come after the sweep of its run.
    const runs = new Set(events.filter(({ type }) => type === 'Started').map(runIdOf))
    const texts = events.filter((event) => runs.has(runIdOf(event))).map((event) => event.text())
    expect(texts.filter((text) => text.includes(`"${name}"`))).toEqual([])
  }

  close(): Promise<void> {
    return this.machine.log.close()
  }

  #define(log: BasicLogApi): Workflows<BasicLogApi, typeof definitions> {
    return workflows(log, definitions, {
      watch: ['signals'],
      onError: (error) => this.#errors.push(error),
    })
  }

  async #once(
    topic: string,
    name: string,
    schedule?: ReturnType<Workflows['starting']>[],
  ): Promise<void> {
    const tags = [`signal:${name}`]
    try {
      await this.machine.log.append(
        topic,
        { tags, data: name },
        { unless: { match: { tags } }, schedule },
      )
    } catch (error) {
      if (!isGoetheError(error, 'GOETHE_CONFLICT')) throw error
    }
  }

  async #checkJournal(): Promise<void> {
    for (const { id, state, error } of (await this.flows.list({ limit: 1000 })).runs) {
      expect({ id, state, error }).toEqual({ id, state: 'completed', error: undefined })
      const records = (await this.flows.describe(id)).timeline
        .filter(({ type }) => type !== 'Resumed')
        .map(({ type, name, attempt }) => `${type} ${name} ${attempt}`)
      expect(records).toEqual([...new Set(records)])
    }
    expect((await this.machine.log.scheduled('workflows')).map(({ key }) => key)).toEqual(['sweep'])
  }

  async #checkEffects(): Promise<void> {
    const { log } = this.machine
    const effects = await log.read('effects').toArray()
    const ofType = (wanted: string): typeof effects => effects.filter(({ type }) => type === wanted)
    const winners = new Map(ofType('Won').map(({ tags, data }) => [tags[0]!, data as string]))
    const plain = await Promise.all(this.#programs.map((program) => plainRun(program, winners)))
    const labels = (events: readonly NewEvent[]): string[] =>
      events.map(({ type, tags }) => `${type} ${tags![0]}`).sort()
    expect(labels(effects)).toEqual(labels(plain.flatMap((run) => run.effects)))
    expect(ofType('Decided').map(({ data }) => data)).toEqual(
      ofType('Decided').map((_, index) => index),
    )
    for (const [index, { name }] of this.#programs.entries()) {
      const results = await log.read('results', { match: { tags: [name] } }).toArray()
      expect(results.map(({ data }) => data)).toEqual([plain[index]!.result])
    }
  }
}
