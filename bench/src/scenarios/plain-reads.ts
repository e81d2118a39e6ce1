/** Seeks and short reads from random times, one call at a time. */
import { existsSync } from 'node:fs'
import { mkdtemp, rename } from 'node:fs/promises'
import { join } from 'node:path'
import { monitorEventLoopDelay } from 'node:perf_hooks'
import { setTimeout } from 'node:timers/promises'
import { lapsInRound, measureLaps } from '../laps'
import { mustEqual, rateOf } from '../measure'
import { backgroundWork } from '../rest'
import { cpuEach } from '../meter'
import { batchSize, payloadBatches, pseudoRandom } from '../payloads'
import type { DataSet, Goal, Run, Sample, Scenario } from '../scenario'
import { copyStore, dropFromPageCache, loadIntoPageCache } from '../store-files'
import type { PlainStore, PlainStoreName } from '../stores/plain-stores'
import { inMemory, onDisk, openPlain, plainContestants, timeOf } from './plain-calls'

interface Stock {
  events: number
  /** The events of one append. */
  each: number
}

interface Call {
  name: string
  title: string
  /** The goals over the bare store: in a directory, on classic-level and on memory-level. */
  atLeast: number[]
  /** Makes the call a little after the time of an append, and checks its result. */
  make(store: PlainStore, appendMs: number): Promise<void>
}

const closest: Call = {
  name: 'closest',
  title: 'seek the event closest to a time',
  atLeast: [1.5, 0.5, 0.35],
  make: async (store, appendMs) => mustEqual('Time', await store.closest(appendMs + 400), appendMs),
}

const calls = [closest, read(10, false, [0.6, 0.3]), read(10, true, [0.6]), read(100, false, [0.6])]

const pairs = [
  { ours: 'Goethe', theirs: 'classic-level' },
  { ours: 'Goethe on classic-level', theirs: 'classic-level' },
  { ours: 'Goethe on memory-level', theirs: 'memory-level' },
]

/** Each contestant fills its store at its first use, so a missing peer does not stop the others. */
const data: DataSet = { name: 'plain-reads', build: () => Promise.resolve() }

export const plainReadScenarios: Scenario[] = calls.map((call) => ({
  name: call.name,
  title: `${call.title}, among 3,000 events that were appended one by one`,
  unit: 'calls/s',
  extra: call !== closest,
  data,
  contestants: plainContestants([...onDisk, ...inMemory], (name, run) =>
    measureWarm(name, run, { events: 3000, each: 1 }, call),
  ),
  goals: goalsOf(call),
}))

export const largeReadScenarios: Scenario[] = [
  atSize('batches', 'in batches', batchSize),
  atSize('lone', 'one by one', 1),
  calls.slice(0, 2).map(warmingUp),
].flat()

function atSize(suffix: string, how: string, each: number): Scenario[] {
  const names = onDisk.filter((name) => name !== 'Goethe on classic-level')
  const stockOf = ({ scale }: Run, events = 10_000_000): Stock => ({
    events: scale.events(events),
    each,
  })
  const among = `among ten million events that were appended ${how}`
  const small = 'Goethe, a hundredth of the events'
  const warm = calls.map((call): Scenario => ({
    name: `${call.name}-${suffix}`,
    title: `${call.title}, ${among}`,
    unit: 'calls/s',
    data,
    contestants: [
      ...plainContestants(names, (name, run) => measureWarm(name, run, stockOf(run), call)),
      { name: small, run: (run) => measureWarm('Goethe', run, stockOf(run, 100_000), call) },
    ],
    goals: [goalsOf(call)[0]!, { ours: 'Goethe', theirs: small, atLeast: 0.5 }],
  }))
  const cold: Scenario = {
    name: `cold-closest-${suffix}`,
    title: `${closest.title} with an empty page cache, ${among}`,
    unit: 'calls/s',
    data,
    contestants: plainContestants(names, (name, run) => measureCold(name, run, stockOf(run))),
    goals: [],
  }
  return [...warm, cold]
}

function warmingUp(call: Call): Scenario {
  const names = onDisk.filter((name) => name !== 'Goethe on classic-level')
  return {
    name: `warm-up-${call.name}`,
    title: `${call.title}, from the first call on, among four million events that were appended in batches`,
    unit: 'calls/s',
    data,
    contestants: plainContestants(names, (name, run) => measureWarmUp(name, run, call)),
    goals: [],
  }
}

