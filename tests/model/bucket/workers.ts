/** Ordered jobs run while their process stalls, and while it hands its bucket over. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Clock, EventLog, LogEvent } from '@goethe/core'
import { ProcessClock, pass } from '../../../packages/bucket/tests-support/process-clock.js'
import type { World } from '../../../packages/bucket/tests-support/world.js'
import { check, checkEqual } from '../check.js'
import type { Scene } from './calls.js'

const options = { orderBy: 'key', maxAttempts: 2, deadLetter: 'dead' }

export async function handOverJobs(
  { world, random, trace }: Scene,
  directory: string,
): Promise<void> {
  const keys = Array.from({ length: random.int(1, 3) }, (_, key) => `key:${key}`)
  const durability = random.pick(['os', 'fsync', 'bucket'] as const)
  const stallMs = random.pick([0, 29_000, 120_000])
  trace('a handover with jobs', { keys, durability, stallMs })
  const clock = new ProcessClock(world.time)
  const old = await world.open(directory, { clock, durability })
  // The log checks running jobs every 1.5 seconds. As pauses, these checks would move the time as fast as the machine can.
  clock.pauseMsMax = 1000
  await old.append(
    'jobs',
    [...keys, ...keys].map((key) => ({ tags: [key] })),
  )
  const running = new Map<string, () => void>()
  const done = new Set<number>()
  const { promise: busy, resolve: onBusy } = Promise.withResolvers<void>()
  const slowly = async ({ tags, sequence }: LogEvent): Promise<void> => {
    if (sequence <= keys.length) {
      await new Promise<void>((end) => running.set(tags[0]!, end).size === keys.length && onBusy())
      running.delete(tags[0]!)
    }
    done.add(sequence)
  }
  const replaced = old
    .consumer('jobs', 'bank', options)
    .run(slowly, { concurrency: 3, onError: () => undefined })
  await Promise.race([busy, replaced])
  clock.freeze()
  world.time.advance(stallMs)
  clock.thaw()
  await pass(world.time, 1000)
  await old.bucket.flush()

  const successor = knockingLog(world)
  const opening = successor.opened.then((log) => {
    check('Ordered consumers keep the order', running.size === 0, 'still run:', running)
    return log
  })
  await Promise.race([opening, successor.knocked])
  // A writer that does not wait for its handlers gets some real time to show that.
  for (const ms of [2500, 500])
    await Promise.race([opening, pass(world.time, ms).then(() => sleep(100))])
  for (const end of running.values()) world.time.setTimer(end, random.int(1, 4000))
  const leave = async (): Promise<void> => {
    await pass(world.time, 4000, 50)
    await old.close()
    successor.hurry()
  }
  const [next] = await Promise.all([opening, leave()])
  const worker = next.consumer('jobs', 'bank', options)
  const ended = worker.run(({ sequence }) => void done.add(sequence))
  await worker.idle()
  await Promise.all([worker.close(), ended])
  checkEqual('No gap, no duplicate', 'dead letters', await next.read('dead').toArray(), [])
  checkEqual('Unhandled work never counts as done', 'jobs', done.size, 2 * keys.length)
}

/** From its knock until `hurry`, its pauses follow the shared time. So a slow disk does not look like silence. */
function knockingLog(world: World): {
  opened: Promise<EventLog>
  knocked: Promise<void>
  hurry(): void
} {
  let timers: Clock = world.clock
  let onKnock: (() => void) | undefined
  const knocked = new Promise<void>((resolve) => (onKnock = resolve))
  const connection = world.memory.connect()
  connection.fault = ({ method, name }) => {
    if (method === 'get' || !name.startsWith('knock')) return
    connection.fault = () => undefined
    timers = world.time
    onKnock?.()
  }
  const clock: Clock = { ...world.clock, setTimer: (...timer) => timers.setTimer(...timer) }
  return {
    opened: world.open('successor', { connection, clock, bucket: { takeOver: true } }),
    knocked,
    hurry() {
      timers = world.clock
      world.time.advance(1000)
    },
  }
}
