import { spawn } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { withTestFolder } from '../../scripts/test/test-folder.ts'
import { needsBuild } from './test-files.js'
import type { WorkingCopy } from './working-copy.js'

export interface Selection {
  readonly files: readonly string[]
  /** Only the tests whose title has one of these texts. */
  readonly titles?: readonly string[] | undefined
}

export interface Failure {
  readonly file: string
  readonly title: string
  /** The first line of the error. */
  readonly message: string
}

/** What vitest's JSON reporter writes. */
interface Results {
  numPassedTests: number
  testResults: {
    name: string
    message: string
    assertionResults: { fullName: string; status: string; failureMessages: string[] }[]
  }[]
}

/** The limit of a run, for each of its files. No timeout of a test ends an endless loop. */
const fileMsMax = 15 * 60_000

/** Many bugs make a test wait forever. The tests that a title selects are short, so they need less patience. */
const titledMsMax = 30_000

/**
 * Runs tests as CI does, until one fails. Resolves with undefined if all pass. Rejects if the run fails without a
 * failed test, as it does if a file cannot be loaded, or if no test has run.
 */
export async function firstFailure(
  copy: WorkingCopy,
  selection: Selection,
): Promise<Failure | undefined> {
  if (selection.files.some(needsBuild)) await copy.build()
  return withTestFolder(async (folder, inFolder) => {
    const report = join(folder, 'results.json')
    const { code, output } = await runVitest(copy, selection, report, inFolder)
    if (!existsSync(report)) throw new Error(`The tests have ended without a result: ${output}`)
    const { numPassedTests, testResults } = JSON.parse(readFileSync(report, 'utf8')) as Results
    for (const { name, assertionResults } of testResults) {
      const failed = assertionResults.find(({ status }) => status === 'failed')
      if (failed === undefined) continue
      const [line = ''] = (failed.failureMessages[0] ?? '').split('\n')
      // Vitest reports a timeout with the stack of a placeholder.
      const message = line.includes('STACK_TRACE_ERROR') ? 'The test does not end in time' : line
      const file = relative(copy.path, name).replaceAll('\\', '/')
      return { file, title: failed.fullName.trim(), message }
    }
    const reason = testResults.find(({ message }) => message !== '')?.message ?? output
    if (code !== 0) throw new Error(`The run fails outside of any test: ${reason}`)
    if (numPassedTests === 0) throw new Error('No test has run')
    return undefined
  })
}

function runVitest(
  copy: WorkingCopy,
  { files, titles }: Selection,
  report: string,
  inFolder: Record<string, string>,
): Promise<{ code: number | null; output: string }> {
  const args = [
    'node_modules/vitest/vitest.mjs',
    'run',
    '--bail=1',
    '--reporter=dot',
    '--reporter=json',
    `--outputFile.json=${report}`,
    ...(titles === undefined ? [] : ['-t', patternOf(titles), `--testTimeout=${titledMsMax}`]),
    ...files.map((file) => join(copy.path, file)),
  ]
  const hasGroups = process.platform !== 'win32'
  // With CI=true, random tests have fixed seeds.
  const env = { ...process.env, ...inFolder, CI: 'true', NO_COLOR: '1' }
  const child = spawn(process.execPath, args, { cwd: copy.path, env, detached: hasGroups })
  // A run that stops early leaves workers and servers behind. They are all in its group of processes.
  const end = (): void => {
    try {
      if (child.pid !== undefined) process.kill(hasGroups ? -child.pid : child.pid, 'SIGKILL')
    } catch {
      // They have all ended.
    }
  }
  const timer = setTimeout(end, Math.min(files.length * fileMsMax, 2 ** 31 - 1))
  process.on('exit', end)
  child.on('exit', end)
  let output = ''
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding('utf8').on('data', (text: string) => (output = (output + text).slice(-2000)))
  }
  return new Promise((resolve, reject) => {
    child.on('error', reject)
    child.on('close', (code) => {
      clearTimeout(timer)
      process.off('exit', end)
      resolve({ code, output })
    })
  })
}

/** A title may continue that of its suite, which Vitest separates with ` > `. */
function patternOf(texts: readonly string[]): string {
  return texts.map((text) => text.split(' ').map(RegExp.escape).join('(?: >)? ')).join('|')
}