function read(limit: number, reverse: boolean, atLeast: number[]): Call {
  return {
    name: `read-${limit}${reverse ? '-back' : ''}`,
    title: `read ${limit} events ${reverse ? 'back ' : ''}from a time`,
    atLeast,
    make: async (store, appendMs) =>
      mustEqual('Events', (await store.read(appendMs + 400, limit, reverse)).length, limit),
  }
}

function goalsOf(call: Call): Goal[] {
  return call.atLeast.map((atLeast, at) => ({ atLeast, ...pairs[at]! }))
}

async function measureWarm(
  name: PlainStoreName,
  run: Run,
  stock: Stock,
  call: Call,
): Promise<Sample[]> {
  const store = await openStocked(name, run, stock, loadIntoPageCache)
  const repeat = repeater(store, stock, call)
  await repeat(run.scale.events(4000))
  const samples = await measureLaps(run, 300, () => repeat(300))
  await store.close()
  return samples
}

/** The files are in the system's cache, but the process is new. The rate is that of all its calls. */
async function measureWarmUp(name: PlainStoreName, run: Run, call: Call): Promise<Sample> {
  const stock = { events: run.scale.events(4_000_000), each: batchSize }
  const store = await openStocked(name, run, stock, loadIntoPageCache)
  const repeat = repeater(store, stock, call)
  const metrics: Record<string, number> = {}
  let [done, seconds] = [0, 0]
  for (const last of [2000, 10_000, 20_000]) {
    const count = (last - done) / lapsInRound
    const laps = await measureLaps(run, count, () => repeat(count))
    metrics[`CPU µs, calls ${done + 1} to ${last}`] = laps[0]!.metrics![cpuEach]!
    for (const { rate } of laps) seconds += count / rate
    done = last
  }
  await store.close()
  return { rate: done / seconds, metrics }
}

async function measureCold(name: PlainStoreName, run: Run, stock: Stock): Promise<Sample> {
  const store = await openStocked(name, run, stock, dropFromPageCache)
  const stalls = monitorEventLoopDelay({ resolution: 1 })
  // The monitor notices a stall only between two of its timers.
  const rate = await rateOf(2000, async () => {
    stalls.enable()
    await setTimeout(2)
    await repeater(store, stock, closest)(2000)
  })
  await setTimeout(2)
  stalls.disable()
  await store.close()
  return { rate, metrics: { 'longest stall ms': stalls.max / 1e6 } }
}

/** Returns a function that makes so many calls. It leaves out the ends of the topic, where a page would not be full. */
function repeater(
  store: PlainStore,
  { events, each }: Stock,
  call: Call,
): (count: number) => Promise<void> {
  const random = pseudoRandom()
  const margin = Math.ceil(100 / each)
  return async (count) => {
    for (let left = count; left > 0; left--) {
      const append = margin + Math.floor(random() * (events / each - 2 * margin))
      await call.make(store, timeOf(append * each))
    }
  }
}

async function openStocked(
  name: PlainStoreName,
  run: Run,
  stock: Stock,
  prepare: (directory: string) => Promise<void>,
): Promise<PlainStore> {
  if (inMemory.includes(name)) return fill(name, run.directory, stock)
  const isEarlier = name === 'Goethe, earlier'
  const filled = await filledDirectory(isEarlier ? 'Goethe' : name, run, stock)
  // Both versions read the same bytes, but each needs its own lock.
  if (isEarlier) await copyStore(filled, run.directory)
  const directory = isEarlier ? run.directory : filled
  await prepare(directory)
  return openPlain(name, directory, 'os', run.earlier)
}

async function filledDirectory(name: PlainStoreName, run: Run, stock: Stock): Promise<string> {
  const directory = join(run.data, `${name} ${stock.events} ${stock.each}`)
  if (existsSync(directory)) return directory
  const unfinished = await mkdtemp(directory)
  await (await fill(name, unfinished, stock)).close()
  await rename(unfinished, directory)
  return directory
}

async function fill(
  name: PlainStoreName,
  directory: string,
  { events, each }: Stock,
): Promise<PlainStore> {
  const store = await openPlain(name, directory, 'os', undefined)
  const payloads = payloadBatches(100).flat()
  for (let count = 0; count < events; count += each) {
    const at = count % payloads.length
    await store.append(timeOf(count), payloads.slice(at, at + each))
  }
  await backgroundWork()
  return store
}
