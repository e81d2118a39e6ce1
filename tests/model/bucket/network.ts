/** The faults between one process and the bucket. */
import { GoetheError, type GoetheErrorCode, isGoetheError } from '@goethe/core'
import type { Connection, Fault } from '../../../packages/bucket/tests-support/memory-objects.js'
import { type World, killed } from '../../../packages/bucket/tests-support/world.js'
import type { Random } from '../../../packages/core/tests-support/random.js'

/** A request is refused at once, forbidden, or gets no answer until the outage ends. */
export const outages = ['refused', 'forbidden', 'hanging'] as const

export class Network {
  readonly connection: Connection
  /** The number of the request at which the process dies. Those with which it only waits do not count. */
  killAt = Infinity
  /** So many of the next requests fail. */
  outage = 0
  isKilled = false
  /** True while no request fails by chance. */
  isCalm = false
  #requests = 0
  #cut: { kind: (typeof outages)[number] | 'slow'; ended: Promise<void> } | undefined

  constructor({ memory }: World, random: Random) {
    const failingShare = random.pick([0, 0.05, 0.2])
    const fault = (): Fault => random.pick(['refused', 'lost', 'late'] as const)
    this.connection = memory.connect()
    this.connection.fault = async ({ method, name }) => {
      if (this.isKilled) return killed
      const cut = this.#cut
      if (cut?.kind === 'slow' && method === 'create') await cut.ended
      if (cut?.kind === 'forbidden') return new GoetheError('GOETHE_FORBIDDEN', 'Access denied')
      if (cut?.kind === 'hanging') await cut.ended
      if (cut !== undefined && cut.kind !== 'slow') return 'refused'
      if (this.isCalm) return undefined
      const waits = method === 'get' && /^(knock|chain\/)/.test(name)
      this.isKilled = !waits && ++this.#requests >= this.killAt
      if (this.isKilled || this.outage-- > 0) return fault()
      if (random.chance(0.03)) await memory.deliver()
      return random.chance(failingShare) ? fault() : undefined
    }
  }

  /** Begins an outage, or with 'slow' lets uploads take until its end. Returns the function that ends it. */
  cut(kind: (typeof outages)[number] | 'slow'): () => void {
    let end!: () => void
    this.#cut = { kind, ended: new Promise((resolve) => (end = resolve)) }
    return () => {
      this.#cut = undefined
      end()
    }
  }

  /** Runs work during which no request fails by chance. */
  async calm(work: () => Promise<void>): Promise<void> {
    this.isCalm = true
    await work().finally(() => (this.isCalm = false))
  }
}

/** Throws the error unless the faults explain it. */
export function excuse(error: unknown, { isKilled }: Network): void {
  // A kill may hit a background write first, after which each call of the dead process fails.
  const codes: GoetheErrorCode[] = isKilled
    ? ['GOETHE_UNAVAILABLE', 'GOETHE_ABORTED', 'GOETHE_OUTCOME_UNKNOWN', 'GOETHE_WRITE_FAILED']
    : ['GOETHE_UNAVAILABLE']
  if (!codes.some((code) => isGoetheError(error, code))) throw error
}
