import { preparePostgreSql } from '../events/postgresql-server'
import { type Packages, earlierPackages, ownPackages } from '../src/earlier-version'
import { installPeers } from '../src/install-peers'
import type { Contestant, Goal, Run, Sample, Scenario } from '../src/scenario'
import type { Suite } from '../src/suite'
import { cpu, cpuEach, onDisk, page, scan, unit } from './figures'
import {
  type Setting,
  appendBeside,
  longestWait,
  removeFromLog,
  removeFromSqlite,
} from './in-directory'
import { logOf, removeFromDatabase, servePostgres } from './in-postgres'
import { type Row, concurrentRows, rows } from './rows'
import { dataSet, imported, plain, random, tenfold } from './stocks'
import { inTable } from './table'

const ours = 'Goethe'
const earlier = 'earlier version'
const sqlite = 'SQLite'
const plainSql = 'plain SQL'

interface Variant extends Setting {
  name: string
  title: string
}

const variants: readonly Variant[] = [
  { name: 'imported', title: 'right after an import', stock: imported },
  { name: 'random', title: 'with topics in a random order', stock: random },
  { name: 'cursors', title: 'with a hold on each topic', stock: plain, hasCursors: true },
  // After a minute, the log makes the packs again that the removal has deleted.
  { name: 'minute', title: 'with the work of the next minute', stock: plain, lingerMs: 65_000 },
]

const allRows = [...rows, ...concurrentRows]

export const removalSuite: Suite = {
  name: 'removal',
  description:
    'Measures erasure, retention, trims and deleted topics against SQLite and plain SQL.',
  scenarios: [
    ...allRows.map((row) => besideSqlite(row)),
    ...variants.flatMap((variant) => allRows.map((row) => besideSqlite(row, variant))),
    ...allRows.map(besideAppends),
    ...allRows.map(atTwoSizes),
    ...allRows.map(inPostgres),
  ],
  rounds: 1,
  async prepare(report, selected) {
    if (!has(selected, sqlite) && !has(selected, plainSql)) return {}
    const versions = await installPeers(report)
    if (!has(selected, plainSql)) return versions
    return { ...versions, postgresql: await preparePostgreSql(report) }
  },
  serve: async (directory, { selected }) =>
    has(selected, plainSql) ? servePostgres(directory) : () => Promise.resolve(),
  results: { json: 'removal.json', chart: 'removal.svg' },
}

function besideSqlite(row: Row, variant?: Variant): Scenario {
  const setting = variant ?? { stock: plain }
  return {
    name: variant ? `${row.name}-${variant.name}` : row.name,
    title: variant ? `${row.title}; ${variant.title}` : row.title,
    unit,
    extra: variant !== undefined,
    data: dataSet([setting.stock], setting.stock),
    contestants: [
      ...bothVersions((run, packages) => removeFromLog(run, packages, row, setting)),
      { name: sqlite, run: (run) => removeFromSqlite(run, row, setting) },
    ],
    goals: [
      { ours, theirs: sqlite, metric: cpu, atMost: 10 },
      ...[cpu, onDisk, page, scan].map(asBefore),
    ],
    charted: [cpu],
  }
}

function besideAppends(row: Row): Scenario {
  return {
    name: `${row.name}-appends`,
    title: `${row.title}; beside a writer`,
    unit: 'appends/s',
    extra: true,
    data: dataSet([plain]),
    contestants: bothVersions((run, packages) => appendBeside(run, packages, row, plain)),
    goals: [{ ours, theirs: earlier, atLeast: 0.8 }, asBefore(longestWait)],
  }
}

function atTwoSizes(row: Row): Scenario {
  const large = `${ours}, tenfold`
  return {
    name: `${row.name}-tenfold`,
    title: `${row.title}; with ten times the topics and events`,
    unit,
    extra: true,
    data: dataSet([plain, tenfold]),
    contestants: Object.entries({ [ours]: plain, [large]: tenfold }).map(([name, stock]) => ({
      name,
      run: (run) => removeFromLog(run, ownPackages, row, { stock }),
    })),
    goals: [{ ours: large, theirs: ours, metric: cpuEach, atMost: 2 }],
  }
}

function inPostgres(row: Row): Scenario {
  return {
    name: `${row.name}-postgres`,
    title: `${row.title}; in PostgreSQL`,
    unit,
    extra: true,
    contestants: [
      ...bothVersions((run, packages) =>
        removeFromDatabase(run, packages === ownPackages ? 'own' : 'earlier', logOf(packages), row),
      ),
      { name: plainSql, run: (run) => removeFromDatabase(run, 'plain', inTable, row) },
    ],
    goals: [{ ours, theirs: plainSql, metric: cpu, atMost: 10 }, asBefore(cpu)],
    charted: [cpu],
  }
}

function bothVersions(turn: (run: Run, packages: Packages) => Promise<Sample>): Contestant[] {
  return [
    { name: ours, run: (run) => turn(run, ownPackages) },
    { name: earlier, isEarlier: true, run: (run) => turn(run, earlierPackages(run.earlier!)) },
  ]
}

/** Single runs differ by about a fifth. */
function asBefore(metric: string): Goal {
  return { ours, theirs: earlier, metric, atMost: 1.2 }
}

function has(selected: readonly Scenario[], contestant: string): boolean {
  return selected.some(({ contestants }) => contestants.some(({ name }) => name === contestant))
}
