import { createHash } from 'node:crypto'
import { cp, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Run, Sample, Scale, Scenario } from '../src/scenario'
import type { Suite } from '../src/suite'
import { largeEvents, orderTable } from './input-files'
import { goethe } from './measured-command'
import type { Usage } from './usage-probe'

const rows = 200_000
const cpu = 'CPU s'
const unit = 'events/CPU s'

const backupScenario: Scenario = {
  name: 'backup',
  title: 'back up imported events; both versions must write the same bytes',
  unit,
  data: {
    name: 'imported',
    async build(directory, scale) {
      const count = scale.events(rows)
      await goethe([...(await orderTable(directory, count)), ...logIn(directory)], count)
    },
  },
  contestants: [
    { name: 'this version', run: (run) => backUp(run, undefined) },
    { name: 'earlier version', isEarlier: true, run: (run) => backUp(run, run.earlier) },
  ],
  goals: [{ ours: 'this version', theirs: 'earlier version', metric: cpu, atMost: 1.2 }],
}

const datesScenario: Scenario = {
  name: 'dates',
  title: 'import a table with --time-format and --time-zone, or with ISO dates',
  unit,
  contestants: [
    { name: 'local dates', run: (run) => importTable(run, 'local') },
    { name: 'ISO dates', run: (run) => importTable(run, 'iso') },
  ],
  goals: [{ ours: 'local dates', theirs: 'ISO dates', metric: cpu, atMost: 1.5 }],
}

export const filesSuite: Suite = {
  name: 'files',
  description: 'Measures the CPU time and the memory of the commands import, backup and export.',
  scenarios: [
    backupScenario,
    datesScenario,
    memoryScenario('memory-rows', 'rows of a table', orderTable, (scale) => scale.events(100_000)),
    memoryScenario('memory-large', 'events of 16 MiB', largeEvents, ({ isQuick }) =>
      isQuick ? 2 : 10,
    ),
  ],
  prepare: () => Promise.resolve({}),
  results: { json: 'files.json', chart: 'files.svg' },
}

async function backUp(
  { data, directory, scale }: Run,
  checkout: string | undefined,
): Promise<Sample> {
  const count = scale.events(rows)
  // An open log may merge its blocks, so each turn gets a copy.
  await cp(join(data, 'log'), join(directory, 'log'), { recursive: true })
  const file = join(directory, 'backup')
  const usage = await goethe(['backup', file, ...logIn(directory)], count, checkout)
  const agreement = createHash('sha256')
    .update(await readFile(file))
    .digest('hex')
  return { agreement, ...cpuSample(count, usage) }
}

async function importTable({ directory, scale }: Run, dates: 'iso' | 'local'): Promise<Sample> {
  const count = scale.events(rows)
  const args = await orderTable(directory, count, dates)
  return cpuSample(count, await goethe([...args, ...logIn(directory)], count))
}

function memoryScenario(
  name: string,
  subject: string,
  writeInput: (directory: string, count: number) => Promise<string[]>,
  countOf: (scale: Scale) => number,
): Scenario {
  const measure = async (directory: string, count: number): Promise<Sample> => {
    const metrics: Record<string, number> = {}
    let cpuSeconds = 0
    for (const args of [
      await writeInput(directory, count),
      ['backup', join(directory, 'out')],
      ['export', '--format', 'csv', '--output', join(directory, 'out.csv')],
    ]) {
      const usage = await goethe([...args, ...logIn(directory)], count)
      metrics[`${args[0]} MB`] = usage.ownBytes / 1e6
      metrics[`${args[0]} resident MB`] = usage.residentBytes / 1e6
      cpuSeconds += usage.cpuSeconds
    }
    return { rate: (60 * count) / cpuSeconds, metrics }
  }
  return {
    name,
    title: `peak memory of import, backup and CSV export: ${subject}`,
    unit: 'events/CPU min',
    extra: true,
    contestants: Object.entries({ base: 1, tenfold: 10 }).map(([size, factor]) => ({
      name: size,
      once: true,
      run: ({ directory, scale }) => measure(directory, factor * countOf(scale)),
    })),
    // Caches and write buffers are not full at the base size.
    goals: ['import MB', 'backup MB', 'export MB'].map((metric) => ({
      ours: 'tenfold',
      theirs: 'base',
      metric,
      atMost: 2,
    })),
  }
}

function logIn(directory: string): string[] {
  return ['--data', join(directory, 'log')]
}

function cpuSample(count: number, { cpuSeconds }: Usage): Sample {
  return { rate: count / cpuSeconds, metrics: { [cpu]: cpuSeconds } }
}
