/** Sets up the world of a seed, keeps its time going, and catches whatever goes wrong in it. */
import { once } from 'node:events'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import type { EventLogOptions } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { Random } from '../../packages/core/tests-support/random.js'
import { runOnBucket } from './bucket/run.js'
import { BrokenPromise, show } from './check.js'
import { recentBytesMax, run } from './run.js'
import type { Situations } from './situations.js'
import { shrinkLimits } from './sizes.js'
import { Trace } from './trace.js'
import { type WayName, ways } from './ways/index.js'
import type { Way } from './ways/way.js'
import { World } from './world.js'

export interface SeedOptions {
  readonly seed: number
  readonly way: WayName
  /** Prints the trace while the seed runs. */
  readonly trace: boolean
  /** Names of operations to leave out. Also 'exists' and 'keepTags', which an earlier release refuses. */
  readonly without: readonly string[]
  readonly damagesOpenLevelDb: boolean
  /** The address of PostgreSQL, for the way that needs it. */
  readonly database: string | undefined
}

/** A seed hangs if it takes more turns. With files or sockets, that is at least a minute of waiting. */
const turnsMax = 60_000
const hangMs = 120_000

/** The folder lies beside the bundle, because a run of the tests removes its temporary directory. */
const tracesFolder = join(import.meta.dirname, 'traces')

export interface Failure {
  readonly message: string
  /** The lines of the trace that most likely explain it. */
  readonly excerpt?: readonly string[]
  /** The file with the whole trace. */
  readonly tracePath?: string
}

/** Resolves to what is wrong, if anything. `backgroundFailure` tells what has gone wrong outside the seed's calls. */
export async function runSeed(
  options: SeedOptions,
  situations: Situations,
  backgroundFailure: () => string | undefined,
): Promise<Failure | undefined> {
  const { seed, way } = options
  const trace = new Trace(options.trace)
  const running =
    way === 'bucket'
      ? runBucketSeed(options, trace)
      : runLogSeed({ ...options, way }, trace, situations)
  const message = (await running) ?? backgroundFailure()
  if (message === undefined) return undefined
  const excerpt = trace.excerptFor(message)
  const tracePath = join(tracesFolder, `${way}-${seed}.txt`)
  await trace.save(tracePath, message)
  return { message, excerpt, tracePath }
}

async function runLogSeed(
  options: SeedOptions & { way: keyof typeof ways },
  seedTrace: Trace,
  situations: Situations,
): Promise<string | undefined> {
  const random = new Random(options.seed)
  const clock = manualClock(options.way === 'memory' ? undefined : new Date())
  const trace = seedTrace.add
  const logOptions = (): EventLogOptions => {
    const sizes = {
      recentBytesMax: random.pick([0, 300, recentBytesMax]),
      queueBytesMax: random.pick([0, 1000, 1e6, 1e6]),
      cacheBytesMax: random.pick([0, 3000, 20_000, 1e6, 1e6]),
      index: { interval: random.pick([undefined, undefined, '1m', '15m', '1d', '1w'] as const) },
    }
    trace('open', sizes)
    const hold = !options.without.includes('schedule') && {
      holdScheduled: () => world.holdsScheduled,
    }
    return { ...sizes, ...hold, clock, retentionIntervalMs: 1e12 }
  }
  trace('limits', shrinkLimits(options.seed, options.way === 'postgres' ? 'postgres' : 'core'))
  const way: Way = ways[options.way]({
    random,
    database: options.database,
    trace,
    logOptions,
    situations,
  })
  const without = [...options.without, ...(way.lacks ?? [])]
  const over = new AbortController()
  const world: World = new World(random, clock, way, without, trace, over.signal, situations)
  const running = run(world, { ofOpenLevelDb: options.damagesOpenLevelDb }).then(() => way.close())
  try {
    await Promise.race([running, keepTime(world, seedTrace), uncaught(over.signal)])
    return undefined
  } catch (error) {
    return error instanceof BrokenPromise ? error.message : show([error])
  } finally {
    over.abort()
  }
}

async function runBucketSeed(
  { seed, without }: SeedOptions,
  trace: Trace,
): Promise<string | undefined> {
  shrinkLimits(seed)
  const over = new AbortController()
  const running = runOnBucket(new Random(seed), trace.add, without)
  const hanging = setTimeout(hangMs, 'The seed hangs', over)
  try {
    return (await Promise.race([running, hanging, uncaught(over.signal)])) ?? undefined
  } catch (error) {
    return error instanceof BrokenPromise ? error.message : show([error])
  } finally {
    over.abort()
  }
}

async function keepTime(world: World, trace: Trace): Promise<never> {
  for (let turn = 0; turn < turnsMax; turn++) {
    await world.turn()
    world.lastTurn = world.instant()
    world.clock.advance(1)
  }
  const facts = [...[...world.running].flat(), 'after', trace.lastLine, world.way.state ?? '']
  const resources = process.getActiveResourcesInfo()
  throw new BrokenPromise(`The seed hangs in ${show([...facts, { resources }])}`)
}

async function uncaught(signal: AbortSignal): Promise<never> {
  const [error] = (await once(process, 'uncaughtException', { signal })) as unknown[]
  throw error
}
