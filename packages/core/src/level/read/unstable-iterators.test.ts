/** In browser-level, an iterator has no snapshot, so a trim takes events from under a scan of one topic. */
import { AbstractIterator, type AbstractIteratorOptions } from 'abstract-level'
import { MemoryLevel } from 'memory-level'
import { expect, it } from 'vitest'
import { FaultyLevel } from '../../../tests-support/faulty-level.js'
import { EventLog } from '../../index.js'

type Options = AbstractIteratorOptions<Uint8Array, Uint8Array>

class UnstableLevel extends FaultyLevel {
  constructor() {
    super(new MemoryLevel())
    Object.assign(this.supports, { snapshots: false, implicitSnapshots: false })
  }

  override _iterator(options: Options) {
    return new UnstableIterator(this, options) as never
  }
}

/** Looks up each entry anew. */
class UnstableIterator extends AbstractIterator<UnstableLevel, Uint8Array, Uint8Array> {
  #range: Options

  constructor(level: UnstableLevel, options: Options) {
    super(level, options)
    this.#range = { ...options, keys: true, keyEncoding: 'view', valueEncoding: 'view', limit: 1 }
  }

  async _next() {
    const [entry] = await this.db.below.iterator(this.#range).all()
    if (entry === undefined) return undefined
    const { gte, lte, ...rest } = this.#range
    this.#range = rest.reverse
      ? { ...rest, ...(gte && { gte }), lt: entry[0] }
      : { ...rest, ...(lte && { lte }), gt: entry[0] }
    return entry
  }
}

it('a loop rejects if a trim empties its topic on a store without snapshots', async () => {
  await using log = await EventLog.open(new UnstableLevel())
  for (let batch = 0; batch < 25; batch++)
    await log.append('orders', Array<string>(100).fill('x'.repeat(200)))
  const loop = async (): Promise<void> => {
    for await (const { sequence } of log.read('orders'))
      if (sequence === 1) await log.trim('orders', { before: 'end' })
  }
  await expect(loop()).rejects.toMatchObject({ code: 'GOETHE_EVENT_NOT_FOUND' })
})
