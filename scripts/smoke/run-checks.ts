// The command line of `npm run smoke` and `npm run platforms`.
import { mkdirSync, mkdtempSync, realpathSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { type StepReport, step } from '../support/step.ts'

export type Checks = Record<string, [title: string, work: (folder: string) => Promise<string>]>

interface CheckOptions {
  setUp: () => Promise<StepReport[]>
  pack: (folder: string) => Promise<string>
  /** Whether a check that cannot run on this machine passes. */
  maySkip?: boolean
}

/**
 * Packs the package, runs the checks that the command line names or else all of them, and sets the exit code. The checks
 * work in a temporary folder. With `--keep DIR` they work there, and the next run finds their tools installed.
 */
export async function runChecks(checks: Checks, { setUp, pack, maySkip = true }: CheckOptions) {
  const { values, positionals: named } = parseArgs({
    options: { keep: { type: 'string' } },
    allowPositionals: true,
  })
  const unknown = named.find((name) => !Object.hasOwn(checks, name))
  if (unknown !== undefined) {
    console.error(`There is no step "${unknown}". The steps are: ${Object.keys(checks).join(', ')}`)
    process.exit(1)
  }

  if (values.keep !== undefined) mkdirSync(values.keep, { recursive: true })
  // Outside the workspace, whose node_modules would provide what the package does not declare.
  const folder = realpathSync(values.keep ?? mkdtempSync(join(tmpdir(), 'goethe-smoke-')))
  try {
    const reports = await setUp()
    const isReady = () => reports.every(({ result }) => result === 'ok')
    if (isReady()) reports.push(await step('pack', 'Packing', () => pack(folder)))
    const chosen = Object.entries(checks).filter(([name]) => !named.length || named.includes(name))
    for (const [name, [title, work]] of isReady() ? chosen : []) {
      reports.push(await step(name, title, () => work(folder), { loud: true }))
    }
    const failed = reports.filter(({ result }) => (maySkip ? result === 'failed' : result !== 'ok'))
    if (failed.length > 0) console.error(`Failed: ${failed.map(({ name }) => name).join(', ')}`)
    process.exitCode = failed.length > 0 ? 1 : 0
  } finally {
    if (values.keep === undefined) rmSync(folder, { recursive: true, force: true })
  }
}
