import type { EventLog, NewEvent } from '@goethe/core'
import { eachInFlight } from '../events/in-flight'
import { taggedBatches } from '../events/tagged-events'
import type { Durability } from '../src/durability'
import { type Packages, earlierPackages, ownPackages } from '../src/earlier-version'
import { EventChecker } from '../src/event-checker'
import { lapsInRound, measureLaps } from '../src/laps'
import { mustEqual } from '../src/measure'
import { backgroundWork } from '../src/rest'
import { batchSize, payloadBatches } from '../src/payloads'
import type { Contestant, Run, Sample, Scenario } from '../src/scenario'
import { repeatedCommands, withDecide, withEmmett } from './repeated-commands'
import { scanBesideRetention } from './scan-beside-retention'
import { type Open, type Store, levelStores, ownStore } from './stores'

type Measure = (open: Open, run: Run, packages: Packages) => Promise<Sample[]>
type Batches = () => (Buffer | NewEvent)[][]

const topic = 'orders'
const warmUpLaps = 3
const small: Batches = () => payloadBatches(100)
const large: Batches = () => payloadBatches(1024)

/** The numbers are the events of a lap, which takes some dozens of milliseconds. */
export const scenarios: readonly Scenario[] = [
  scenario('append-os', 'batches, os, 100-byte events', batches('os', small, 60_000)),
  scenario('append-fsync', 'batches, fsync, 100-byte events', batches('fsync', small, 40_000)),
  scenario('append-os-1k', 'batches, os, 1 KiB events', batches('os', large, 16_000)),
  scenario('append-fsync-1k', 'batches, fsync, 1 KiB events', batches('fsync', large, 8000)),
  scenario('in-flight-os', '1,000 appends in flight, os', singles('os', 1000, 20_000)),
  scenario('in-flight-fsync', '1,000 appends in flight, fsync', singles('fsync', 1000, 20_000)),
  scenario('one-at-a-time-os', 'one append at a time, os', singles('os', 1, 600)),
  scenario('one-at-a-time-fsync', 'one append at a time, fsync', singles('fsync', 1, 200)),
  scenario('commands-tag', 'repeated commands, by tag', commands('tag')),
  scenario('commands-topic', 'repeated commands, by topic', commands('topic')),
  scenario('commands-emmett', 'repeated commands, with Emmett', commands('emmett')),
  scenario('scan', 'scan of plain events', scan(small, 150_000)),
  scenario('scan-tagged', 'scan of events with a type and two tags', scan(taggedBatches, 100_000)),
  scenario(
    'scan-merged',
    'scan of such events in merged blocks',
    scan(taggedBatches, 100_000, appendAndMerge),
  ),
  scenario('scan-retention', 'scan beside a busy retention', scanBesideRetention),
  ...Object.entries(levelStores).flatMap(([name, store]) => [
    scenario(`${name}-batches`, `batches on ${name}`, batches('os', small, 40_000), store),
    scenario(`${name}-appends`, `one append at a time on ${name}`, singles('os', 1, 600), store),
    scenario(`${name}-commands`, `repeated commands on ${name}`, commands('tag'), store),
    scenario(`${name}-scan`, `scan on ${name}`, scan(small, 150_000), store),
  ]),
]

function scenario(name: string, title: string, measure: Measure, store = ownStore): Scenario {
  const ours = version('Goethe', () => ownPackages, measure, store)
  const theirs = version(
    'earlier version',
    ({ earlier }) => earlierPackages(earlier!),
    measure,
    store,
  )
  const goals = [{ ours: ours.name, theirs: theirs.name, atLeast: 0.95 }]
  return { name, title, unit: 'events/s', contestants: [ours, theirs], goals }
}

function version(
  name: string,
  packagesOf: (run: Run) => Packages,
  measure: Measure,
  store: Store,
): Contestant {
  return {
    name,
    async run(run) {
      const packages = packagesOf(run)
      return measure(await store(packages, run.directory), run, packages)
    },
  }
}

function batches(durability: Durability, create: Batches, fullEvents: number): Measure {
  return async (open, run) => {
    const log = await open(durability)
    const all = create()
    const events = run.scale.events(fullEvents)
    return measureAppends(log, run, events, () => appendBatches(log, all, events))
  }
}

function singles(durability: Durability, inFlight: number, events: number): Measure {
  return async (open, run) => {
    const log = await open(durability)
    const payloads = small().flat()
    const append = (index: number) => log.append(topic, payloads[index % payloads.length]!)
    return measureAppends(log, run, events, () => eachInFlight(events, inFlight, append))
  }
}

async function measureAppends(
  log: EventLog,
  run: Run,
  events: number,
  lap: () => Promise<void>,
): Promise<Sample[]> {
  await eachInFlight(warmUpLaps, 1, lap)
  const samples = await measureLaps(run, events, lap)
  const { count } = await log.describe(topic)
  mustEqual('Events in the log', count, (warmUpLaps + lapsInRound) * events)
  await log.close()
  return samples
}

function commands(way: 'tag' | 'topic' | 'emmett'): Measure {
  return async (open, run, packages) => {
    const log = await open('fsync')
    const command =
      way === 'emmett'
        ? withEmmett(await packages.emmett(), log)
        : withDecide(await packages.core(), log, way === 'tag')
    return repeatedCommands(log, run, command)
  }
}

function scan(create: Batches, fullEvents: number, fill = appendBatches): Measure {
  return async (open, run) => {
    const events = run.scale.events(fullEvents)
    const written = await open('os')
    await fill(written, create(), events)
    // A log that has just appended the events would find them in memory.
    await written.close()
    const log = await open('os')
    const checkers: EventChecker[] = []
    async function lap() {
      const checker = new EventChecker()
      for await (const event of log.read(topic)) checker.see(event)
      checkers.push(checker)
    }
    await eachInFlight(warmUpLaps, 1, lap)
    const samples = await measureLaps(run, events, lap)
    for (const checker of checkers) checker.mustHaveSeen(events)
    await log.close()
    return samples
  }
}

function appendBatches(log: EventLog, all: ReturnType<Batches>, events: number): Promise<void> {
  return eachInFlight(events / batchSize, 1, (index) => log.append(topic, all[index % all.length]!))
}

/** Appends a few events at a time, and waits until the log has merged their blocks. */
async function appendAndMerge(
  log: EventLog,
  all: ReturnType<Batches>,
  events: number,
): Promise<void> {
  const each = all.flat()
  const together = 10
  await eachInFlight(events / together, 1, (index) => {
    const first = (index * together) % each.length
    return log.append(topic, each.slice(first, first + together))
  })
  await backgroundWork()
}
