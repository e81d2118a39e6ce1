import { describe, expect, it } from 'vitest'
import { runsAll } from '../../core/tests-support/all-tests.js'
import { rules } from '../src/replica/rules.js'
import { mutations, unbroken } from './mutations.js'
import { simulate } from './simulate.js'

// The same number always means the same seeds.
const seeds = Number(process.env['GOETHE_TEST_SIMULATION_SEEDS'] ?? (runsAll ? 2000 : 200))

// Generous, because these tests need much CPU time, and may have to share the processor.
const timeout = 300_000

describe('a simulated cluster', () => {
  it(`keeps every invariant in ${seeds} seeds`, { timeout }, () => {
    const failures: string[] = []
    let acknowledged = 0
    for (let seed = 1; seed <= seeds; seed++) {
      const result = simulate(seed)
      acknowledged += result.acknowledged
      if (result.failure === undefined) continue
      failures.push(`npm run simulate -- --from ${seed} --trace: ${result.failure}`)
    }
    expect(failures).toEqual([])
    // A cluster that takes no appends would keep all invariants too.
    expect(acknowledged).toBeGreaterThan(seeds)
  })

  it('repeats a simulation exactly for the same seed', () => {
    const traceOf = (seed: number) => {
      const lines: string[] = []
      simulate(seed, { trace: (line) => lines.push(line) })
      return lines
    }
    expect(traceOf(7)).toEqual(traceOf(7))
    expect(traceOf(7)).not.toEqual(traceOf(8))
  })
})

it('every rule is broken by a mutation, or listed as unbroken', () => {
  const broken = Object.values(mutations).flatMap((mutation) => Object.keys(mutation.rules ?? {}))
  expect(new Set([...broken, ...unbroken])).toEqual(new Set(Object.keys(rules)))
})

/** Seeds that have noticed a mutation. They only shorten the search, so a stale one does no harm. */
const knownSeeds = [32, 38, 43, 47, 49, 79, 136, 264, 421, 554, 556]

describe('the checks of the simulation notice a member that', () => {
  it.each(Object.keys(mutations))('%s', { timeout }, (name) => {
    expect(firstFailure(name)).toBeDefined()
  })
})

/** Returns the first seed that notices a broken rule. */
function firstFailure(name: string): number | undefined {
  const all = Array.from({ length: 3_000 }, (_, at) => at + 1)
  for (const seed of [...knownSeeds, ...all]) {
    if (simulate(seed, { mutation: mutations[name]! }).failure !== undefined) return seed
  }
  return undefined
}
