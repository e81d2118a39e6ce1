/** Runs a program twice: with the mistake of which Goethe warns, and as the warning advises. */
import { EventLog } from 'goethe/core'
import { type ManualClock, manualClock } from 'goethe/testing'
import { MemoryLevel } from 'memory-level'
import { expect, test, vi } from 'vitest'

interface Trial {
  readonly log: EventLog
  readonly clock: ManualClock
  readonly follows: boolean
  /** The warnings so far. A program clears them if the advice is a repair. */
  readonly printed: string[]
}

type Program = (trial: Trial) => Promise<unknown>

export const dayMs = 86_400_000

export function follow(code: string, advice: string, program: Program): void {
  test(`${code} ends with its advice: ${advice}`, async () => {
    const warnings = await printedBy(program, false)
    expect(warnings.filter((text) => text.includes(`[GOETHE_${code}]`))).toEqual([
      expect.stringContaining(advice),
    ])
    expect(await printedBy(program, true)).toEqual([])
  })
}

export async function printedBy(program: Program, follows = true): Promise<string[]> {
  const printed: string[] = []
  using _warn = vi
    .spyOn(console, 'warn')
    .mockImplementation((text) => void printed.push(String(text)))
  using _emit = vi
    .spyOn(process, 'emitWarning')
    .mockImplementation((text, options) => void printed.push(`${String(text)} [${options?.code}]`))
  const clock = manualClock()
  await using log = await EventLog.open(new MemoryLevel(), {
    clock,
    retentionIntervalMs: 100 * dayMs,
  })
  await program({ log, clock, follows, printed })
  return printed
}
