/** The command line of the model. It gives the seeds to processes that run this file too. */
import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import { availableParallelism } from 'node:os'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { checked } from './check.js'
import { makeFolder } from './disk/folder.js'
import { startServer } from './postgres/server.js'
import { contracts, guarantees, ofBuckets } from './promises.js'
import { type Failure, type SeedOptions, runSeed } from './seed.js'
import { Situations, situations } from './situations.js'
import { type WayName, wayNames, wayOf } from './ways/index.js'

const help = `npm run model -- [options]

  --seeds N        how many seeds to run (default: 1 with --from, otherwise 200)
  --from N         the first seed (default: a random one)
  --only A,B       runs just these seeds, in place of --from and --seeds
  --way NAME       ${wayNames.join(', ')} (default: the seed decides)
  --jobs N         processes (default: two for each core)
  --trace          prints every call and its answer
  --situations     prints how often the seeds have met each situation of situations.ts
  --without A,B    leaves out these operations of operations/index.ts, or branches, command, damage,
                   before, burst, crowds, deleteConditions, exists, expiry, idle, keepTags, keys,
                   letters, lists, neighbours, reload, replace, reports, times, waitingReaders,
                   within
  --damage-open-leveldb
                   also damages the files of LevelDB while the log is open, which the store can miss
  --checkout DIR   tests the packages of another installed clone`

interface Report {
  failure?: Failure
  checked: string[]
  counts: Situations['counts']
  cpuMs: number
}

/** Only so many failures of a run print an excerpt of their traces. */
const excerptsMax = 2

const text = { type: 'string' } as const
const flag = { type: 'boolean', default: false } as const
const { values } = parseArgs({
  options: {
    seeds: text,
    from: text,
    only: text,
    way: text,
    jobs: text,
    without: text,
    checkout: text,
    trace: flag,
    situations: flag,
    'damage-open-leveldb': flag,
    help: flag,
  },
})

if (process.send !== undefined) serve()
else if (values.help) console.log(help)
else await runSeeds()

function serve(): void {
  // `runSeed` reports the first error. What a failed seed throws after it does not matter.
  process.on('uncaughtException', () => undefined)
  process.on('disconnect', () => process.exit())
  // A background job only warns of a failed assertion.
  let broken: string | undefined
  process.on('warning', ({ message }) => {
    if (message.includes('Broken invariant')) broken ??= message
  })
  process.on('message', (options: SeedOptions) => {
    const before = process.cpuUsage()
    const met = new Situations()
    void runSeed(options, met, () => broken).then((failure) => {
      const { user, system } = process.cpuUsage(before)
      process.send!({
        failure,
        checked: [...checked],
        counts: met.counts,
        cpuMs: (user + system) / 1000,
      })
    })
  })
}

async function runSeeds(): Promise<void> {
  const from = numberOf('from', Math.ceil(Math.random() * 1e9))
  const count = numberOf('seeds', values.from === undefined ? 200 : 1)
  const seeds =
    values.only?.split(',').map(Number) ?? Array.from({ length: count }, (_, at) => from + at)
  if (!seeds.every(isCount))
    refuse('--only takes whole numbers from 1 on, with commas between them')
  const jobs = values.trace ? 1 : numberOf('jobs', 2 * availableParallelism())
  if (values.way !== undefined && !wayNames.includes(values.way))
    refuse(`There is no way '${values.way}'`)
  const folder = makeFolder()
  await using server = values.way === 'postgres' ? await startServer(jobs) : undefined
  const database = server?.address
  const reports: (Report & { way: WayName })[] = []
  let next = 0
  let failures = 0
  const job = async (): Promise<void> => {
    let child: ChildProcess | undefined
    while (next < seeds.length) {
      const seed = seeds[next++]!
      const way = (values.way as WayName | undefined) ?? wayOf(seed)
      child ??= fork(fileURLToPath(import.meta.url), [], {
        env: {
          ...process.env,
          TMPDIR: folder,
          // Random programs make these mistakes, and the log must keep its promises all the same.
          GOETHE_SILENCE_WARNINGS:
            'GOETHE_CLOCK_BEHIND,GOETHE_REVERSED_PERIOD,GOETHE_FUTURE_POSITION,GOETHE_FAILS_ON_REDACTED,GOETHE_OLD_HOLD',
        },
        // Logs warn of each replaced directory, of each bit that they correct, and of jobs on a failed disk.
        execArgv: [
          ...process.execArgv,
          '--disable-warning=GOETHE_SHARED_LOG',
          '--disable-warning=GOETHE_CORRECTED',
          '--disable-warning=GOETHE_UPKEEP_FAILED',
        ],
      })
      const without = values.without?.split(',') ?? []
      const { trace, 'damage-open-leveldb': damagesOpenLevelDb } = values
      const report = await ask(child, { seed, way, without, trace, damagesOpenLevelDb, database })
      reports.push({ ...report, way })
      if (report.failure === undefined) continue
      printFailure(seed, way, report.failure, !trace && ++failures <= excerptsMax)
      // What a failed seed leaves running would disturb the next one.
      child.kill()
      child = undefined
    }
    child?.disconnect()
  }
  await Promise.all(Array.from({ length: jobs }, job))
  summarize(reports, seeds[0]!)
}

