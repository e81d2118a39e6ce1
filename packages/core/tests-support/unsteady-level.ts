import { setImmediate } from 'node:timers/promises'
import { MemoryLevel } from 'memory-level'
import type { Random } from './random.js'

type Method = (...parameters: unknown[]) => Promise<unknown>

export function steadyLevel(): MemoryLevel<Uint8Array, Uint8Array> {
  return new MemoryLevel({ keyEncoding: 'view', valueEncoding: 'view' })
}

/**
 * A store in memory whose calls take some turns of the event loop, so that they overtake each other as
 * on a disk. The same seed gives the same delays.
 */
export class UnsteadyLevel extends MemoryLevel<Uint8Array, Uint8Array> {
  /** While true, every write fails. One that is under way may be stored all the same. */
  isBroken = false

  constructor(random: Random) {
    super({ keyEncoding: 'view', valueEncoding: 'view' })
    const slowness = random.pick([0, 0.2, 0.5])
    const delay = async (): Promise<void> => {
      while (random.chance(slowness)) await setImmediate()
    }
    // The types of abstract-level do not have the methods that a store implements.
    const methods = this as unknown as Record<'_get' | '_getMany' | '_batch', Method>
    for (const name of ['_get', '_getMany'] as const) {
      const read = methods[name].bind(this)
      methods[name] = async (...parameters) => {
        const found = await read(...parameters)
        await delay()
        return found
      }
    }
    const write = methods._batch.bind(this)
    methods._batch = async (...parameters) => {
      await delay()
      if (!this.isBroken) await write(...parameters)
      await delay()
      if (this.isBroken) throw new Error('The store is broken')
    }
  }
}
