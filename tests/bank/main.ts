/** Runs seeds in a process of its own, because a test runner changes what an unhandled rejection does. */
import { parseArgs } from 'node:util'
import { workflows } from '@goethe/workflows'
import { Random } from '../../packages/core/tests-support/random.js'
import { passTurns } from './application.js'
import type { Library } from './deployment.js'
import { type Fault, Findings } from './findings.js'
import { machinesOf } from './machines.js'
import { Scenario } from './scenario.js'
import { UndoScenario } from './undo-scenario.js'

const { values: options } = parseArgs({
  options: {
    from: { type: 'string' },
    seeds: { type: 'string' },
    way: { type: 'string', default: 'present' },
    log: { type: 'string', default: 'memory' },
    trace: { type: 'boolean', default: false },
    /** Makes each seed a saga with undos, and not only each eighth. */
    undos: { type: 'boolean', default: false },
    /** Makes each seed a saga, and not only each fourth. */
    sagas: { type: 'boolean', default: false },
    /** The URL of the module of the last release. */
    released: { type: 'string' },
  },
})

async function librariesOf(name: string): Promise<Library[]> {
  const present = { define: workflows, isPresent: true }
  if (name === 'present') return [present]
  const { workflows: define } = (await import(options.released!)) as { workflows: typeof workflows }
  const released = { define, isPresent: false }
  if (name === 'mixed') return [present, released]
  if (name === 'released') return [released]
  throw new Error(`--way must be present, mixed or released; got ${name}`)
}

function scenarioOf(seed: number): Scenario | UndoScenario {
  const random = new Random(seed)
  if (options.undos || (seed % 8 === 2 && !options.sagas))
    return new UndoScenario(random, libraries, findings)
  return new Scenario(random, libraries, findings, options.sagas || seed % 4 === 0)
}

function giveUp(seed: number): never {
  console.log([...findings.trace, `Seed ${seed} hangs`].join('\n'))
  process.exit(1)
}

const libraries = await librariesOf(options.way)
const machines = await machinesOf(options.log)
const way = `${options.way === 'present' ? '' : ` --way ${options.way}`}${options.log === 'memory' ? '' : ` --log ${options.log}`}`
const first = Number(options.from ?? Math.floor(Math.random() * 2 ** 31))
const count = Number(options.seeds ?? (options.from === undefined ? 2000 : 1))
const ends = new Map<string, number>()
const failures = new Map<Fault, { seed: number; message: string; length: number }[]>()
let findings = new Findings()
let failed = 0

process.on('uncaughtException', (error) => findings.add('unhandled rejection', String(error)))
// Workers print each failed run.
console.error = console.warn = () => undefined

for (let seed = first; seed < first + count; seed++) {
  findings = new Findings()
  const watchdog = setTimeout(giveUp, 120_000, seed)
  try {
    const end = await scenarioOf(seed).play(await machines.create())
    ends.set(end, (ends.get(end) ?? 0) + 1)
  } catch (error) {
    findings.add('error', String((error as Error).stack))
  }
  clearTimeout(watchdog)
  await passTurns(2)
  const { trace, faults } = findings
  if (options.trace) console.log(trace.join('\n'))
  if (faults.size > 0) failed++
  for (const [fault, message] of faults) {
    failures.set(fault, [...(failures.get(fault) ?? []), { seed, message, length: trace.length }])
  }
}

await machines[Symbol.asyncDispose]()
for (const [fault, cases] of failures) {
  console.log(`${fault}: ${cases.length} seeds. The shortest are:`)
  for (const { seed, message } of cases.sort((a, b) => a.length - b.length).slice(0, 4)) {
    console.log(
      `  npm run bank --${way}${options.sagas ? ' --sagas' : ''}${options.undos ? ' --undos' : ''} --from ${seed} --trace   # ${message}`,
    )
  }
}
const states = [...ends].map(([end, runs]) => `${runs} ${end}`).sort()
console.log(`${count} seeds from ${first}, ${failed} wrong. Runs: ${states.join(', ')}`)
process.exitCode = failed > 0 ? 1 : 0
