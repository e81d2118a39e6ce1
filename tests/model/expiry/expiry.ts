/**
 * Days pass in a topic with late events and a retention by age. Each day, retention, a consumer, a cursor and the redaction
 * of a period run at the same time, and a fault may strike. No reader misses an event, and in the end no expired content is left.
 *
 * The clock moves a little while a call runs, which must decide no result. So each day begins at a whole hour, and
 * each event is some hours and a half old.
 */
import { check } from '../check.js'
import { Round, type World, orCode } from '../world.js'
import { Readings, ageMs, dayMs, eventOf, topic } from './readings.js'

const hourMs = 3_600_000
const readers = ['billing', 'export']

/** Opens an empty log. All days together are shorter than the default hold of the consumer. */
export async function runExpiry(world: World): Promise<void> {
  const { random, way } = world
  world.round = new Round(0)
  await way.reopen('empty')
  if (way.movesTimes || world.upkeep === undefined) return
  const readings = new Readings(world)
  const passHours = (hours: number): void =>
    world.clock.advance(hours * hourMs - (readings.nowMs % hourMs))
  const appendSome = (): Promise<void> =>
    readings.append(
      Array.from({ length: random.int(1, 8) }, () => (random.int(0, 24 * 8) + 0.5) * hourMs),
    )
  passHours(1)
  await world.log.setRetention(topic, { ageMs })
  await readings.append([hourMs / 2])
  await catchUp(world, readings)
  for (let day = 0; day < 6; day++) {
    await appendSome()
    passHours(random.pick([7, 25, 25, 31]))
    await runDay(world, readings)
    await readings.judge(readers)
  }
  await catchUp(world, readings)
  passHours(25)
  await world.upkeep.enforceRetention()
  const events = await readings.judge(readers)
  const left = readings.all.slice(readings.all.length - events.length)
  // Tomorrow's trim takes the events before this one.
  const keptAt = left.findIndex((reading) => !readings.isOld(reading, dayMs))
  const whole = left.find(
    (reading, at) => keptAt >= 0 && at > keptAt && readings.isOld(reading) && !events[at]!.redacted,
  )
  check('Removals do what they say', whole === undefined, whole, 'has expired, and is whole')
  const missed = readings.all.find(({ seenBy }) => !seenBy.has('billing'))
  check('No gap, no duplicate', missed === undefined, 'the consumer has missed', missed)
  if (left.length > 0) {
    const { count } = await world.log.append(topic, left.map(eventOf))
    check('Retries are safe', count === 0, count, 'events have lost their keys')
  }
}

async function runDay(world: World, readings: Readings): Promise<void> {
  const { random, way } = world
  const round = (world.round = new Round(4))
  const calls = [
    () => world.upkeep!.enforceRetention(),
    ...[consume, readAtCursor, redactPeriod]
      .filter(() => random.chance(0.5))
      .map((call) => () => call(world, readings, random.int(1, 10))),
  ]
  if (random.chance(0.4)) {
    calls.push(async () => {
      await world.pause(0.9)
      world.trace('interrupt')
      round.isInterrupted = true
      await way.interrupt()
    })
  }
  await Promise.all(calls.map((call) => world.attempt('a day', () => world.pause(0.5).then(call))))
  await way.settle?.()
  if (round.isInterrupted) await way.reopen()
  world.round = new Round(0)
}

async function catchUp(world: World, readings: Readings): Promise<void> {
  await consume(world, readings, Infinity)
  await readAtCursor(world, readings, Infinity)
}

/** Handles so many events, or all that are left. */
async function consume(world: World, readings: Readings, count: number): Promise<void> {
  const log = world.way.forConsumers ?? world.log
  const lag = await log.cursor(topic, 'billing').lag()
  if (lag === 0) return
  const { round } = world
  const consumer = log.consumer(topic, 'billing', { maxAttempts: 100 })
  let left = Math.min(count, lag)
  let hasEnded = false
  const work = async (): Promise<void> => {
    for await (const delivery of consumer) {
      readings.deliver('billing', delivery.event)
      const outcome = await orCode(delivery.ack(), 'GOETHE_DELIVERY_EXPIRED')
      check('A refusal has a reason', outcome === undefined || round.isInterrupted, outcome)
      if (--left === 0) break
    }
  }
  const working = world.attempt('consume', work).finally(() => (hasEnded = true))
  // A client would wait for its server to come back.
  const watching = (async () => {
    while (!hasEnded && !round.isInterrupted) await world.turn()
    await consumer.close()
  })()
  await Promise.all([working, watching])
}

/** The cursor has no hold, so only the redaction of retention waits for it. */
async function readAtCursor(world: World, readings: Readings, count: number): Promise<void> {
  const cursor = world.log.cursor(topic, 'export', { skipTrimmed: true })
  const events = await cursor.read(count < Infinity ? { limit: count } : {}).toArray()
  for (const event of events) readings.deliver('export', event)
  if (events.length > 0) await cursor.commit(events.at(-1)!)
}

async function redactPeriod(world: World, readings: Readings, hours: number): Promise<void> {
  const { random } = world
  const since = new Date(random.pick(readings.all).timeMs)
  const until = new Date(+since + hours * hourMs)
  const device = random.pick([undefined, 'device:1'])
  const reached = readings.all.filter(
    (one) => one.timeMs >= +since && one.timeMs < +until && (device ?? one.device) === one.device,
  )
  const options = { since, until, reason: 'asked', keepTags: [] }
  world.trace('redact', { device, ...options })
  for (const reading of reached) reading.asked ??= 'may'
  await world.log.redact(topic, { ...options, ...(device && { match: { tags: [device] } }) })
  for (const reading of reached) reading.asked = 'must'
}
