/**
 * One seed of the way `bucket`. Writers follow each other on one bucket in memory. Each makes random calls until it
 * closes, is killed at a request, or is replaced while it runs. The next one has its disk or an empty one.
 */
import { isGoetheError } from '@goethe/core'
import { openLog } from '@goethe/store'
import { ProcessClock } from '../../../packages/bucket/tests-support/process-clock.js'
import { entriesIn, newWorld } from '../../../packages/bucket/tests-support/world.js'
import { problemsOf } from '../../../packages/core/tests-support/problems.js'
import type { Random } from '../../../packages/core/tests-support/random.js'
import { ForgetfulDisk } from '../../../packages/store/tests-support/forgetful-disk.js'
import { BrokenPromise, check, checkEqual } from '../check.js'
import { type Scene, type Writer, others, writes } from './calls.js'
import { Moments, stateOf } from './moments.js'
import { Network, excuse } from './network.js'
import { checkReplaced, newcomer } from './newcomers.js'
import { lose, markTime, restoreToTime, standby } from './restores.js'
import { handOverJobs } from './workers.js'

const calls = { ...writes, ...others, newcomer, lose, markTime, restoreToTime, standby }
const weights = {
  append: 7,
  spread: 4,
  burst: 2,
  redact: 2,
  trim: 2,
  commit: 1,
  flush: 2,
  purge: 1,
  wait: 2,
  outage: 1,
  newcomer: 1,
  lose: 1,
  markTime: 2,
  restoreToTime: 2,
  standby: 2,
}
const mix = Object.entries(weights).flatMap(([name, weight]) =>
  new Array<keyof typeof calls>(weight).fill(name as keyof typeof calls),
)

/** `without` names calls to leave out, or 'offline', 'wrongClock', 'jobs' and 'replaced'. */
export async function runOnBucket(
  random: Random,
  trace: Scene['trace'],
  without: readonly string[],
): Promise<void> {
  await using world = await newWorld()
  using disk = new ForgetfulDisk(world.path(''))
  const moments = new Moments()
  const scene: Scene = {
    world,
    random,
    moments,
    secrets: new Map(),
    marks: [],
    hasLostObjects: false,
    copies: 0,
    trace,
  }
  world.memory.pageObjects = random.pick([2, 1000])
  let directory = 0
  /** The first moment that the directory may show, if that is later than the bucket's. */
  let stored = 0
  let earlier: Writer | undefined
  for (let turns = random.int(1, 3); ; turns--) {
    const writer = await open(scene, `${directory}`, { isLast: turns === 0, earlier })
    if (writer === undefined) {
      turns = Math.max(turns, 1)
      earlier?.clock.thaw()
      if (earlier !== undefined) await close(scene, earlier)
      earlier = undefined
      continue
    }
    const state = await stateOf(writer.log)
    earlier?.clock.thaw()
    if (earlier !== undefined) {
      const closes = random.chance(0.4) || earlier.network.isKilled || without.includes('replaced')
      await (closes ? close(scene, earlier) : checkReplaced(scene, earlier))
    }
    moments.judge(state, Math.max(stored, moments.shipped ?? 0))
    moments.add(state)
    if (turns === 0) {
      await finish(scene, writer, `${directory}`)
      if (random.chance(0.5) && !without.includes('jobs')) await handOverJobs(scene, `${directory}`)
      return
    }
    stored = await work(scene, writer, without)
    const end = writer.network.isKilled ? 'kill' : random.pick(['close', 'kill', 'go on'])
    trace(end)
    earlier = end === 'go on' ? writer : undefined
    if (earlier !== undefined && random.chance(0.4)) earlier.clock.freeze()
    const hasClosed = end === 'close' && (await close(scene, writer))
    if (hasClosed) await checkEntries(scene, `${directory}`)
    // The next writer may lack writes that were not shipped.
    else scene.marks = scene.marks.filter(({ isShipped }) => isShipped)
    if (hasClosed && random.chance(0.3) && !without.includes('wrongClock'))
      await startWithWrongClock(scene, `${directory}`)
    if (end === 'kill') {
      disk.fail('end')
      await world.killAll()
      disk.losePower(random)
      disk.fail()
    }
    if (end === 'go on' || random.chance(0.5)) [directory, stored] = [directory + 1, 0]
    else if (random.chance(0.4) && !without.includes('offline'))
      stored = (await writeOffline(scene, `${directory}`, stored)) ?? stored
  }
}

