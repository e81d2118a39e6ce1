/** The command line of `npm run mutants`. */
import { parseArgs } from 'node:util'
import { seconds } from '../../scripts/support/step.ts'
import { compileErrors } from './compile-errors.js'
import { Judge, type Search, type Verdict } from './judge.js'
import type { Mutant } from './mutant.js'
import { type ListedMutant, readMutants } from './read-mutants.js'
import { WorkingCopy } from './working-copy.js'

const usage = `npm run mutants -- [TEXT …] [options]

  TEXT                   only the mutants whose name or promise has one of these texts
  --list NAME            only those of tests/mutants/lists/NAME.ts
  --search package|all   if the named tests miss a mutant, run those of its package, or all
  --print                print the mutants, and run nothing`

const { values, positionals } = readArguments()
const { search } = values
if (values.help) stop(usage, 0)
if (search !== undefined && search !== 'package' && search !== 'all') stop(usage, 2)
const chosen = choose(await readMutants(), positionals, values.list)
if (values.print) {
  for (const { list, promise, name } of chosen) console.log(`${list}: ${promise}: ${name}`)
} else process.exitCode = (await judgeAll(chosen, search)) ? 0 : 1

function readArguments() {
  try {
    return parseArgs({
      allowPositionals: true,
      options: {
        list: { type: 'string' },
        search: { type: 'string' },
        print: { type: 'boolean' },
        help: { type: 'boolean' },
      },
    })
  } catch (error) {
    return stop(`${(error as Error).message}\n\n${usage}`, 2)
  }
}

function choose(all: ListedMutant[], texts: string[], list: string | undefined): ListedMutant[] {
  const listed = all.filter((mutant) => list === undefined || mutant.list === list)
  if (listed.length === 0) stop(`tests/mutants/lists/${list}.ts has no mutants`, 2)
  const has = ({ name, promise }: Mutant, text: string): boolean =>
    `${name}\n${promise}`.toLowerCase().includes(text.toLowerCase())
  const unknown = texts.find((text) => !listed.some((mutant) => has(mutant, text)))
  if (unknown !== undefined) stop(`No mutant has "${unknown}" in its name or promise`, 2)
  return listed.filter((mutant) => texts.length === 0 || texts.some((text) => has(mutant, text)))
}

/** Resolves with whether the tests notice all mutants. */
async function judgeAll(mutants: readonly Mutant[], search: Search): Promise<boolean> {
  const copy = new WorkingCopy()
  process.on('exit', () => copy.release())
  // Without these, a signal would skip the listeners of `exit`.
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => process.exit(1))
  console.log(`Preparing ${mutants.length} mutants in ${copy.path}\n`)
  await copy.update()
  const errors = await compileErrors(copy, mutants)
  const judge = new Judge(copy, search)
  await judge.prepare(mutants)
  const failed: string[] = []
  for (const mutant of mutants) {
    const begunMs = performance.now()
    const reason = errors.get(mutant)
    const verdict: Verdict = reason ? { kind: 'error', reason } : await judge.judge(mutant)
    const line = `${verdict.kind.padEnd(8)} ${mutant.name}`
    console.log(`${line} (${seconds(performance.now() - begunMs)})`)
    for (const detail of detailsOf(mutant, verdict)) console.log(`         ${detail}`)
    if (verdict.kind !== 'noticed') failed.push(line)
  }
  const noticed = mutants.length - failed.length
  console.log(`\n${noticed} of ${mutants.length} mutants noticed in ${seconds(performance.now())}`)
  for (const line of failed) console.log(line)
  return failed.length === 0
}

function detailsOf({ promise, file }: Mutant, verdict: Verdict): string[] {
  if (verdict.kind === 'error') return verdict.reason.split('\n')
  if (verdict.kind === 'missed') return [`${file} breaks: ${promise}`]
  const { by, isNamed } = verdict
  return [
    `${by.file}${isNamed ? '' : ' (found by the search)'}: ${by.title}`,
    by.message.slice(0, 120),
  ]
}

function stop(message: string, code: number): never {
  console.log(message)
  process.exit(code)
}
