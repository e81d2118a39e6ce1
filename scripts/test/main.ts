// `npm test`: runs the checks that must pass before a change is merged. `usage` below lists its arguments.
import { dirname } from 'node:path'
import { checkGitInstall } from '../checks/check-git-install.ts'
import { checkTypes } from '../checks/check-types.ts'
import { installCondaProgram } from '../programs/conda-programs.ts'
import { installDebian, nemesisPackages } from '../programs/install-debian.ts'
import { inParallel } from '../support/in-parallel.ts'
import { fetchKubernetesTools } from '../programs/kubernetes-tools.ts'
import { checkApiPage } from '../build/api-page/page.ts'
import { checkGenerated } from '../build/proto.ts'
import { buildSite } from '../build/site.ts'
import { runTool } from '../support/run.ts'
import { chosenFolder } from './chosen-folder.ts'
import { printTimes } from './print-times.ts'
import { ciNeeds, quickly } from './selection.ts'
import { type FileTime, type TestCounts, describeCounts, runTests } from './run-tests.ts'
import { setUpTools } from '../build/set-up.ts'
import { setUpForTests } from './set-up-for-tests.ts'
import { seconds, step } from '../support/step.ts'
import { partOf, parts } from './test-parts.ts'
import { startThriftyProcesses } from '../support/thrifty-processes.ts'

const usage = `npm test                              the quick checks, in a few minutes
CI=true npm test                      all unit and .int tests, and a short list of .e2e tests
npm test -- --all                     also the other .e2e tests, variants and seeds; a release needs this
npm test -- --all tests/cluster       all variants and seeds of some files, or with --only of some parts
npm test -- --only types,lint         only these steps
npm test -- --only postgres           all files of one part; tests/README.md describes the parts
npm test -- retention.test.ts -t age  only the tests that vitest selects with these arguments
npm test -- FILE --reporter=verbose   each test, and what it prints

In the folder of a package, it runs all tests of that package, or those that the arguments select.
For the options of vitest, run: npx vitest --help`

// pnpm passes the separator on, and vitest would ignore what follows it.
const given = process.argv.slice(2).filter((word) => word !== '--' && word !== '--all')
const isPlainRun = given.length === 0 && chosenFolder() === ''
const runsAll = process.argv.includes('--all')
if (runsAll) Object.assign(process.env, { GOETHE_TEST_ALL: 'true', CI: 'true' })
const isCi = process.env.CI === 'true'
const isQuickRun = isPlainRun && !isCi

/** The rules that need types take most of the linter's time, so the quick run leaves them out. */
const lintOptions = isQuickRun
  ? []
  : ['--type-aware', '--report-unused-disable-directives-severity=error']

/** The conformance suites in Chromium take minutes, so they have a job of their own. */
const usualParts = Object.keys(parts).filter((name) => name !== 'browser-suites')

/**
 * Filters for macOS and Windows. They leave out the tests that start processes or an etcd, and most
 * repeats of the conformance suite.
 */
const onAnySystem = [
  'tests/{browser,cluster,nemesis,server}/**',
  '*.e2e.test.ts',
  'client/src/web/conformance.int.test.ts',
  'client/src/postgres-conformance.int.test.ts',
  'client/src/deadlines.int.test.ts',
  'cluster-member.int.test.ts',
  'conformance/*-level.int.test.ts',
  'damage.int.test.ts',
  'etcd-coordinator.int.test.ts',
  'forwarding-conformance.int.test.ts',
  'postgres/src/{,pooled-}conformance.int.test.ts',
  'postgres/src/standbys.int.test.ts',
  'replicated-level-conformance.int.test.ts',
].map(without)

interface Check {
  title: string
  work: () => Promise<string>
  needs?: string[]
  beside?: boolean
  loud?: boolean
  leftToCi?: string
  installs?: boolean
  ownJob?: boolean
  partOfTests?: boolean
  onSources?: boolean
}

/**
 * The steps. A step with `leftToCi`, which describes it, runs only in CI or if `--only` names it. A
 * step that `installs` a program runs there only if the chosen files need it. A
 * step with `ownJob` runs only if `--only` names it, as its job in .github/workflows/test.yml does. So
 * does one with `partOfTests`: in CI the step `tests` has its files, so that no core waits for them. A
 * step with `onSources` needs no built packages. A step brings along the steps that it `needs`.
 *
 * Steps with `beside` are the part `static`. They start first, at the same time: each mostly uses one core, and needs nothing but
 * the built packages. The other steps wait for them, so that no test meets an overloaded machine, and run in this order.
 * Only the quick tests begin at once, because the compiler would leave a core idle.
 */
