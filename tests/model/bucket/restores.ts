/** What the bucket gives back: after it has lost objects, for an earlier time, and to a standby. */
import { isGoetheError } from '@goethe/core'
import { openLog } from '@goethe/store'
import { restoreLog } from '../../../packages/bucket/src/restore.js'
import { ProcessClock, pass } from '../../../packages/bucket/tests-support/process-clock.js'
import { problemsOf } from '../../../packages/core/tests-support/problems.js'
import { check, checkEqual } from '../check.js'
import type { Scene, Writer } from './calls.js'
import { type State, stateOf } from './moments.js'
import { Network, excuse } from './network.js'

/** The bucket loses all objects, or one. */
export function lose(scene: Scene, { log, network }: Writer): Promise<void> {
  const { world, random, moments, trace } = scene
  const { memory } = world
  return network.calm(async () => {
    await memory.deliver()
    await log.bucket.flush()
    moments.shipped = moments.last
    const names = memory.names().filter((name) => !name.startsWith('claims/'))
    const lost = random.chance(0.3) ? memory.names() : [random.pick(names.slice(-12))]
    trace('the bucket loses', lost)
    for (const name of lost) memory.objects.delete(name)
    scene.hasLostObjects = true
    let failure: unknown
    // The first rounds may pass while earlier work of the writer still waits for its files.
    for (let round = 0; round < 20; round++) {
      await pass(world.time, 2 * 3_600_000, 3_600_000)
      await log.bucket.flush()
      const found = await restored(scene).catch((error: unknown) => void (failure = error))
      if (found === undefined || !moments.has(found.state, moments.last)) continue
      check('The writer notices what the bucket loses', true)
      // A restore does not need the last link, but the next opening of this directory does.
      await log.bucket.purge()
      return
    }
    check('The writer notices what the bucket loses', false, log.status().bucket, String(failure))
  })
}

/** Notes a time for `restoreToTime`. */
export async function markTime(
  { world, random, moments, marks }: Scene,
  { log }: Writer,
): Promise<void> {
  const isShipped = random.chance(0.5)
  if (isShipped) await log.bucket.flush()
  world.time.advance(isShipped ? 5000 : 1)
  marks.push({ at: Number(world.time.now() / 1_000_000n), moment: moments.last, isShipped })
  world.time.advance(1)
}

export async function restoreToTime(scene: Scene): Promise<void> {
  const { random, moments, marks, trace } = scene
  if (marks.length === 0) return
  const { at, moment, isShipped } = random.pick(marks)
  trace('restore to moment', moment, { isShipped })
  try {
    const { state, mayLackFrom } = await restored(scene, new Date(at))
    const first = mayLackFrom !== undefined && !isShipped ? 0 : moment
    const promise = 'A restore to a time says what it lacks'
    check(promise, moments.has(state, first, moment), state, { mayLackFrom })
  } catch (error) {
    const isSaid =
      /reaches back only|no complete copy|has no log/.test(String(error)) ||
      (scene.hasLostObjects && isGoetheError(error, 'GOETHE_CORRUPT'))
    if (!isSaid) throw error
  }
}

async function restored(
  scene: Scene,
  at?: Date,
): Promise<{ state: State; mayLackFrom?: Date | undefined }> {
  const { world } = scene
  const directory = world.path(`copy-${++scene.copies}`)
  const result = await restoreLog(world.place(), directory, { at, clock: world.clock })
  await using log = await openLog(directory, { readOnly: true })
  return { ...result, state: await stateOf(log) }
}

/** A standby follows the bucket now and then. In between, somebody looks at its directory without the bucket. */
export async function standby(scene: Scene): Promise<void> {
  const { world, random, moments, trace } = scene
  if (moments.shipped === undefined) return
  const network = new Network(world, random)
  const clock = new ProcessClock(world.time)
  const { connection } = network
  try {
    await using replica = await world.open('standby', { readOnly: true, connection, clock })
    moments.judge(await stateOf(replica))
  } catch (error) {
    check(
      'Uploads resume after offline reads',
      !isGoetheError(error, 'GOETHE_DIVERGED'),
      String(error),
    )
    return excuse(error, network)
  }
  check('Uploads resume after offline reads', true)
  if (random.chance(0.3)) return
  trace('look at the standby')
  await using log = await openLog(world.path('standby'), { create: false, clock: world.clock })
  checkEqual('verify finds nothing', 'verify', await problemsOf(log), [])
  if (random.chance(0.5)) await log.waitForErasure()
  if (random.chance(0.5)) await pass(world.time, 61_000, 20_000)
}
