/** Tells a server or a projection the engine and the settings of a log that the application has opened. */
import { type Clock, systemClock } from '../clock.js'
import type { GoetheError } from '../errors.js'

// A property is visible through the proxies of wrappers, and is the same for two copies of this package.
const factsOfEngine = '@goethe/core/engine-facts'

export interface EngineFacts {
  readonly engine: 'level' | 'postgres'
  /** The log without its wrappers. */
  readonly log: object
  readonly clock: Clock
  readonly eventBytesMax: number
  /** Why the log takes no more writes until it is opened again. A log that recovers by itself lacks this. */
  failure?(): GoetheError | undefined
  /** Runs retention as `close` does, but leaves the log open. Only an embedded log has this. */
  applyRetention?(): Promise<void>
}

export function shareEngineFacts(facts: EngineFacts): void {
  Object.defineProperty(facts.log, Symbol.for(factsOfEngine), { value: facts })
}

/** Returns undefined for a client, for a shared log, and for anything that is not a log. */
export function engineFactsOf(log: unknown): EngineFacts | undefined {
  return Reflect.get(Object(log), Symbol.for(factsOfEngine)) as EngineFacts | undefined
}

/** The clock of an embedded log or of one in PostgreSQL. Other logs do not tell theirs. */
export function clockOf(log: unknown, otherwise: Clock = systemClock()): Clock {
  return engineFactsOf(log)?.clock ?? otherwise
}
