/** The logs with which rounds begin. Many rounds share one, because writing it takes longer than a round. */
import { join } from 'node:path'
import { copyRunning } from '../../packages/core/tests-support/copy-running.js'
import { Random } from '../../packages/core/tests-support/random.js'
import type { Expected } from './expected.js'
import { useSmallLimits } from './sizes.js'
import { Workload } from './workload.js'

export interface Sample {
  readonly closed: string
  /** The same log, as a kill before its closing leaves it. */
  readonly killed: string
  readonly expected: Expected
}

/** `unmerged` and `merged` begin with enough lone events for a merge. `packed` has small limits, and packs. */
export type Kind = 'mixed' | 'packed' | 'unmerged' | 'merged'

const seedsPerSample: Record<Kind, number> = { mixed: 25, packed: 50, unmerged: 500, merged: 500 }

export class Samples {
  readonly #folder: string
  readonly #known = new Map<string, Sample>()

  constructor(folder: string) {
    this.#folder = folder
  }

  /** Also sets the limits of that kind. */
  async for(seed: number, kind: Kind): Promise<Sample> {
    useSmallLimits(kind === 'packed')
    const number = Math.floor(seed / seedsPerSample[kind])
    const path = join(this.#folder, `${kind}-${number}`)
    if (!this.#known.has(path)) this.#known.set(path, await write(path, new Random(number), kind))
    return this.#known.get(path)!
  }
}

async function write(closed: string, random: Random, kind: Kind): Promise<Sample> {
  const work = new Workload(closed, random, { isPacked: kind === 'packed' })
  await work.open()
  if (kind.endsWith('merged')) for (let count = 0; count < 2060; count++) await work.append(1, 20)
  if (kind === 'merged') await work.merge()
  if (kind !== 'unmerged') await work.mix(random.int(30, 80))
  if (kind === 'packed') await work.pack()
  for (let count = 0; count < 3; count++) await work.append()
  const killed = `${closed}-killed`
  copyRunning(closed, killed)
  await work.close()
  return { closed, killed, expected: work.expected }
}
