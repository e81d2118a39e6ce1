import { createHash } from 'node:crypto'
import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import { numbers } from '../postgres/laps'
import { installPeers } from '../src/install-peers'
import { lapsInRound, measureLaps } from '../src/laps'
import { mustEqual, withMetrics } from '../src/measure'
import { backgroundWork } from '../src/rest'
import { batchSize } from '../src/payloads'
import type { DataSet, Run, Sample, Scale, Scenario } from '../src/scenario'
import { copyStore, diskBytes } from '../src/store-files'
import type { Suite } from '../src/suite'
import { dayMs, devices, historyChunk, historyEndMs, lookups, report } from './readings'
import { type ReadingStore, type StoreKind, goethe, groupingTable, table } from './stores'

/** All contestants must put the same values into `answers`. */
type Measure = (store: ReadingStore, run: Run, answers: unknown[]) => Promise<Sample[]>

const reportsTogether = 50
const reportsOf = (scale: Scale): number => (scale.isQuick ? 2000 : 10_000)
const historyOf = (scale: Scale): number => (scale.isQuick ? 50_000 : 300_000)

const reported = dataSet('reported', false)
const imported = dataSet('imported', true)

/** Measures a service that receives the readings of devices, and imports their history afterwards. */
export const devicesSuite: Suite = {
  name: 'devices',
  description: 'Measures late readings with their own times and keys against a table in SQLite.',
  scenarios: [
    scenario('intake', 'overlapping reports, 50 at a time', 'reports/s', undefined, intake, [
      goethe,
      table,
      groupingTable,
    ]),
    scenario('import', 'import a year of readings', 'readings/s', reported, importHistory),
    scenario('reimport', 'import a tenth of them again', 'readings/s', imported, reimport),
    scenario('first-lookups', 'the first values at a time', 'lookups/s', imported, lookUp(0)),
    scenario('lookups', 'values at a time, after a warm-up', 'lookups/s', imported, lookUp(14_000)),
    scenario('states', 'the latest value of each device', 'devices/s', imported, states),
    scenario('period', 'all readings of 120 days', 'readings/s', imported, period),
  ],
  prepare: installPeers,
  results: { json: 'devices.json', chart: 'devices.svg' },
}

function scenario(
  name: string,
  title: string,
  unit: string,
  data: DataSet | undefined,
  measure: Measure,
  kinds: readonly StoreKind[] = [goethe, table],
): Scenario {
  async function turn(kind: StoreKind, run: Run): Promise<Sample[]> {
    if (data !== undefined) await copyStore(join(run.data, kind.name), run.directory)
    const store = await kind.open(run.directory)
    const answers: unknown[] = []
    const samples = await measure(store, run, answers)
    answers.push(await latestValues(store), await store.sumOf(0, historyEndMs + dayMs))
    await store.close()
    const agreement = createHash('sha256').update(JSON.stringify(answers)).digest('hex')
    const size = { 'MB on disk': (await diskBytes(run.directory)) / 1e6 }
    return samples.map((sample) => ({ ...withMetrics(sample, size), agreement }))
  }
  return {
    name,
    title,
    unit,
    ...(data && { data }),
    contestants: kinds.map((kind) => ({ name: kind.name, run: (run) => turn(kind, run) })),
    goals: [{ ours: goethe.name, theirs: kinds.slice(1).map((kind) => kind.name), atLeast: 1 }],
  }
}

function intake(store: ReadingStore, run: Run): Promise<Sample[]> {
  const inLap = reportsOf(run.scale) / lapsInRound
  return measureLaps(run, inLap, (lap) => addReports(store, lap * inLap, inLap))
}

function importHistory(store: ReadingStore, run: Run): Promise<Sample[]> {
  const inLap = historyOf(run.scale) / lapsInRound
  return measureLaps(run, inLap, async (lap) =>
    mustEqual('New readings', await addHistory(store, run.scale, lap * inLap, inLap), inLap),
  )
}

/** The chunks begin at other readings than those of the first import. */
function reimport(store: ReadingStore, run: Run): Promise<Sample[]> {
  const [laps, offset] = [5, batchSize / 2]
  const inLap = historyOf(run.scale) / 10 / laps
  const lap = async (number: number): Promise<void> =>
    mustEqual('New readings', await addHistory(store, run.scale, offset + number * inLap, inLap), 0)
  return measureLaps(run, inLap, lap, laps)
}

function lookUp(warmUpCalls: number): Measure {
  return async (store, run, answers) => {
    const next = lookups()
    async function repeat(count: number): Promise<void> {
      for (let left = count; left > 0; left--) answers.push(await store.valueAt(...next()))
    }
    await repeat(warmUpCalls)
    return measureLaps(run, 200, () => repeat(200))
  }
}

function states(store: ReadingStore, run: Run, answers: unknown[]): Promise<Sample[]> {
  return measureLaps(run, devices.length, async () => void answers.push(await latestValues(store)))
}

function period(store: ReadingStore, run: Run, answers: unknown[]): Promise<Sample[]> {
  const days = 120
  async function lap(number: number): Promise<void> {
    const untilMs = historyEndMs - number * days * dayMs
    answers.push(await store.sumOf(untilMs - days * dayMs, untilMs))
  }
  return measureLaps(run, (historyOf(run.scale) * days) / 365, lap, 3)
}

function latestValues(store: ReadingStore): Promise<unknown[]> {
  return Promise.all(devices.map(async (device) => store.latestValue(device)))
}

async function addReports(store: ReadingStore, first: number, count: number): Promise<void> {
  for (let at = first; at < first + count; at += reportsTogether) {
    const added = await store.add(numbers(reportsTogether, at).map(report))
    mustEqual('New readings', added, 2 * reportsTogether)
  }
}

/** Resolves with the number of new readings. */
async function addHistory(
  store: ReadingStore,
  scale: Scale,
  first: number,
  count: number,
): Promise<number> {
  let added = 0
  for (let at = first; at < first + count; at += batchSize)
    added += await store.add([historyChunk(at, historyOf(scale))])
  return added
}

function dataSet(name: string, hasHistory: boolean): DataSet {
  return {
    name,
    async build(data, scale) {
      for (const kind of [goethe, table]) {
        const directory = join(data, kind.name)
        await mkdir(directory)
        const store = await kind.open(directory)
        await addReports(store, 0, reportsOf(scale))
        if (hasHistory) await addHistory(store, scale, 0, historyOf(scale))
        await backgroundWork()
        await store.close()
      }
    },
  }
}
