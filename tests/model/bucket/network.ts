/** The faults between one process and the bucket. */
import type { Connection, Fault } from '../../../packages/bucket/tests-support/memory-objects.js'
import { type World, killed } from '../../../packages/bucket/tests-support/world.js'
import type { Random } from '../../../packages/core/tests-support/random.js'

export class Network {
  readonly connection: Connection
  /** The number of the request at which the process dies. */
  killAt = Infinity
  /** So many of the next requests fail. */
  outage = 0
  isKilled = false

  constructor({ memory }: World, random: Random) {
    const failingShare = random.pick([0, 0.05, 0.2])
    const fault = (): Fault => random.pick(['refused', 'lost', 'late'] as const)
    this.connection = memory.connect()
    this.connection.fault = async ({ number }) => {
      if (this.isKilled) return killed
      this.isKilled = number >= this.killAt
      if (this.isKilled || this.outage-- > 0) return fault()
      if (random.chance(0.03)) await memory.deliver()
      return random.chance(failingShare) ? fault() : undefined
    }
  }
}
