/**
 * Detects a `cache` that different folds share by mistake. Calls whose `initial` and `evolve` have the same source text
 * share a cached state, although the functions may capture different variables.
 *
 * To notice that without a read, a few states keep a sample of their events. If a call brings other function objects
 * for such a state, both pairs of functions fold the sample. If they disagree, the process warns and stops using that
 * cache, so its results are right.
 */
import type { LogEvent } from '../api/log-event.js'
import { BoundedMap } from '../support/bounded-map.js'
import { warn } from '../warnings/warn.js'
import { type Definition, trialFold } from './trial-fold.js'

/** A sample has this many first events, and as many later ones for which `evolve` has returned a new value. */
const firstEventsMax = 16

/** An event keeps its whole block in memory, so a log has few samples, of a limited size. */
const samplesMax = 8
const sampleBytesMax = 2 ** 20

/** Most programs make their functions anew for each call and are right, so the comparisons must end. */
const comparisonsMax = 10
const cachesMax = 1000

export class Sample<State = unknown> {
  readonly definition: Definition<State>
  readonly events: LogEvent[] = []
  #bytes = 0

  constructor(definition: Definition<State>) {
    this.definition = definition
  }

  add(event: LogEvent, isChange: boolean): void {
    if (this.events.length >= (isChange ? 2 : 1) * firstEventsMax) return
    const { buffer } = event.payload
    const bytes = buffer === this.events.at(-1)?.payload.buffer ? 0 : buffer.byteLength
    if (this.#bytes + bytes > sampleBytesMax) return
    this.#bytes += bytes
    this.events.push(event)
  }

  disagreesWith(other: Definition<State>): boolean {
    const own = trialFold(this.definition, this.events)
    const others = trialFold(other, this.events)
    if (own === undefined || others === undefined || own === others) return false
    // A definition that uses the time or random numbers disagrees with itself too.
    return own === trialFold(this.definition, this.events)
  }
}

/** The samples of one log. A `key` names a kept state, and `cache` is the option of that name. */
export class CacheSamples {
  /** In the order of their last use. */
  readonly #samples = new BoundedMap<string, Sample>(samplesMax)
  readonly #comparisons = new Map<string, number>()
  readonly #unsafe = new Set<string>()

  /** False once calls with this name have disagreed. */
  isSafe(cache: string): boolean {
    return !this.#unsafe.has(cache)
  }

  /** Whether a new state should collect a sample. */
  wants(cache: string): boolean {
    const count = this.#comparisons.get(cache)
    return count === undefined ? this.#comparisons.size < cachesMax : count < comparisonsMax
  }

  /** Compares a definition with the one that has begun a kept state. Returns the sample if it is still of use. */
  compare<State>(
    key: string,
    cache: string,
    definition: Definition<State>,
  ): Sample<State> | undefined {
    const sample = this.#samples.get(key) as Sample<State> | undefined
    if (sample === undefined || !this.wants(cache)) return undefined
    const { initial, evolve } = sample.definition
    if (initial === definition.initial && evolve === definition.evolve) return sample
    this.#comparisons.set(cache, (this.#comparisons.get(cache) ?? 0) + 1)
    if (!sample.disagreesWith(definition)) return sample
    this.#unsafe.add(cache)
    warn(
      'GOETHE_SHARED_CACHE',
      `Calls with the cache '${cache}' and the same query make different states of the same events, so this process ` +
        "no longer uses that cache. Add the variables that 'initial' and 'evolve' capture to its name",
      { scope: this },
    )
    return undefined
  }

  set(key: string, sample: Sample): void {
    this.#samples.set(key, sample)
  }

  delete(key: string): void {
    this.#samples.delete(key)
  }

  clear(): void {
    this.#samples.clear()
  }
}
