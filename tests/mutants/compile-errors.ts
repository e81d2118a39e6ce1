import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { runTool } from '../../scripts/support/run.ts'
import { type Mutant, mutate } from './mutant.js'
import type { WorkingCopy } from './working-copy.js'

/**
 * Finds the mutants that do not apply or do not compile. Any test would fail on a misspelled name, and that would
 * prove nothing. One run of the compiler checks one mutant of each file.
 */
export async function compileErrors(
  copy: WorkingCopy,
  mutants: readonly Mutant[],
): Promise<Map<Mutant, string>> {
  const errors = new Map<Mutant, string>()
  const rounds: Mutant[][] = []
  for (const mutant of mutants) {
    try {
      mutate(copy.read(mutant.file), mutant)
    } catch (error) {
      errors.set(mutant, (error as Error).message)
      continue
    }
    // Only PostgreSQL can check SQL.
    if (mutant.file.endsWith('.sql')) continue
    const round = rounds.find((others) => others.every(({ file }) => file !== mutant.file))
    if (round === undefined) rounds.push([mutant])
    else round.push(mutant)
  }
  for (const round of rounds) {
    const lines = await copy.with(round, () => compile(copy, round))
    for (const mutant of round) {
      const line = lines.find((one) => one.startsWith(`${mutant.file}(`))
      if (line !== undefined) errors.set(mutant, `It does not compile: ${line}`)
    }
    // After a syntax error the compiler checks no types, so the others need another round.
    const sound = round.filter((mutant) => !errors.has(mutant))
    if (sound.length === round.length && lines.length > 0) throw new Error(lines.join('\n'))
    if (sound.length < round.length && sound.length > 0) rounds.push(sound)
  }
  return errors
}

/** Returns the compiler's complaints. */
async function compile(copy: WorkingCopy, mutants: readonly Mutant[]): Promise<string[]> {
  const project = join(copy.path, 'tsconfig.mutants.json')
  const files = mutants.map(({ file }) => file)
  const include = ['packages/*/src/**/*.d.ts']
  writeFileSync(project, JSON.stringify({ extends: './tsconfig.json', files, include }))
  const options = ['--project', project, '--checkers', '1', '--pretty', 'false']
  return runTool('typescript-7/bin/tsc', options, { cwd: copy.path }).then(
    () => [],
    (error: Error) => error.message.split('\n'),
  )
}
