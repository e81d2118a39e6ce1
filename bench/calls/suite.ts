import { preparePostgreSql } from '../events/postgresql-server'
import { serve } from '../postgres/server'
import { installPeers } from '../src/install-peers'
import { mustEqual } from '../src/measure'
import { type Lap, Meter, cpuEach } from '../src/meter'
import { untilRest } from '../src/rest'
import type { Run, Sample, Scale, Scenario } from '../src/scenario'
import { median, sum } from '../src/statistics'
import type { Suite } from '../src/suite'
import { type Call, type Calls, reads, writes, writesMax } from './calls'
import { type Caller, interfaces } from './interfaces'
import { Parcels } from './parcels'
import { copyOfDirectory, dataSet } from './stocks'
import { sqliteTables } from './tables'

const readsMax = 200

/** After this time, a turn goes on to the next kind of call. */
const kindMs = 300

export const callsSuite: Suite = {
  name: 'calls',
  description: 'Measures calls by time and key through each interface, beside plain tables.',
  scenarios: [scenario('small', 5000), scenario('large', 200_000)],
  rounds: 1,
  async prepare(report) {
    return { ...(await installPeers(report)), postgresql: await preparePostgreSql(report) }
  },
  serve: (directory, { selected }) => serve(directory, selected),
  results: { json: 'calls.json', chart: 'calls.svg' },
}

function scenario(name: string, scans: number): Scenario {
  const parcelsOf = (scale: Scale): Parcels => new Parcels(scale.events(scans))
  return {
    name,
    title: `each call in a ${name} log`,
    unit: 'calls/s',
    isTable: true,
    data: dataSet(name, parcelsOf),
    contestants: Object.entries(interfaces).map(([way, open]) => ({
      name: way,
      run: async (run) => measure(await open(run), parcelsOf(run.scale), run),
    })),
    goals: [],
  }
}

/** The rate is that of one call of each kind. */
async function measure(caller: Caller, parcels: Parcels, run: Run): Promise<Sample> {
  const answers: [name: string, call: Call, answer: number | undefined][] = []
  const elapsed: Record<string, number> = {}
  const cpu: Record<string, number> = {}

  async function measureKind(name: string, calls: Calls, isWrite: boolean): Promise<void> {
    const callAt = (number: number): Call => calls(number, parcels, caller.letters)
    async function microsecondsOf(call: Call): Promise<number> {
      const start = performance.now()
      answers.push([name, call, await caller.bind(call)!()])
      return (performance.now() - start) * 1000
    }
    async function lap(): Promise<Lap> {
      const times: number[] = []
      const end = performance.now() + kindMs
      do times.push(await microsecondsOf(callAt(times.length + 1)))
      while (times.length + 1 < (isWrite ? writesMax : readsMax) && performance.now() < end)
      elapsed[`µs, ${name}`] = median(times)
      return { count: times.length, rate: 1e6 / median(times) }
    }
    if (caller.bind(callAt(0)) === undefined) return
    // The first call loads the code.
    await microsecondsOf(callAt(0))
    const meter = new Meter()
    await meter.measure(lap)
    const [sample] = isWrite ? await meter.samplesAtRest() : meter.samples()
    cpu[`CPU µs, ${name}`] = sample!.metrics![cpuEach]!
  }

  await untilRest()
  for (const [name, calls] of Object.entries(reads)) await measureKind(name, calls, false)
  for (const [name, calls] of Object.entries(writes)) await measureKind(name, calls, true)
  await caller.close()

  const reference = sqliteTables(await copyOfDirectory(run, 'tables'))
  for (const [name, call, answer] of answers)
    mustEqual(`The answer of ${name}`, answer, await call.tables(reference.query))
  await reference.close()
  const times = Object.values(elapsed)
  return { rate: (times.length * 1e6) / sum(times), metrics: { ...elapsed, ...cpu } }
}
