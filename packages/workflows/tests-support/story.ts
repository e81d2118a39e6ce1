/** One run through releases, retries and cancellations, with a list of its effects. */
import type { Run, StepOptions, Workflows } from '../src/index.js'
import { inMemory } from './logs.js'
import { type Bench, type Deployed, fail, setUp } from './set-up.js'

export interface Context {
  readonly run: Run
  /** 0 at first. */
  readonly release: number
  /** A step with one attempt. Its effect is its name by default, and it fails while that effect is broken. */
  readonly act: (name: string, options?: StepOptions & { effect?: string }) => Promise<unknown>
}

export type Program = (context: Context) => Promise<unknown>

export interface Plot {
  readonly job: Program
  /** The workflow 'part', for children. */
  readonly part?: Program
  readonly broken?: readonly string[]
  /** Default: false. */
  readonly strict?: boolean
}

export class Story {
  readonly effects: string[] = []
  readonly broken: Set<string>
  /** What the workers have reported of held runs. */
  readonly reports: string[] = []
  readonly #bench: Bench
  readonly #plot: Plot
  #deployed: Deployed | undefined

  private constructor(bench: Bench, plot: Plot) {
    this.#bench = bench
    this.#plot = plot
    this.broken = new Set(plot.broken)
  }

  /** Starts the run 'r'. */
  static async begin(plot: Plot): Promise<Story> {
    const story = new Story(await setUp(inMemory), plot)
    await story.release(0)
    await story.flows.start('job', 'r')
    await story.pass()
    return story
  }

  get flows(): Workflows {
    return this.#deployed!.flows
  }

  get log(): Bench['log'] {
    return this.#bench.log
  }

  async release(release: number): Promise<void> {
    const { job, part = job, strict = false } = this.#plot
    const contextOf = (run: Run): Context => ({
      run,
      release,
      act: (name, { effect = name, ...options } = {}) =>
        run.step(
          name,
          () => (this.broken.has(effect) ? fail('Declined') : { count: this.effects.push(effect) }),
          { maxAttempts: 1, ...options },
        ),
    })
    await this.#deployed?.worker.close()
    this.#deployed = await this.#bench.deploy(
      { job: (run) => job(contextOf(run)), part: (run) => part(contextOf(run)) },
      {
        strict,
        onError: (error) =>
          String(error).includes(' is suspended.')
            ? this.reports.push(String(error))
            : this.#bench.errors.push(error),
      },
    )
  }

  async pass(...times: number[]): Promise<void> {
    await this.#deployed!.worker.idle()
    for (const ms of times) await this.#deployed!.pass(ms)
  }

  async cancel(force = false): Promise<void> {
    await this.flows.cancel('r', { force })
    await this.pass()
  }

  async retry(force = false): Promise<void> {
    await this.flows.retry('r', { force })
    await this.pass()
  }

  /** The run's state, and the effects so far. */
  async summary(id = 'r'): Promise<string> {
    const { state, error, heldBecause } = await this.flows.describe(id)
    const shown = heldBecause ? 'held' : error?.name === 'Stopped' ? 'stopped' : state
    return `${shown}: ${this.effects.join(' ')}`
  }
}