/** Resolves with undefined if a fault or the earlier writer prevents it. */
async function open(
  { world, random, trace }: Scene,
  directory: string,
  { isLast, earlier }: { isLast: boolean; earlier: Writer | undefined },
): Promise<Writer | undefined> {
  const network = new Network(world, random)
  if (!isLast && random.chance(0.5)) network.killAt = random.int(1, 80)
  const durability = random.pick(['os', 'fsync', 'bucket'] as const)
  const limits = {
    objectBytes: random.pick([1, 2000, 1e6]),
    checkpointBytes: random.pick([1, 1e9]),
    rollLinks: random.pick([2, 8]),
  }
  const bucket = { limits, history: random.pick([40_000, '7d']), takeOver: random.chance(0.7) }
  trace('open', directory, durability, bucket, 'to be killed at', network.killAt)
  const { connection } = network
  const clock = new ProcessClock(world.time)
  const segmentBytes = random.pick([2048, 32_768])
  try {
    const log = await world.open(directory, { connection, clock, bucket, durability, segmentBytes })
    return { log, directory, network, clock, durability }
  } catch (error) {
    trace('fails', String(error))
    check(
      'Uploads resume after offline reads',
      !isGoetheError(error, 'GOETHE_DIVERGED'),
      String(error),
    )
    if (earlier === undefined || !isGoetheError(error, 'GOETHE_LOCKED')) excuse(error, network)
    return undefined
  }
}

/** Resolves with the last moment that the disk is sure to have. */
async function work(scene: Scene, writer: Writer, without: readonly string[]): Promise<number> {
  const { random, moments, trace } = scene
  let stored = 0
  for (let left = random.int(3, 14); left > 0 && !writer.network.isKilled; left--) {
    const name = random.pick(mix.filter((one) => !without.includes(one)))
    trace(moments.last, name)
    try {
      await calls[name](scene, writer)
    } catch (error) {
      trace('fails', String(error))
      if (error instanceof BrokenPromise) throw error
      // A removal that finds nothing asks the bucket, like a linearizable read.
      const mayAsk = writer.durability === 'bucket' && ['redact', 'trim', 'burst'].includes(name)
      if (name in writes && !mayAsk && !writer.network.isKilled) throw error
      excuse(error, writer.network)
      continue
    }
    if (!(name in writes)) continue
    moments.add(await stateOf(writer.log))
    if (writer.durability === 'bucket') moments.shipped = moments.last
    // An append always waits for the disk.
    if (writer.durability === 'fsync' && ['append', 'spread'].includes(name)) stored = moments.last
  }
  return stored
}

/** A log that closes without an error has shipped all its writes. Resolves with true then. */
async function close({ moments, trace }: Scene, { log, network }: Writer): Promise<boolean> {
  try {
    await log.close()
    if (!network.isKilled) moments.shipped = moments.last
    return !network.isKilled
  } catch (error) {
    trace('fails', String(error))
    if (!isGoetheError(error, 'GOETHE_FENCED')) excuse(error, network)
    return false
  }
}

/** A machine starts with its clock a year ahead, and writes nothing. */
async function startWithWrongClock({ world, trace }: Scene, directory: string): Promise<void> {
  trace('a start with a wrong clock')
  const clock = new ProcessClock(world.time)
  clock.offsetMs = 365 * 86_400_000
  await (await world.open(directory, { clock })).close()
}

/** Does what the docs advise for an outage. Resolves with the moment that the disk has, unless the log refuses. */
async function writeOffline(
  { world, moments, trace }: Scene,
  directory: string,
  stored: number,
): Promise<number | undefined> {
  trace('write without the bucket')
  await using log = await openLog(world.path(directory), { create: false, clock: world.clock })
  if (!log.status().writable) return undefined
  const state = await stateOf(log)
  moments.judge(state, stored)
  moments.add(state)
  await log.append('a', 'offline')
  moments.add(await stateOf(log))
  return moments.last
}

async function finish(scene: Scene, { log, network }: Writer, directory: string): Promise<void> {
  const { world } = scene
  checkEqual('verify finds nothing', 'verify', await problemsOf(log), [])
  await world.memory.deliver()
  network.connection.fault = () => undefined
  await log.close()
  await checkEntries(scene, directory)
}

async function checkEntries({ world }: Scene, directory: string): Promise<void> {
  const copy = await entriesIn(await world.restore())
  const original = await entriesIn(world.path(directory))
  const surplus = copy.filter((entry) => !original.includes(entry))
  const missing = original.filter((entry) => !copy.includes(entry))
  check('A restore equals its source', surplus.length + missing.length === 0, { surplus, missing })
}
