/** Adds to rates the CPU time of their work, together with the merges, compactions and checkpoints that follow it. */
import { cpuOfProcess, cpuOfTurn, uncounted } from './cpu-time'
import { untilRest } from './rest'
import type { Sample } from './scenario'

export const cpuEach = 'CPU µs each'
const cpuLater = 'of which later'

/** The variable with the process id of a server that all contestants share. */
export const sharedServerVariable = 'BENCH_SHARED_SERVER_PID'

/** A sample, with the number of the items that its rate counts. */
export interface Lap extends Sample {
  count: number
}

/** Counts from its creation on. */
export class Meter {
  readonly #samples: Sample[] = []
  readonly #startMs = cpuOfTurn().ms
  #count = 0
  #inLapsMs = 0
  #sharedMs = 0

  /** A shared server counts only during the lap, because it works for the other contestants afterwards. */
  async measure(lap: () => Promise<Lap>): Promise<void> {
    const [sharedBefore, before] = [sharedServerMs(), cpuOfTurn().ms]
    const { count, ...sample } = await lap()
    this.#inLapsMs += cpuOfTurn().ms - before
    this.#sharedMs += sharedServerMs() - sharedBefore
    this.#count += count
    this.#samples.push(sample)
  }

  /** Waits until the store is at rest, so it must still be open. Resolves with one sample for each lap. */
  async samplesAtRest(): Promise<Sample[]> {
    return this.#samplesAt(await untilRest())
  }

  /** Returns the samples at once, for work that causes nothing in the background. */
  samples(): Sample[] {
    return this.#samplesAt(cpuOfTurn().ms)
  }

  #samplesAt(endMs: number): Sample[] {
    const ownMs = endMs - this.#startMs
    const cpu = {
      [cpuEach]: ((ownMs + this.#sharedMs) * 1000) / this.#count,
      [cpuLater]: ((ownMs - this.#inLapsMs) * 1000) / this.#count,
    }
    return this.#samples.map((sample) => ({ ...sample, metrics: { ...sample.metrics, ...cpu } }))
  }
}

/** Measures a turn that has a single lap. */
export async function measureOnce(lap: () => Promise<Lap>): Promise<Sample> {
  const meter = new Meter()
  await meter.measure(lap)
  return (await meter.samplesAtRest())[0]!
}

function sharedServerMs(): number {
  const pid = process.env[sharedServerVariable]
  return pid === undefined ? 0 : uncounted(() => cpuOfProcess(Number(pid)).ms)
}