const checks: Record<string, Check> = {
  'git-install': {
    title: 'Installing the repository from its git URL',
    work: checkGitInstall,
    beside: true,
    onSources: true,
    leftToCi: 'the install from git',
  },
  site: {
    title: 'Building the site of the manual',
    work: buildSite,
    beside: true,
    leftToCi: 'the site of the manual',
    onSources: true,
  },
  format: {
    title: 'Checking the format (npm run format corrects it)',
    work: () => tool('oxfmt/bin/oxfmt', '--check'),
    beside: true,
    onSources: true,
  },
  types: {
    title: 'Checking types',
    work: () => checkTypes({ onlyRoot: isQuickRun }),
    beside: true,
    onSources: true,
  },
  lint: {
    title: 'Linting',
    work: () => tool('oxlint/bin/oxlint', ...lintOptions),
    beside: true,
    onSources: true,
  },
  generated: {
    title: 'Comparing generated files with their sources',
    work: () => checkApiPage().then(checkGenerated),
    beside: true,
    leftToCi: 'the comparison of generated code',
    onSources: true,
  },
  etcd: {
    title: 'Looking for etcd, for the cluster tests',
    work: () => findDebian('etcd-server'),
    installs: true,
  },
  postgresql: {
    title: 'Looking for PostgreSQL and pgbouncer, for the tests with a real database',
    work: () => findDebian('postgresql', 'pgbouncer'),
    installs: true,
  },
  minio: {
    title: 'Looking for MinIO, for the tests of buckets',
    work: async () => {
      await installCondaProgram('minio')
      return ''
    },
    installs: true,
  },
  python: {
    title: 'Looking for Python with grpcio-tools, for its examples',
    work: async () => {
      await installCondaProgram('python')
      return ''
    },
    installs: true,
  },
  go: {
    title: 'Looking for Go, for its example',
    work: () => findDebian('golang-go'),
    installs: true,
  },
  nginx: {
    title: 'Looking for nginx, for the tests behind a proxy',
    work: () => findDebian('nginx', 'openssl'),
    installs: true,
  },
  nats: {
    title: 'Looking for NATS, for the example of a relay',
    work: () => findDebian('nats-server'),
    installs: true,
  },
  nemesis: {
    title: 'Checking the tools that simulate several machines, for the nemesis',
    work: () => findDebian(...nemesisPackages),
    installs: true,
  },
  kubernetes: {
    title: 'Looking for kubectl and helm, for the tests of deploy',
    work: async () => {
      await fetchKubernetesTools()
      return ''
    },
    installs: true,
  },
  chromium: {
    title: 'Looking for Chromium, for the tests in a browser',
    work: () => findDebian('chromium'),
    installs: true,
  },
  tests: {
    title: `Testing on Node ${process.versions.node}`,
    work: async () => {
      if (filters.length > 0) return test([], {})
      if (runsAll) return testParts(usualParts)
      return test([], isCi ? { GOETHE_TEST_CI: 'true' } : quickly)
    },
    loud: true,
  },
  ...Object.fromEntries(
    Object.entries(parts).map(([name, { title, needs }]) => {
      const partOfTests = usualParts.includes(name)
      const work = () => testParts([name])
      return [name, { title, work, needs, loud: true, partOfTests, ownJob: !partOfTests }]
    }),
  ),
  'postgres-14': onPostgres('postgres-14'),
  'postgres-18': onPostgres('postgres-18'),
  'any-system': {
    title: 'Running the tests that work on any system',
    work: async () => test(onAnySystem, {}),
    loud: true,
    ownJob: true,
  },
}

const { chosen, filters } = readArguments(given.length > 0 || isPlainRun ? given : [chosenFolder()])
const total: TestCounts = { passed: 0, failed: 0, skipped: 0 }
// Printed again at the end, because the output of a failed test may be far above.
const failures: string[] = []
const times: FileTime[] = []
// A developer's machine may lack something that a test needs. In CI, every test must run.
const skipsFail = isCi

startThriftyProcesses()
const reports =
  isQuickRun || chosen.every((name) => checks[name]?.onSources)
    ? [await setUpTools()]
    : await setUpForTests(filters)
if (reports.every(({ result }) => result === 'ok')) {
  const works = Object.entries(checks).filter(([name]) => chosen.includes(name))
  const beside = works.filter(([, check]) => check.beside)
  const besideReports = inParallel(beside, ([name, { title, work }]) =>
    step(name, title, work, { loud: true }),
  )
  if (!isQuickRun) await besideReports
  const others = []
  for (const [name, { title, work, loud = isCi }] of works.filter(([, { beside }]) => !beside)) {
    others.push(await step(name, title, work, { loud }))
  }
  reports.push(...(await besideReports), ...others)
}
summarize()