async function ask(child: ChildProcess, options: SeedOptions): Promise<Report> {
  const answered = new AbortController()
  child.send(options)
  const ended = once(child, 'exit', answered).then((how) => {
    const failure = { message: `The process has ended with ${how.join('')}` }
    return [{ failure, checked: [], counts: {}, cpuMs: 0 }]
  })
  const [report] = await Promise.race([once(child, 'message', answered), ended])
  answered.abort()
  return report as Report
}

function printFailure(seed: number, way: WayName, failure: Failure, hasExcerpt: boolean): void {
  const { message, excerpt = [], tracePath } = failure
  console.log(`Seed ${seed} fails on ${way}: ${message}`)
  if (hasExcerpt) for (const line of excerpt) console.log(`    ${line}`)
  if (tracePath !== undefined) console.log(`  The whole trace is in ${tracePath}`)
  console.log(`  ${commandFor(seed, way)}`)
}

function summarize(reports: readonly (Report & { way: WayName })[], from: number): void {
  for (const name of wayNames) {
    const own = reports.filter(({ way }) => way === name)
    const cpuMs = Math.round(own.reduce((sum, report) => sum + report.cpuMs, 0) / own.length)
    if (own.length > 0) console.log(`${name}: ${own.length} seeds, ${cpuMs} ms of CPU each`)
  }
  for (const promise of values.way === 'bucket' ? ofBuckets : [...guarantees, ...contracts]) {
    if (!reports.some((report) => report.checked.includes(promise)))
      console.log(`Not checked: ${promise}`)
  }
  for (const situation of values.way === 'bucket' ? [] : situations) {
    const counts = reports.flatMap((report) => report.counts[situation] ?? [])
    const times = counts.reduce((sum, count) => sum + count, 0)
    if (times === 0) console.log(`Not met: ${situation}`)
    else if (values.situations)
      console.log(`${situation}: ${times} times in ${counts.length} seeds`)
  }
  const passed = reports.filter(({ failure }) => failure === undefined).length
  console.log(`${passed} of ${reports.length} seeds from ${from} pass`)
  process.exitCode = passed === reports.length ? 0 : 1
}

function commandFor(seed: number, way: WayName): string {
  const kept = (['without', 'checkout'] as const).filter((name) => values[name] !== undefined)
  const rest = kept.map((name) => ` --${name} ${values[name]}`).join('')
  const damage = values['damage-open-leveldb'] ? ' --damage-open-leveldb' : ''
  return `npm run model -- --from ${seed} --way ${way}${rest}${damage} --trace`
}

function isCount(value: number): boolean {
  return Number.isSafeInteger(value) && value >= 1
}

function numberOf(name: 'from' | 'seeds' | 'jobs', otherwise: number): number {
  const value = Number(values[name] ?? otherwise)
  if (!isCount(value)) refuse(`--${name} is a whole number from 1 on`)
  return value
}

function refuse(reason: string): never {
  console.error(`${reason}\n\n${help}`)
  process.exit(2)
}
