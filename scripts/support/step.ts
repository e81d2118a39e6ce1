import { Skip } from './run.ts'

export interface StepReport {
  name: string
  result: 'ok' | 'failed' | 'skipped'
  timeMs: number
  note: string
}

/**
 * Runs one step, and prints its title, its result and how long it took. Reports an error instead of
 * throwing it. If `work` resolves with a text, it becomes a note in the report. If `work` throws a
 * Skip, its message says why the step cannot run here.
 *
 * @param options.loud other output may come between the title and the result
 */
export async function step(
  name: string,
  title: string,
  work: () => Promise<string>,
  { loud = false } = {},
): Promise<StepReport> {
  process.stdout.write(`${title} ...${loud ? '\n' : ' '}`)
  const start = performance.now()
  const report = (result: StepReport['result'], note: string) => {
    const timeMs = performance.now() - start
    console.log(
      [loud ? `${title}: ${result}` : result, seconds(timeMs), note].filter(Boolean).join(', '),
    )
    return { name, result, timeMs, note }
  }
  try {
    return report('ok', await work())
  } catch (error) {
    if (error instanceof Skip) return report('skipped', error.message)
    const [line = '', ...more] = (error instanceof Error ? error.message : String(error)).split(
      '\n',
    )
    const failed = report('failed', line)
    if (more.length > 0) console.error(more.join('\n'))
    return failed
  }
}

export function seconds(timeMs: number) {
  return `${(timeMs / 1000).toFixed(1)} s`
}
