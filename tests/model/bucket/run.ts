/**
 * One seed of the way `bucket`. Writers follow each other on one bucket in memory. Each makes random calls until it
 * closes, is killed at a request, or is replaced while it runs. The next one has its disk or an empty one.
 */
import { type GoetheErrorCode, isGoetheError } from '@goethe/core'
import { entriesIn, newWorld } from '../../../packages/bucket/tests-support/world.js'
import { problemsOf } from '../../../packages/core/tests-support/problems.js'
import type { Random } from '../../../packages/core/tests-support/random.js'
import { ForgetfulDisk } from '../../../packages/store/tests-support/forgetful-disk.js'
import { check, checkEqual } from '../check.js'
import { type Scene, type Writer, others, writes } from './calls.js'
import { Moments, stateOf } from './moments.js'
import { Network } from './network.js'

const calls = { ...writes, ...others }
const weights = { append: 9, redact: 2, trim: 2, commit: 1, flush: 2, purge: 1, wait: 2, outage: 1 }
const mix = Object.entries(weights).flatMap(([name, weight]) =>
  new Array<keyof typeof calls>(weight).fill(name as keyof typeof calls),
)

export async function runOnBucket(random: Random, trace: Scene['trace']): Promise<void> {
  await using world = await newWorld()
  using disk = new ForgetfulDisk(world.path(''))
  const moments = new Moments()
  const scene: Scene = { world, random, moments, secrets: new Map(), trace }
  world.memory.pageObjects = random.pick([2, 1000])
  let directory = 0
  /** The first moment that the directory may show, if that is later than the bucket's. */
  let stored = 0
  let earlier: Writer | undefined
  for (let turns = random.int(1, 3); ; turns--) {
    const writer = await open(scene, `${directory}`, { isLast: turns === 0, earlier })
    if (writer === undefined) {
      turns = Math.max(turns, 1)
      if (earlier !== undefined) await close(scene, earlier)
      earlier = undefined
      continue
    }
    const state = await stateOf(writer.log)
    if (earlier !== undefined) await checkFenced(scene, earlier)
    moments.judge(state, Math.max(stored, moments.shipped ?? 0))
    moments.add(state)
    if (turns === 0) return await finish(scene, writer, `${directory}`)
    stored = await work(scene, writer)
    if (random.chance(0.2)) await checkReplica(scene)
    const end = writer.network.isKilled ? 'kill' : random.pick(['close', 'kill', 'go on'])
    trace(end)
    earlier = end === 'go on' ? writer : undefined
    if (end === 'close' && (await close(scene, writer))) await checkEntries(scene, `${directory}`)
    if (end === 'kill') {
      disk.fail('end')
      await world.killAll()
      disk.losePower(random)
      disk.fail()
    }
    if (end === 'go on' || random.chance(0.5)) [directory, stored] = [directory + 1, 0]
  }
}

/** Resolves with undefined if a fault or the earlier writer prevents it. */
async function open(
  { world, random, trace }: Scene,
  directory: string,
  { isLast, earlier }: { isLast: boolean; earlier: Writer | undefined },
): Promise<Writer | undefined> {
  const network = new Network(world, random)
  if (!isLast && random.chance(0.5)) network.killAt = random.int(1, 90)
  const durability = random.pick(['os', 'fsync', 'bucket'] as const)
  const limits = {
    objectBytes: random.pick([1, 2000, 1e6]),
    checkpointBytes: random.pick([1, 1e9]),
    rollLinks: random.pick([2, 8]),
    silenceMs: earlier === undefined ? 250 : 5000,
  }
  const bucket = { limits, history: random.pick([40_000, '7d']), takeOver: random.chance(0.7) }
  trace('open', directory, durability, bucket, 'to be killed at', network.killAt)
  const { connection } = network
  const { fault } = connection
  if (earlier !== undefined && random.chance(0.6)) {
    // The earlier writer looks for the knock.
    connection.fault = async (request) => {
      const result = await fault(request)
      if (request.name === 'knock') setImmediate(() => world.time.advance(2000))
      return result
    }
  }
  const segmentBytes = random.pick([2048, 32_768])
  try {
    const log = await world.open(directory, { connection, bucket, durability, segmentBytes })
    return { log, network, durability }
  } catch (error) {
    trace('fails', String(error))
    if (earlier === undefined || !isGoetheError(error, 'GOETHE_LOCKED')) excuse(error, network)
    return undefined
  }
}

/** Resolves with the last moment that the disk is sure to have. */
async function work(scene: Scene, writer: Writer): Promise<number> {
  const { random, moments, trace } = scene
  let stored = 0
  for (let left = random.int(3, 14); left > 0 && !writer.network.isKilled; left--) {
    const name = random.pick(mix)
    trace(moments.last, name)
    try {
      await calls[name](scene, writer)
    } catch (error) {
      trace('fails', String(error))
      if (name in writes && !writer.network.isKilled) throw error
      excuse(error, writer.network)
      continue
    }
    if (!(name in writes)) continue
    moments.add(await stateOf(writer.log))
    if (writer.durability === 'bucket') moments.shipped = moments.last
    // An append always waits for the disk.
    if (writer.durability === 'fsync' && name === 'append') stored = moments.last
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

/** The bucket takes nothing from a writer that was replaced. If that lacks no write, neither does its successor. */
async function checkFenced(scene: Scene, earlier: Writer): Promise<void> {
  const { log, durability } = earlier
  if (scene.random.chance(0.5)) return void (await close(scene, earlier))
  const isConfirmed = await log
    .append('a', 'from a writer that was replaced')
    .then(() => (durability === 'bucket' ? undefined : log.bucket.flush()))
    .then(
      () => true,
      () => false,
    )
  check('A replaced writer confirms nothing', !isConfirmed)
  await log.close().catch(() => undefined)
}

async function checkReplica({ world, random, moments, trace }: Scene): Promise<void> {
  if (moments.shipped === undefined) return
  trace('restore beside the writer')
  const network = new Network(world, random)
  try {
    const { connection } = network
    await using replica = await world.open('replica', { readOnly: true, connection })
    moments.judge(await stateOf(replica))
  } catch (error) {
    excuse(error, network)
  }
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

/** Throws the error unless the faults explain it. */
function excuse(error: unknown, { isKilled }: Network): void {
  // A kill may hit a background write first, after which each call of the dead process fails.
  const codes: GoetheErrorCode[] = isKilled
    ? ['GOETHE_UNAVAILABLE', 'GOETHE_ABORTED', 'GOETHE_OUTCOME_UNKNOWN', 'GOETHE_WRITE_FAILED']
    : ['GOETHE_UNAVAILABLE']
  if (!codes.some((code) => isGoetheError(error, code))) throw error
}
