import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { type Arguments, parseArguments, usage } from './arguments'
import { type Comparison, compare, type Settings } from './compare'
import { withoutEarlier } from './earlier-version'
import { judge } from './judge'
import { isBusy, isInMemory, machine } from './machine'
import { chart } from './chart'
import { comparisonLines, verdictLines } from './report'
import { writeResults } from './results'
import { scaleOf } from './scenario'
import type { Suite } from './suite'
import { suites } from './suites'

const resultsPath = fileURLToPath(new URL('../results', import.meta.url))

try {
  const options = parseArguments(process.argv.slice(2), suites)
  if (options.help) print(usage(suites))
  else if (options.list) list(options.suite)
  else await bench(options)
} catch (error) {
  console.error(error instanceof Error ? error.message : error)
  process.exitCode = 1
}

function list({ scenarios }: Suite) {
  scenarios.forEach(({ name, title }) => print(`${name}: ${title}`))
}

async function bench(options: Arguments) {
  const { suite, selected, parent, quick, rounds, earlier, cpuProfiles } = options
  const versions = await suite.prepare(print, selected)
  const { cpu, cores, memoryGiB, system, node } = machine()
  print(`${cpu}, ${cores} cores, ${memoryGiB} GiB, ${system}, Node ${node}`)
  if (await isBusy()) print('Other programs use this machine, so the results are unreliable')
  if (await isInMemory(parent)) {
    print(`${parent} is in memory, where fsync has no effect: choose a --directory on a disk`)
  }
  const directory = await mkdtemp(join(parent, 'goethe-bench-'))
  const settings: Settings = {
    suite: suite.name,
    scale: quick ? 'quick' : 'full',
    rounds,
    directory,
    earlier,
    profiles: cpuProfiles ? join(resultsPath, 'profiles') : undefined,
  }
  let stopServers: (() => Promise<void>) | undefined
  try {
    stopServers = await suite.serve?.(directory, {
      selected,
      scale: scaleOf(settings.scale),
      report: print,
    })
    const comparisons = await compareAll(
      earlier === undefined ? selected.map(withoutEarlier) : selected,
      settings,
    )
    const verdicts = comparisons.flatMap(judge)
    if (verdicts.length > 0) ['', ...verdictLines(suite.scenarios, verdicts)].forEach(print)
    const { results } = suite
    const path = join(resultsPath, results.json)
    await writeResults(path, { settings, versions, comparisons, verdicts })
    await writeFile(join(resultsPath, results.chart), chart(comparisons))
  } finally {
    await stopServers?.()
    await rm(directory, { recursive: true, force: true })
  }
}

async function compareAll(selected: Arguments['selected'], settings: Settings) {
  const comparisons: Comparison[] = []
  for (const scenario of selected) {
    const start = performance.now()
    const comparison = await compare(scenario, settings, showTurn)
    comparisons.push(comparison)
    showTurn(undefined)
    print('')
    comparisonLines(comparison).forEach(print)
    print(`  (${((performance.now() - start) / 1000).toFixed(0)} s)`)
  }
  return comparisons
}

/**
 * Shows the current contestant on a terminal, in a line that the next one overwrites. Prints
 * nothing if the output goes to a file.
 */
function showTurn(contestant: string | undefined) {
  if (process.stdout.isTTY) process.stdout.write(`\r\x1b[K${contestant ?? ''}`)
}

function print(line: string) {
  console.log(line)
}
