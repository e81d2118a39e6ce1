import type { EventQuery, EventReader, LogEvent } from '@goethe/core'
import { check } from '../check.js'
import { deadLetterTopic } from '../choices.js'
import {
  type Question,
  compare,
  judgeRead,
  mayLackPlace,
  startsAtTime,
} from '../history/answers.js'
import type { StoredEvent } from '../history/stored-event.js'
import { compareTime, startsOf } from '../history/times.js'
import { type World, orCode } from '../world.js'
import { Reading } from './reading.js'

export async function readSome(world: World): Promise<void> {
  const { random, choose } = world
  const topics = random.chance(0.05) ? deadLetterTopic : choose.readTopics()
  const reverse = random.chance(0.3)
  const question = {
    topics,
    reverse,
    match: choose.maybe(0.6, () => choose.query()),
    from: choose.maybe(0.5, () => world.times.or(choose.place(topics, reverse))),
    to: choose.maybe(0.2, () => world.times.or(choose.time())),
    since: choose.maybe(0.15, () => choose.time()),
    until: choose.maybe(0.15, () => choose.time()),
    limit: choose.maybe(0.3, () => random.int(0, 10)),
  }
  const { from, to } = question
  // The log refuses a read backwards from one time to a later one.
  if (reverse && from instanceof Date && to instanceof Date && from < to)
    Object.assign(question, { from: to, to: from })
  // The log keeps what is read more than once.
  do await read(world, question)
  while (random.chance(0.3))
  if (random.chance(0.3)) await browse(world)
  if (world.hasTimes && random.chance(0.6)) await browsePeriod(world)
}

/** Reads pages of a period. Other callers append late events and remove events between them. */
async function browsePeriod(world: World): Promise<void> {
  const { random, choose, times, situations } = world
  const question = {
    ...times.period(),
    topics: choose.readTopics(),
    match: choose.maybe(0.5, () => choose.query()),
    reverse: random.chance(0.4),
    limit: random.pick([1, 3, 12, undefined]),
  }
  let behind: LogEvent | undefined
  for (let left = random.int(1, 4); left > 0; left--) {
    const page = await read(world, { ...question, behind })
    const isTurned = page.some(({ id }, at) => at > 0 && id < page[at - 1]!.id !== question.reverse)
    situations.note('a period has another order than the log', isTurned)
    if (page.length === 0) return
    behind = page.at(-1)
    await world.pause(0.5)
  }
}

/** Reads pages of one topic, which fill and use the cache of blocks. Other callers change the topic between them. */
async function browse(world: World): Promise<void> {
  const { random, choose } = world
  const topics = choose.topic()
  for (let left = random.int(2, 6); left > 0; left--) {
    const reverse = random.chance(0.4)
    const from = choose.maybe(0.6, () => choose.place(topics, reverse))
    await read(world, { topics, reverse, from, limit: random.int(1, 12) })
    await world.pause(0.5)
  }
}

/** Loads a topic, or all that a query finds in it. The directory store has an index for that. */
export async function load(world: World): Promise<void> {
  const { random, choose } = world
  const topics = choose.topic()
  do {
    const match = choose.maybe(0.8, () => choose.query())
    await loadAll(world, topics, match)
    // The second load fills the cache of results. Other callers append and remove events between the later ones.
    for (let left = random.chance(0.2) ? random.int(2, 6) : 0; left > 0; left--) {
      await world.pause(0.7)
      await loadAll(world, topics, match)
    }
  } while (random.chance(0.7))
}

export async function loadAll(world: World, topic: string, match?: EventQuery): Promise<void> {
  await read(world, { topics: topic, match }, (reading, reader) => reading.toArray(reader))
}

/** Resolves to no events if a period refuses its place, and to the first ones if a trim makes the read reject. */
export async function read(
  world: World,
  question: Question,
  take = (reading: Reading, reader: EventReader): Promise<void> => collect(world, reading, reader),
): Promise<LogEvent[]> {
  const promise = 'A query equals a filter'
  const { topics, behind, ...options } = question
  const { from, to, reverse, since, until } = options
  // The same question in other words, for about half of the ids. In a period, the next id has another place.
  const isPeriod = world.hasTimes && (since ?? until) !== undefined
  const goesBack =
    reverse &&
    !isPeriod &&
    typeof from === 'bigint' &&
    from % 2n === 0n &&
    !world.without.includes('before')
  const asked = goesBack ? { ...options, from: { before: from + 1n }, reverse: undefined } : options
  const page = behind && { from: reverse ? { before: behind } : { after: behind } }
  // A live read must end with the same answer if any topic has an event at or beyond its end.
  const isPassed = typeof to === 'bigint' && world.history.present.some(({ id }) => id >= to)
  const follow = isPassed && !reverse && from === undefined
  // The moment decides, because a further random number would change all seeds.
  const knowsOption = knowsSkipTrimmed(world)
  const skipTrimmed = knowsOption && world.instant().moment % 3 === 0
  const reading = new Reading(world, knowsOption && !skipTrimmed)
  const all = { follow, ...asked, ...page, ...(skipTrimmed && { skipTrimmed }) }
  const answer = await world.ask(
    ['read', skipTrimmed ? { ...question, skipTrimmed } : question],
    () =>
      orCode(
        take(reading, world.log.read(topics, all)).then(() => reading.events),
        'GOETHE_CONFLICT',
      ),
    (events, span) => {
      const judged = { ...question, follow }
      if (typeof events === 'string') {
        check('A refusal has a reason', mayLackPlace(world.history, judged, span), judged, span)
        return
      }
      const upToEnd = reading.missed ? { ...judged, limit: events.length } : judged
      judgeRead(promise, world.history, upToEnd, events, span)
      reading.judge(judged, span)
    },
  )
  return typeof answer === 'string' ? [] : answer
}