function readArguments(args: string[]) {
  const names = Object.keys(checks)
  if (args.includes('--help') || args.includes('-h')) {
    console.log(`${usage}\n\nThe steps and parts are: static, ${names.join(', ')}`)
    process.exit(0)
  }
  const at = args.indexOf('--only')
  if (at === -1 && args.length > 0) return { chosen: ['tests'], filters: args }
  if (at === -1) {
    const usual = names.filter((name) => !checks[name]?.ownJob && !checks[name]?.partOfTests)
    return { chosen: usual.filter(isWanted), filters: args }
  }
  const chosen = (args[at + 1] ?? '')
    .split(',')
    .flatMap((name) =>
      name === 'static'
        ? names.filter((other) => checks[other]?.beside)
        : [...(checks[name]?.needs ?? []), name],
    )
  const unknown = chosen.filter((name) => !names.includes(name))
  if (unknown.length > 0) {
    console.error(`--only takes some of static,${names.join(',')} and not "${unknown.join(',')}".`)
    process.exit(1)
  }
  return { chosen, filters: [...args.slice(0, at), ...args.slice(at + 2)] }
}

/** Whether a run without `--only` has one of the usual steps. Only `--all` needs the programs of all tests. */
function isWanted(name: string) {
  const { leftToCi, installs } = checks[name] ?? {}
  if (installs) return runsAll || (isCi && ciNeeds.includes(name))
  return isCi || leftToCi === undefined
}

async function tool(file: string, ...args: string[]) {
  await runTool(file, args)
  return ''
}

function without(files: string) {
  return `--exclude=**/${files}`
}

async function findDebian(...names: string[]) {
  const installed = await installDebian(names)
  return installed.length === 0 ? '' : 'installed now'
}

/** Returns the step that runs the part `postgres` on another version than the system's. */
function onPostgres(program: 'postgres-14' | 'postgres-18') {
  const work = async () => {
    const folder = dirname(await installCondaProgram(program))
    return testParts(['postgres'], { GOETHE_TEST_POSTGRES_BIN: folder })
  }
  return {
    title: `Testing with ${program}`,
    work,
    needs: parts.postgres?.needs ?? [],
    loud: true,
    ownJob: true,
  }
}

function testParts(names: string[], settings?: Record<string, string>) {
  return test([], { GOETHE_TEST_PARTS: names.join(), ...settings })
}

/** @param defaults settings that the environment may override */
async function test(unlessFiltered: string[], defaults: Record<string, string>) {
  const counts = await runTests(filters.length === 0 ? unlessFiltered : filters, defaults)
  total.passed += counts.passed
  total.failed += counts.failed
  total.skipped += counts.skipped
  times.push(...counts.times)
  failures.push(...counts.failures)
  if (counts.failed > 0) throw new Error(describeCounts(counts))
  if (skipsFail && counts.skipped > 0 && filters.length === 0) {
    throw new Error(`${describeCounts(counts)}: with CI=true no test may be skipped`)
  }
  return describeCounts(counts)
}

function summarize() {
  printTimes(times, isCi ? 40 : 5)
  console.log()
  for (const { name, result, timeMs, note } of reports) {
    console.log(`  ${name.padEnd(12)} ${result.padEnd(8)} ${seconds(timeMs).padStart(8)}  ${note}`)
  }
  const bad = reports.filter(
    ({ result }) => result === 'failed' || (skipsFail && result === 'skipped'),
  )
  if (bad.length > 0) console.log(`\nFailed or skipped: ${bad.map(({ name }) => name).join(', ')}`)
  for (const failure of failures) console.log(`  ${failure}`)
  const failedFiles = new Set(failures.flatMap((failure) => /^\S+\.test\.ts/.exec(failure) ?? []))
  if (failedFiles.size > 0) {
    const failedParts = new Set([...failedFiles].map(partOf))
    console.log(`\nTo repeat these files: npm test -- ${[...failedFiles].join(' ')}`)
    console.log(`To repeat their parts: npm test -- --only ${[...failedParts].join()}`)
  }
  if (isPlainRun) {
    const jobs = Object.keys(checks).filter((name) => checks[name]?.ownJob)
    console.log(
      `\nNot run, because they have jobs of their own: npm test -- --only ${jobs.join(',')}`,
    )
  }
  console.log(`\n${describeCounts(total)}`)
  if (isQuickRun) {
    const left = Object.values(checks).flatMap(({ leftToCi }) => leftToCi ?? [])
    console.log(
      `Left to CI, or to CI=true npm test: the build, the types for browsers, the lint rules that need types, .slow and most .int tests, a short list of .e2e tests, ${left.join(', ')}`,
    )
    console.log('To run all tests of what you have changed, name it: npm test -- packages/store')
  } else if (isPlainRun && !runsAll) {
    console.log('Left to npm test -- --all: most .e2e tests, and further variants and seeds')
  }
  process.exitCode = bad.length === 0 ? 0 : 1
}
