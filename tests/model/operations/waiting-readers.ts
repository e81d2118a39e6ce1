/** Readers that wait while the log renews their scans, compacts, and rewrites the space that they have kept. */
import type { LogEvent } from '@goethe/core'
import { check } from '../check.js'
import type { Question } from '../history/answers.js'
import type { World } from '../world.js'
import { read } from './reads.js'

/** Lets a waiting reader go on, and resolves with all that it has got. */
type Resume<Result> = () => Promise<Result>

/** Only trims may happen meanwhile, because an erasure takes the snapshots of all readers. */
export async function waitThroughTrims(world: World, trim: () => Promise<void>): Promise<void> {
  const { random, choose, history, way } = world
  const { present } = history
  // A job that was planned with the usual delay would come too late.
  world.clock.advance(5000)
  const loops = new Map<string, Resume<LogEvent[]>>()
  for (const topics of choose.topicNames) loops.set(topics, await startReader(world, { topics }))
  const exporting = random.chance(0.5)
    ? await untilWaiting((wait) => way.embedded!.exportTo(wait))
    : undefined
  for (let left = random.int(1, 2); left > 0; left--) {
    for (let trims = 0; trims < 3; trims++) await trim()
    await passUpkeep(world)
  }
  for (const [topic, resume] of loops) {
    const got = await resume()
    const due = present.filter((event) => event.topic === topic)
    // A client reads in several requests, so a trim may overtake it.
    const isWhole = got.length === due.length || way.log !== way.embedded
    check('No gap, no duplicate', isWhole, 'a waiting reader gets', got.length, 'of', due)
  }
  if (exporting === undefined) return
  const { events } = await exporting()
  check('A restore equals its source', events === present.length, { events }, 'of', present)
}

/** Readers of any kind wait through the calls and the fault of a round. */
export async function waitThroughCalls(world: World, calls: () => Promise<void>): Promise<void> {
  const { random, choose, round } = world
  for (let left = random.int(1, 4); left > 0; left--) {
    const resume = await startReader(world, {
      topics: choose.readTopics(),
      reverse: random.chance(0.3),
      match: choose.maybe(0.3, () => choose.query()),
    })
    round.stops.push(() => world.attempt('a waiting reader', resume))
  }
  await Promise.all([passUpkeep(world), world.pause(0.9).then(calls)])
}

function startReader(world: World, question: Question): Promise<Resume<LogEvent[]>> {
  const waitsAt = world.random.int(1, 4)
  return untilWaiting((wait) =>
    read(world, question, (reading, reader) =>
      reading.loop(reader, () => (reading.events.length === waitsAt ? wait() : undefined)),
    ),
  )
}

/** Resolves when the work calls `wait`, or has ended without that. */
function untilWaiting<Result>(
  work: (wait: () => Promise<void>) => Promise<Result>,
): Promise<Resume<Result>> {
  const { promise: waiting, resolve: goOn } = Promise.withResolvers<void>()
  return new Promise((resolve, reject) => {
    const resume = (): Promise<Result> => {
      goOn()
      return working
    }
    const working = work(() => {
      resolve(resume)
      return waiting
    })
    working.then(() => resolve(resume), reject)
  })
}

/** Gives the background jobs time. A slow disk gets less far, which makes no answer wrong. */
async function passUpkeep(world: World): Promise<void> {
  for (let turn = 0; turn < 60; turn++) {
    world.clock.advance(10)
    await world.turn()
  }
}