/** Reads all events at once, or slowly. */
function collect(world: World, reading: Reading, reader: EventReader): Promise<void> {
  if (world.random.chance(0.5)) return reading.toArray(reader)
  return reading.loop(world.random.pick([reader, reader.batches()]), () => world.pause(0.3))
}

export async function seek(world: World): Promise<void> {
  const { random, choose, history } = world
  const topics = random.chance(0.8) ? choose.topic() : choose.readTopics()
  const match = choose.maybe(0.2, () => choose.query())
  const nearest = random.pick(['next', 'previous', 'closest'] as const)
  const place = nearest === 'closest' ? choose.time() : choose.place(topics, nearest !== 'next')
  const from = world.hasTimes && random.chance(0.4) ? world.times.ofQuestion() : place
  // A time is a place in the period that has all events.
  const since = from instanceof Date ? new Date(0) : undefined
  const distanceOf = (event: StoredEvent): number => compare(event, from)
  await world.ask(
    ['seek', { topics, match, from, nearest }],
    () => world.log.seek(topics, from, { nearest, match }),
    (found, span) => {
      const distance = found ? distanceOf(history.find(found)) : Infinity
      const reverse =
        nearest === 'closest' ? distance < 0 : nearest === 'previous' || from === 'end'
      const question = { topics, match, from, since, reverse, limit: 1 }
      judgeRead('A query equals a filter', history, question, found ? [found] : [], span)
      if (nearest !== 'closest') return
      const closer = history.events.find((event) => {
        return (
          event.mustBeIn({ topics, match }, span) &&
          !(from instanceof Date && history.mayHaveExpired(event, span)) &&
          Math.abs(distanceOf(event)) < Math.abs(distance)
        )
      })
      check('A query equals a filter', closer === undefined, closer, 'is closer to', from)
    },
  )
}

/** Starts a live reader. After the round it must arrive at the end of the log. */
export async function follow(world: World): Promise<void> {
  const { choose, history, round } = world
  const topics = choose.readTopics()
  const match = choose.maybe(0.5, () => choose.query())
  const from = world.times.or(choose.place(topics))
  const since = world.hasTimes ? choose.maybe(0.3, () => world.times.ofQuestion()) : undefined
  const question = { topics, match, from, since, follow: true }
  const span = world.begin('follow', question)
  await world.way.catchUp?.()
  const knowsOption = knowsSkipTrimmed(world)
  const skipTrimmed = knowsOption && world.random.chance(0.5)
  const reader = world.log.read(topics, {
    match,
    from,
    since,
    follow: true,
    ...(skipTrimmed && { skipTrimmed }),
  })
  const reading = new Reading(world, knowsOption && !skipTrimmed)
  const { events } = reading
  const looping = world.attempt('follow', () => reading.loop(reader, () => world.pause(0.2)))
  round.stops.push(async () => round.isInterrupted && reader.close())
  round.judges.push(async () => {
    const start = startsAtTime(question)
      ? startsOf(history.events, topics, from as Date, span)[1]
      : from
    const last = history.present.findLast((event) => {
      if (start instanceof Date && !(compareTime(event, start) >= 0)) return false
      if (since !== undefined && compareTime(event, since) < 0) return false
      return event.staysIn(question, span) && (events.length > 0 || compare(event, start) >= 0)
    })
    const isMoved = typeof from === 'number' && history.mayBeDeleted(topics, span)
    if (last !== undefined && !round.isInterrupted && !isMoved) {
      const what = `live reader ${span.begun} has event ${last.id}`
      await world.until(what, () => !!reading.missed || events.some(({ id }) => id >= last.id))
    }
    await reader.close()
    await world.end(span, looping)
    const promise = round.hasLostConnections ? 'Streams continue' : 'No gap, no duplicate'
    const upToEnd = { ...question, limit: events.length }
    judgeRead(promise, history, upToEnd, events, span)
    reading.judge(reading.missed ? question : upToEnd, span)
  })
}

/** False for an earlier release. */
function knowsSkipTrimmed({ log }: World): boolean {
  try {
    log.read('a', { skipTrimmed: true })
    return true
  } catch {
    return false
  }
}

/** Changes the tags and the metadata of events that it has read, as a careless program does. */
export async function scribble(world: World): Promise<void> {
  const topics = world.choose.readTopics()
  const partsOfRead = async (): Promise<object[]> => {
    const events = await world.log.read(topics, { limit: 5 }).toArray()
    return events.flatMap(({ tags, metadata = {} }) =>
      [tags, metadata, ...Object.values(metadata)].map(Object),
    )
  }
  const mark = Symbol('scribble')
  for (const part of await partsOfRead()) Reflect.defineProperty(part, mark, {})
  const shared = (await partsOfRead()).find((part) => mark in part)
  check('No reader changes what others see', shared === undefined, 'readers share', shared)
}
