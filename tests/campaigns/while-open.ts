/** Damages a file while the log is open, and asks the log. That needs a process of its own, which LevelDB may end. */
import assert from 'node:assert/strict'
import { type ChildProcess, fork } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { inspect } from 'node:util'
import { isGoetheError } from '@goethe/core'
import { openLog } from '@goethe/store'
import { Random } from '../../packages/core/tests-support/random.js'
import { type Expected, questions } from './expected.js'
import { useSmallLimits } from './sizes.js'
import { type Fault, spoil } from './spoil.js'

interface Trial {
  readonly seed: number
  readonly directory: string
  readonly fault: Fault
  readonly expected: Expected
  readonly hasSmallLimits: boolean
}

interface Answer {
  readonly wrong?: string
  readonly hasCrashed?: true
}

export class OpenDamage {
  #child: ChildProcess | undefined

  /** Resolves with the name of the damaged file. Rejects after a wrong answer. */
  async run(trial: Trial): Promise<{ name: string; hasCrashed: boolean }> {
    const child = (this.#child ??= fork(fileURLToPath(import.meta.url), [], {
      serialization: 'advanced',
    }))
    const { wrong, hasCrashed = false } = await new Promise<Answer>((resolve) => {
      child.removeAllListeners('message').removeAllListeners('exit').on('message', resolve)
      child.on('exit', (code, signal) => {
        this.#child = undefined
        resolve(signal === null ? { wrong: `exit code ${code}` } : { hasCrashed: true })
      })
      child.send(trial)
    })
    const name = readFileSync(`${trial.directory}.name`, 'utf8')
    assert.equal(wrong, undefined, `${trial.fault}: ${name}: ${wrong}`)
    assert.ok(!hasCrashed || name.endsWith('.ldb'), `${name} has ended the process`)
    return { name, hasCrashed }
  }

  [Symbol.dispose](): void {
    this.#child?.disconnect()
  }
}

/** The work of that process. */
export function serveTrials(): void {
  process.on('message', (trial: Trial) => {
    ask(trial).then(
      () => process.send!({}),
      (error: unknown) => process.send!({ wrong: inspect(error) }),
    )
  })
}

async function ask({ seed, directory, fault, expected, hasSmallLimits }: Trial): Promise<void> {
  useSmallLimits(hasSmallLimits)
  const unlessReported = (error: unknown): void => {
    if (!isGoetheError(error, 'GOETHE_CORRUPT')) throw error
  }
  const log = await openLog(directory)
  log.on('error', () => undefined)
  try {
    const random = new Random(seed)
    writeFileSync(`${directory}.name`, spoilOpen(directory, fault, random))
    for (const question of random.shuffle(questions(log, expected)))
      await question().catch(unlessReported)
  } finally {
    await log.close().catch(unlessReported)
  }
}

/** The threads of an open store may delete a file at any time. */
function spoilOpen(directory: string, fault: Fault, random: Random): string {
  for (;;) {
    try {
      return spoil(directory, fault, random)
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error
    }
  }
}
